package hearsay.simulations.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.answer.Verdict;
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
}
