package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandaloneScenarioTest {

    private static Scenario read(String text) {
        return QuickScenario.read(
                "about = test\nworld.standalone = yes\n" + text, "test.conf", new TreeMap<>());
    }

    @Test
    void workload_is_served_across_a_restart_of_the_master() {
        var scenario =
                read(
                        """
                        lasts = 3s
                        world.redis-conf.appendonly = yes
                        workloads = [{ kind = counters, clients = 2, rate = 20 }]
                        faults = [{ at = 1s, crash = master, for = 500ms }]
                        """);

        assertThat(scenario.invariants()).doesNotContain("one-master-in-the-end");
        assertThat(Verdict.of(SeedRuns.of(scenario, 1)).exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    world.masters = 2                        | has one master
                    world.sentinels.count = 3                | cannot be combined
                    world.managed.down-after = 1s            | cannot be combined
                    faults = [{ at = 1s, failover = 7001 }]  | the command FAILOVER
                    """)
    void rejects_what_needs_another_topology(String text, String error) {
        assertThatThrownBy(() -> read(text)).hasMessageContaining(error);
    }
}
