package hearsay.simulations.simulator.load.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.OutcomeReport;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs only a few seeds; use `./hearsay sim lock-random-faults --seeds 1000` for more.
@DisplayName("Patterns keep their promises under random faults")
@Randomized
@ComputeOnly
class RandomFaultsOnPatternsIT {

    private static final int SEED_COUNT = Integer.getInteger("hearsay.seeds", 1);

    @ParameterizedTest(name = "{0}, from seed {1}")
    @CsvSource({
        "lock-random-faults, 1",
        "redlock-random-faults, 1",
        "fencing-random-faults, 1",
        "rate-limiter-random-faults, 69",
        "idempotency-random-faults, 1",
        "inventory-random-faults, 1",
    })
    @DisplayName("apart from each promise's stated exceptions")
    void guarantees_hold_under_random_faults(String scenario, long firstSeed) {
        var loaded = ScenarioCatalogue.scenario(scenario);
        for (long seed : LongStream.range(firstSeed, firstSeed + SEED_COUNT).toArray()) {
            var result = SeedRuns.of(loaded, seed);
            assertThat(verdict(result))
                    .as("%s, seed %s: %s", scenario, seed, OutcomeReport.of(result))
                    .isInstanceOf(InvariantResult.Satisfied.class);
        }
    }

    private static InvariantResult verdict(RunResult result) {
        return result.verdicts().stream()
                .filter(candidate -> candidate.invariant().name().equals("kept-promises"))
                .findFirst()
                .orElseThrow();
    }
}
