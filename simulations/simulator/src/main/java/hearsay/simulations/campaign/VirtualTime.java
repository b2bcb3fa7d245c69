package hearsay.simulations.campaign;

import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.OutcomeReport;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.load.workload.Program;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.output.report.ViolationFormatter;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs a scenario from a test, with JUnit or any other framework.
///
/// ```java
/// @Test
/// void two_workers_never_hold_the_lock_at_once() {
///     VirtualTime.check("src/test/resources/stock.conf", 100);
/// }
/// ```
public final class VirtualTime {

    private VirtualTime() {}

    /// Runs the scenario with seeds 1 to `seeds`, on all cores.
    ///
    /// @param scenario a file or a catalogue name; its classes are loaded from the test's class
    ///   path
    /// @throws AssertionError if an invariant is violated, a limit is not met or a run is
    ///   undecided; the message has the details and the replay command
    /// @throws hearsay.simulations.syntax.InvalidScenarioException if the scenario is invalid
    public static void check(String scenario, int seeds) {
        checkSeeds(scenario, seeds, null);
    }

    /// Like [#check(String, int)], but records the command log, and also passes each run to an
    /// assertion. Several threads call the assertion at once.
    ///
    /// ```java
    /// VirtualTime.check("visits.conf", 100,
    ///         run -> assertEquals(run.recorded("counts a visit"), run.executions("INCR", "visits")));
    /// ```
    public static void check(String scenario, int seeds, Consumer<VirtualRun> assertion) {
        checkSeeds(scenario, seeds, Objects.requireNonNull(assertion));
    }

    /// @param cause what the assertion threw; null if an invariant failed, or the run is undecided
    private record Failure(RunResult result, @Nullable Throwable cause) {}

    private static void checkSeeds(
            String scenario, int seeds, @Nullable Consumer<VirtualRun> assertion) {
        if (seeds < 1)
            throw new IllegalArgumentException("seeds must be at least 1, but was " + seeds);
        Scenario found = ScenarioCatalogue.find(scenario, new TreeMap<>());
        Scenario parsed = assertion == null ? found : found.withCommandLog();
        var failures = new ConcurrentSkipListMap<Long, Failure>();
        Variant variant =
                Variant.of(parsed, SeedRange.of(1, seeds))
                        .simulatedBy(seed -> {
                            RunResult run = SeedRuns.of(parsed.withoutCriteria(), seed);
                            SeedResult summary = SeedResult.of(run);
                            findFailure(run, summary.verdict().outcome(), assertion)
                                    .ifPresent(failure -> failures.put(seed, failure));
                            return summary;
                        });
        VariantResults results =
                run(
                        new Experiment(List.of(variant))
                                .until(run -> failures.containsKey(run.seed())));
        if (failures.isEmpty()) {
            if (results.verdict().outcome() != Outcome.PASSED)
                throw new AssertionError(
                        String.join("\n", results.answer().sentences())
                                + "\n"
                                + commandOf(scenario, parsed).seeds(variant.seeds().toString()));
            results.verdict().warnings().forEach(System.err::println);
            return;
        }
        Failure first = failures.firstEntry().getValue();
        String reason =
                first.cause == null
                        ? ""
                        : "With seed %s: %s\n"
                                .formatted(first.result.seed(), first.cause.getMessage());
        throw new AssertionError(reason + failureMessage(scenario, first.result), first.cause);
    }

    private static VariantResults run(Experiment experiment) {
        try {
            return experiment.run().first();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted before all seeds had run", e);
        }
    }

    private static CommandLineBuilder commandOf(String name, Scenario scenario) {
        return new CommandLineBuilder(
                name,
                new TreeMap<>(),
                List.of(),
                classPath(scenario),
                Optional.empty(),
                List.of(),
                Criteria.NONE);
    }

    private static Optional<Failure> findFailure(
            RunResult result, Outcome outcome, @Nullable Consumer<VirtualRun> assertion) {
        if (outcome != Outcome.PASSED) return Optional.of(new Failure(result, null));
        try {
            if (assertion != null) assertion.accept(new VirtualRun(result));
            return Optional.empty();
        } catch (AssertionError | RuntimeException e) {
            return Optional.of(new Failure(result, e));
        }
    }

    private static String failureMessage(String scenario, RunResult result) {
        String replayCommand = commandOf(scenario, result.scenario()).replayCommand(result.seed());
        String summary = String.join("\n", OutcomeReport.of(result));
        return summary
                + "\n"
                + ViolationFormatter.formatAll(result, replayCommand)
                + "\n"
                + replayCommand;
    }

    /// Returns the class path that the scenario's user classes were loaded from.
    private static String classPath(Scenario scenario) {
        // A sandboxed class also needs its libraries.
        if (scenario.sandboxes().isPresent()) return System.getProperty("java.class.path");
        return scenario.programs().stream()
                .filter(program -> program.kind().equals("class"))
                .map(program -> ((Program.Loaded) program.code()).type())
                .map(type -> type.getProtectionDomain().getCodeSource())
                .map(source -> decodePath(source.getLocation()))
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String decodePath(URL location) {
        try {
            return Objects.requireNonNullElse(location.toURI().getPath(), location.getPath());
        } catch (URISyntaxException _) {
            // Some class loaders do not encode their paths.
            return location.getPath();
        }
    }
}
