package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.metric.MetricId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A master under Sentinels can return with an empty disk")
class LostDiskUnderSentinelsTest {

    @Test
    void master_that_returns_before_a_failover_loses_writes_only_without_its_disk() {
        assertThat(lostWrites("kept")).isZero();
        assertThat(lostWrites("lost")).isPositive();
    }

    private static double lostWrites(String disk) {
        RunResult result =
                ScenarioFixture.run(
                        """
                        world {
                          masters = 1, replicas = 2, sentinels { count = 3, down-after = 5s }
                          redis-conf { appendonly = yes, appendfsync = always }
                        }
                        workloads = [{ kind = counters, clients = 2, rate = 10 }]
                        faults = [{ at = 2s, restart = master of slot 0, disk = %s }]
                        lasts = 6s
                        """
                                .formatted(disk));
        return ScenarioFixture.metric(MetricId.LOST_WRITES, result);
    }
}
