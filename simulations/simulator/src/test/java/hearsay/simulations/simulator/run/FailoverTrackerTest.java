package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Failover metrics")
class FailoverTrackerTest {

    private static final String CLUSTER_SCENARIO =
            """
            about = "A master dies, and clients write all the time."
            lasts = 15s
            workloads = [{ kind = counters, rate = 500 }]
            faults = [{ at = 3s, crash = master of slot 0 }]
            """;

    private static final String SENTINEL_SCENARIO =
            """
            about = "A watched master dies, and clients write all the time."
            world { masters = 1, replicas = 2, sentinels { count = 3, down-after = 2s } }
            lasts = 15s
            settles = 60s
            workloads = [{ kind = counters, rate = 500 }]
            faults = [{ at = 3s, crash = master of slot 0 }]
            """;

    @Test
    void successor_accepts_writes_soon_after_election() {
        for (int seed = 1; seed <= 3; seed++) {
            var result = SeedRuns.of(scenario(CLUSTER_SCENARIO), seed);
            double failover = metric(result, "failover");
            assertThat(metric(result, "time to first write"))
                    .as("seed %d", seed)
                    .isGreaterThan(failover)
                    .isLessThan(failover + 600)
                    .isLessThanOrEqualTo(metric(result, "outage") + 100);
        }
    }

    @Test
    void replica_promoted_by_sentinel_accepts_writes() {
        var result = SeedRuns.of(scenario(SENTINEL_SCENARIO), 1);
        // Sentinels see a promotion with the next INFO, up to a second after clients do.
        assertThat(metric(result, "time to first write"))
                .isBetween(metric(result, "failover") - 1_100, metric(result, "failover") + 1_000);
    }

    private static Scenario scenario(String text) {
        return QuickScenario.read(text, "here", new TreeMap<>());
    }

    private static double metric(RunResult result, String name) {
        return result.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(Metric::value)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is none of " + result.metrics()));
    }
}
