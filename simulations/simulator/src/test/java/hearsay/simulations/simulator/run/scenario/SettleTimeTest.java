package hearsay.simulations.simulator.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.run.ScenarioFixture;
import org.junit.jupiter.api.Test;

class SettleTimeTest {

    @Test
    void old_master_has_time_to_become_a_replica_despite_a_short_node_timeout() {
        String scenario =
                """
                world { masters = 1, replicas = 2, node-timeout = 500ms, sentinels.count = 3 }
                faults = [{ at = 500ms, crash = 7000 }]
                lasts = 3s
                """;

        assertThat(Verdict.of(ScenarioFixture.run(scenario)).held())
                .containsKey("one-master-in-the-end");
        assertThat(Verdict.of(ScenarioFixture.run(scenario + "settles = 12500ms")).notObservable())
                .containsKey("one-master-in-the-end");
    }

    @Test
    void time_to_settle_starts_with_the_last_pod_of_a_rolling_update() {
        var result =
                ScenarioFixture.run(
                        """
                        world { node-timeout = 500ms, kubernetes.start-delay = 3s }
                        faults = [{ at = 500ms, rolling-update = all }]
                        lasts = 1s
                        """);

        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }

    @Test
    void replica_that_missed_a_failover_has_until_the_failover_timeout() {
        var result =
                ScenarioFixture.run(
                        """
                        world { masters = 1, replicas = 2, sentinels { count = 3, down-after = 1s, failover-timeout = 60s } }
                        faults = [{ at = 1s, isolate = "7000, 7001", for = 8s }]
                        lasts = 10s
                        """);

        assertThat(Verdict.of(result).held()).containsKey("one-master-in-the-end");
    }
}
