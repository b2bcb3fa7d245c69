package hearsay.simulations.simulator.run.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OrderedFailoverTest {

    @Test
    void failover_under_sentinels_asks_a_sentinel() {
        var result =
                run(
                        """
                        world { masters = 1, replicas = 2, sentinels { count = 3, down-after = 2s } }
                        faults = [{ at = 2s, failover = master of slot 0 }]
                        """);

        assertThat(result.eventLog().entries())
                .anyMatch(entry ->
                        entry.is(WorldEvent.BECOMES_MASTER) && entry.source().matches("700[12]"));
        assertThat(result.coverageGaps()).isEmpty();
    }

    @Test
    void failover_that_the_node_refuses_does_not_count_as_applied() {
        assertThat(run("faults = [{ at = 2s, failover = 7000 }]").coverageGaps()).isNotEmpty();
    }

    private static RunResult run(String text) {
        return SeedRuns.of(
                QuickScenario.read(
                        "about = test, lasts = 8s\n" + text, "test.conf", new TreeMap<>()),
                1);
    }
}
