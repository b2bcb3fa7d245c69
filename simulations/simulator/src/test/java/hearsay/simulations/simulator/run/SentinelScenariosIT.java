package hearsay.simulations.simulator.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import hearsay.tiers.Soak;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The Sentinel scenarios")
@Randomized
@ComputeOnly
class SentinelScenariosIT {

    private static final int SEED_COUNT = Integer.getInteger("hearsay.seeds", 1);

    @Test
    @DisplayName("replace the second of two masters a second later, unless elections are separate")
    void second_simultaneous_failover_lags_by_one_second() {
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            assertEquals(1_000, secondFailoverLagMillis(Map.of(), seed), 150, "seed " + seed);
            assertEquals(
                    0,
                    secondFailoverLagMillis(Map.of("rules", "separate-elections"), seed),
                    150,
                    "seed " + seed);
        }
    }

    private static double secondFailoverLagMillis(Map<String, String> parameters, int seed) {
        var settings = new TreeMap<>(parameters);
        var result =
                SeedRuns.of(ScenarioCatalogue.scenario("sentinel-two-masters", settings), seed);
        return metric(result, "failover") - metric(result, "first failover");
    }

    private static double metric(RunResult result, String name) {
        return result.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(Metric::value)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is none of " + result.metrics()));
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "sentinel-failover",
                "sentinel-two-only",
                "sentinel-paused-master",
                "sentinel-split",
                "sentinel-split-brain",
                "sentinel-quorum",
                "sentinel-partitioned-leader",
                "sentinel-priorities",
                "sentinel-parallel-syncs",
                "sentinel-rolling-restart",
                "sentinel-two-masters",
                "sentinel-tilt",
                "sentinel-random"
            })
    @DisplayName("satisfy their invariants")
    @Soak
    void invariants_hold(String name) {
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var result = SeedRuns.of(ScenarioCatalogue.scenario(name), seed);
            for (var verdict : result.verdicts()) {
                assertTrue(!verdict.isFailure(), name + " seed " + seed + ": " + verdict);
            }
        }
    }
}
