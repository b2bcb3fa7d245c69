package hearsay.simulations.simulator.experiment.branch;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.ResultPair;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A run of a scenario, paired with a run of the same seed that has extra faults from a given
/// moment on: the branch point.
///
/// Both run from the start, each on its own core: a world cannot be copied, but the seed reproduces
/// it. This is verified: up to the branch point, all node events, client replies and network
/// deliveries must have the same hash.
///
/// @param at the branch point since the scenario's start
/// @param hashBefore hash of everything before the branch point, equal in both runs
public record Branch(RunResult original, RunResult changed, Duration at, long hashBefore) {

    /// The source name used in error messages for faults given as text.
    private static final String FAULT_SOURCE_NAME = "--fault";

    /// Runs the original and the branch.
    ///
    /// @param faults in scenario syntax, such as `crash = 7003, for = 5s`; times are relative to
    ///   the branch point, which is also the default
    /// @throws InvalidScenarioException if a fault cannot be parsed, or the scenario is not running
    ///   at that moment
    public static Branch of(Scenario scenario, long seed, Duration at, List<String> faults)
            throws InterruptedException {
        Scenario changed = scenario(scenario, seed, at, faults);
        var runs =
                ResultPair.of(
                        () -> runWithCheckpoint(scenario, seed, at),
                        () -> runWithCheckpoint(changed, seed, at));
        Checkpointed originalRun = runs.first();
        return of(originalRun.result(), originalRun.hashBefore(), runs.second(), at);
    }

    /// Branches from an existing run, which is repeated only up to the branch point.
    ///
    /// @param original a recorded run
    public static Branch of(RunResult original, Duration at, List<String> faults)
            throws InterruptedException {
        Scenario scenario = original.scenario();
        long seed = original.seed();
        Scenario changed = scenario(scenario, seed, at, faults);
        var runs =
                ResultPair.of(
                        () -> hashBefore(scenario, seed, at),
                        () -> runWithCheckpoint(changed, seed, at));
        return of(original, runs.first(), runs.second(), at);
    }

    private record Checkpointed(RunResult result, long hashBefore) {}

    private static Checkpointed runWithCheckpoint(Scenario scenario, long seed, Duration at) {
        List<Long> hashes = new ArrayList<>();
        RunResult result =
                SeedRuns.of(
                        RunPlan.of(scenario, seed).recorded(),
                        run -> run.setCheckpoint(at, hashes::add));
        return new Checkpointed(
                result, hashes.isEmpty() ? hashBefore(scenario, seed, at) : hashes.getFirst());
    }

    private static long hashBefore(Scenario scenario, long seed, Duration at) {
        return ScenarioRun.start(RunPlan.of(scenario, seed), run -> run.hashBefore(at));
    }

    private static Branch of(
            RunResult original, long hashBefore, Checkpointed changed, Duration at) {
        if (hashBefore != changed.hashBefore())
            throw new IllegalStateException(
                    "the runs differ before their branch point: seed "
                            + original.seed()
                            + ", "
                            + Quantities.of(at));
        return new Branch(original, changed.result(), at, hashBefore);
    }

    /// Builds the branch's scenario without running it. It has the extra faults and the seed.
    ///
    /// @throws InvalidScenarioException as for [#of]
    public static Scenario scenario(
            Scenario scenario, long seed, Duration at, List<String> faults) {
        if (at.isNegative() || at.compareTo(scenario.duration()) >= 0)
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    "--at",
                                    0,
                                    "%s is not within the scenario; expected a time from 0 s to before its end at %s"
                                            .formatted(
                                                    Durations.formatExactSeconds(at),
                                                    Durations.formatExactSeconds(
                                                            scenario.duration())))));
        List<InvalidScenarioException.Problem> errors = new ArrayList<>();
        List<ScheduledFault> extraFaults = new ArrayList<>();
        for (String fault : faults) {
            try {
                extraFaults.add(ScenarioFile.parseFault(fault, FAULT_SOURCE_NAME, scenario, at));
            } catch (InvalidScenarioException e) {
                errors.addAll(e.problems());
            }
        }
        if (!errors.isEmpty()) throw new InvalidScenarioException(errors);
        return scenario.withExtraFaults(extraFaults).withSeed(seed);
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
