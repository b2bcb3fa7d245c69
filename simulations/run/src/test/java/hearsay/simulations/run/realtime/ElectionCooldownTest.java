package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ElectionCooldownTest {

    private static final String FAILOVER = "{ at = 1s, failover = 7003 }";
    private static final String FAILBACK = "{ at = 3s, failover = 7000 }";

    private static boolean isRememberedAfter(String... faults) {
        String text =
                "about = Failovers, world.node-timeout = 1s, lasts = 5s, faults = [%s]"
                        .formatted(String.join(", ", faults));
        var run = SeedRuns.of(ScenarioFile.read(text, "failovers.conf", new TreeMap<>()), 1);
        return ElectionCooldown.lastRememberedElectionNanos(run.service().whole()).isPresent();
    }

    @Test
    void only_a_demoted_winner_needs_a_cooldown() {
        assertThat(isRememberedAfter(FAILOVER)).isFalse();
        assertThat(isRememberedAfter(FAILOVER, FAILBACK)).isTrue();
    }

    @Test
    void a_restart_forgets_the_election() {
        assertThat(isRememberedAfter(FAILOVER, FAILBACK, "{ at = 4s, crash = 7003, for = 100ms }"))
                .isFalse();
    }
}
