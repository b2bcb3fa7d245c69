package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Shrinker;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// `--shrink`: finds and prints the smallest scenario that still violates the same invariant as a
/// run.
final class ShrinkRunner {

    private static final int MAX_ATTEMPTS = 2000;

    private final PrintWriter writer;
    private final PrintWriter errors;
    private final @Nullable Path outputDirectory;

    /// @param errors receives a progress line for every step
    /// @param outputDirectory optional output directory; the result is also written to a
    ///   subdirectory of it
    ShrinkRunner(PrintWriter writer, PrintWriter errors, @Nullable Path outputDirectory) {
        this.writer = writer;
        this.errors = errors;
        this.outputDirectory = outputDirectory;
    }

    /// @param replaySuffix the options to append to the command that replays the result
    void shrinkAndPrint(Scenario scenario, RunResult result, String replaySuffix)
            throws IOException {
        var firstViolated =
                result.verdicts().stream()
                        .filter(InvariantResult.Violated.class::isInstance)
                        .map(InvariantResult::invariant)
                        .findFirst();
        if (firstViolated.isEmpty()) {
            writer.println("No invariant is violated: nothing to shrink.");
            return;
        }
        Invariant invariant = firstViolated.get();
        var shrinker =
                new Shrinker(
                        candidate -> violates(candidate, result.seed(), invariant),
                        step -> {
                            errors.println("  still violates " + invariant + ": " + step);
                            errors.flush();
                        },
                        MAX_ATTEMPTS);
        Scenario resolved = scenario.with(scenario.workloads(), result.injectedFaults());
        boolean reproduces = violates(resolved, result.seed(), invariant);
        Scenario smallest = shrinker.shrink(reproduces ? resolved : scenario);
        writer.printf(
                Locale.ROOT,
                "%nThe smallest scenario that violates %s with seed %s, after %s attempts:%n%n%s",
                invariant,
                result.seed(),
                shrinker.attemptCount(),
                ScenarioFormatter.of(smallest));
        if (outputDirectory != null) {
            var directory = new OutputDirectory(outputDirectory.resolve("smallest"));
            directory.write(SeedRuns.recorded(smallest, result.seed()));
            writer.printf(
                    Locale.ROOT,
                    "%nreplay: %s replay %s %s%n",
                    ProgramName.NAME,
                    result.seed(),
                    outputDirectory.resolve("smallest").resolve(OutputDirectory.SCENARIO_FILE)
                            + replaySuffix);
        }
        writer.flush();
    }

    /// A scenario that fails to run does not count as a violation.
    private static boolean violates(Scenario scenario, long seed, Invariant invariant) {
        try {
            return SeedRuns.of(scenario.with(List.of(invariant.name())), seed).verdicts().stream()
                    .anyMatch(verdict ->
                            verdict instanceof InvariantResult.Violated
                                    && verdict.invariant().equals(invariant));
        } catch (RuntimeException _) {
            return false;
        }
    }
}
