package hearsay.simulations.simulator.planted;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.sentinel.rules.SentinelRules;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.ProcessBehavior;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A bug planted in a Sentinel")
@Randomized
@ComputeOnly
class PlantedSentinelBugsIT {

    /// Number of seeds within which the invariant must be violated.
    private static final int MAX_SEEDS = Integer.getInteger("hearsay.seeds", 5);

    /// Number of seeds for which all invariants must hold under Redis' own rules.
    private static final int BASELINE_SEED_COUNT = Integer.getInteger("hearsay.seeds", 1);

    static Stream<PlantedSentinelBug> planted() {
        return PlantedSentinelBug.ALL.stream();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("planted")
    void planted_bug_violates_its_invariant_within_a_few_seeds(PlantedSentinelBug planted) {
        for (int seed = 1; seed <= MAX_SEEDS; seed++) {
            for (var violation : findViolations(planted.parseScenario(), planted.rules(), seed)) {
                if (!violation.invariant().name().equals(planted.invariant())) continue;
                System.out.printf("%-50s seed %d: %s%n", planted, seed, violation.text());
                return;
            }
        }
        throw new AssertionError(planted.invariant() + " held");
    }

    /// Several bugs share a scenario, which needs to run only once without them.
    static Stream<PlantedSentinelBug> withDifferentScenarios() {
        var scenarios = new HashSet<String>();
        return planted().filter(planted -> scenarios.add(planted.scenario()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("withDifferentScenarios")
    void invariants_hold_without_planted_bug(PlantedSentinelBug planted) {
        for (int seed = 1; seed <= BASELINE_SEED_COUNT; seed++) {
            assertThat(findViolations(planted.parseScenario(), SentinelRules.REDIS, seed))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    private static List<InvariantResult.Violated> findViolations(
            Scenario scenario, SentinelRules rules, long seed) {
        return SeedRuns.of(RunPlan.of(scenario, seed).with(ProcessBehavior.DEFAULT.with(rules)))
                .verdicts()
                .stream()
                .filter(InvariantResult.Violated.class::isInstance)
                .map(InvariantResult.Violated.class::cast)
                .toList();
    }
}
