package hearsay.simulations.simulator.planted;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.rules.Rules;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.ProcessBehavior;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A bug planted in the protocol")
@Randomized
@ComputeOnly
class PlantedClusterBugsIT {

    /// Number of seeds within which the invariant must be violated.
    private static final int MAX_SEEDS = 5;

    static Stream<PlantedBug> planted() {
        return PlantedBug.ALL.stream();
    }

    @ParameterizedTest
    @MethodSource("planted")
    void planted_bug_violates_its_invariant_within_a_few_seeds(PlantedBug planted) {
        var otherViolations = new ArrayList<String>();
        for (int seed = 1; seed <= MAX_SEEDS; seed++) {
            for (Violation violation :
                    findViolations(planted.parseScenario(), planted.rules(), seed)) {
                if (violation.invariant.equals(planted.invariant())) {
                    System.out.printf("%-36s seed %d: %s%n", planted, seed, violation);
                    return;
                }
                otherViolations.add("seed " + seed + ": " + violation);
            }
        }
        throw new AssertionError(planted.invariant() + " held; broken were " + otherViolations);
    }

    @ParameterizedTest
    @MethodSource("planted")
    void invariants_hold_without_planted_bug(PlantedBug planted) {
        for (int seed = 1; seed <= Integer.getInteger("hearsay.seeds", 2); seed++) {
            assertThat(findViolations(planted.parseScenario(), Rules.REDIS, seed))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    private record Violation(String invariant, double seconds, String text) {
        @Override
        public String toString() {
            return "%s at %.3f s, %s".formatted(invariant, seconds, text);
        }
    }

    private static List<Violation> findViolations(Scenario scenario, Rules rules, long seed) {
        var result =
                SeedRuns.of(RunPlan.of(scenario, seed).with(ProcessBehavior.DEFAULT.with(rules)));
        var violations = new ArrayList<Violation>();
        for (InvariantResult verdict : result.verdicts()) {
            if (!(verdict instanceof InvariantResult.Violated violation)) continue;
            var text = result.eventLog().names().replaceIds(violation.text());
            violations.add(
                    new Violation(violation.invariant().name(), violation.nanos() / 1e9, text));
        }
        return violations;
    }
}
