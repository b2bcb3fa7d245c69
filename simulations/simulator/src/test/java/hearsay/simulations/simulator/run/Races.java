package hearsay.simulations.simulator.run;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// Looks for a race among several seeds, so that a test does not depend on the history of one.
public final class Races {
    private static final int MAX_SEEDS = 40;

    private Races() {}

    /// Returns the first run that has the race, or fails the test.
    public static RunResult find(Scenario scenario, Predicate<RunResult> hasRace) {
        return LongStream.rangeClosed(1, MAX_SEEDS)
                .mapToObj(seed -> SeedRuns.of(scenario, seed))
                .filter(hasRace)
                .findFirst()
                .orElseThrow(() ->
                        new AssertionError("none of %s seeds has the race".formatted(MAX_SEEDS)));
    }
}
