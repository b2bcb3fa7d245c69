package hearsay.simulations.simulator.experiment.branch;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.ResultPair;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Two runs of one seed, of which only the second has the faults of the last branch point.
///
/// Both run from the start, each on its own core: a world cannot be copied, but the seed reproduces
/// it. This is verified: up to the branch point, all node events, client replies and network
/// deliveries must have the same hash.
///
/// Rates and percentiles depend on the length of the window. So if one run ends earlier than the
/// other, it is made again with the longer window. Steps alone decide when their run ends.
///
/// @param base the scenario without the faults of any branch point
/// @param points in the order in which they were added
/// @param hashBefore hash of everything before the last branch point, equal in both runs
public record Branch(
        Scenario base,
        List<BranchPoint> points,
        RunResult original,
        RunResult changed,
        long hashBefore) {

    /// @param hashBefore empty if the window has ended before the branch point
    private record Checkpointed(RunResult result, Optional<Long> hashBefore) {}

    /// @throws InvalidScenarioException if a fault cannot be parsed, or the scenario is not running
    ///   at its moment
    public static Branch of(Scenario base, long seed, List<BranchPoint> points)
            throws InterruptedException {
        BranchPoint last = points.getLast();
        Scenario earlier = base.withSeed(seed);
        for (BranchPoint point : points.subList(0, points.size() - 1))
            earlier = point.applyTo(earlier);
        Scenario without = earlier;
        Scenario with = last.applyTo(without);
        var runs =
                ResultPair.of(
                        () -> run(without, seed, last.at()), () -> run(with, seed, last.at()));
        Duration window =
                Collections.max(
                        List.of(runs.first().result.window(), runs.second().result.window()));
        Checkpointed original = lengthen(runs.first(), window, last.at());
        Checkpointed changed = lengthen(runs.second(), window, last.at());
        long hashBefore =
                original.hashBefore.orElseThrow(() -> last.outside(original.result.window()));
        if (!changed.hashBefore.equals(original.hashBefore))
            throw new IllegalStateException(
                    "the runs differ before their branch point: seed %s, %s"
                            .formatted(seed, Quantities.of(last.at())));
        return new Branch(base, List.copyOf(points), original.result, changed.result, hashBefore);
    }

    private static Checkpointed lengthen(Checkpointed run, Duration window, Duration at) {
        Scenario scenario = run.result.scenario();
        if (run.result.window().equals(window) || scenario.hasSteps()) return run;
        return run(scenario.withDuration(window).withoutEarlyEnd(), run.result.seed(), at);
    }

    private static Checkpointed run(Scenario scenario, long seed, Duration at) {
        List<Long> hashes = new ArrayList<>();
        RunResult result =
                SeedRuns.of(
                        RunPlan.of(scenario, seed).recorded(),
                        run -> run.setCheckpoint(at, hashes::add));
        return new Checkpointed(result, hashes.stream().findFirst());
    }

    /// Returns the branch point at which the two runs part.
    public BranchPoint point() {
        return points.getLast();
    }

    /// Returns the branch's scenario, including its seed. `ScenarioFormatter.of` turns it into a
    /// file.
    public Scenario scenario() {
        return changed.scenario();
    }

    /// Returns the hash as sixteen hexadecimal digits.
    public String hashBeforeText() {
        return "%016x".formatted(hashBefore);
    }
}
