package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.Experiments.Argument;
import hearsay.simulations.testkit.hosting.Experiments.Option;
import hearsay.simulations.testkit.hosting.Experiments.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;

/// Turns the scenarios of a directory into JUnit tests. It is a class of its own, so that an
/// experiment runs without JUnit.
final class ScenarioTests {

    private ScenarioTests() {}

    static Stream<DynamicTest> of(Plan all, Function<Plan, Results> runner) {
        try {
            return HostingLoader.experiments().list(all).stream()
                    .map(scenario -> test(all, scenario, runner));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static DynamicTest test(Plan all, String scenario, Function<Plan, Results> runner) {
        Path directory = Path.of(all.scenario());
        Path file = Path.of(scenario);
        String name =
                Files.isDirectory(directory)
                        ? directory.relativize(file).toString()
                        : Files.exists(file) ? String.valueOf(file.getFileName()) : scenario;
        var plan =
                new Plan(
                        scenario,
                        all.isProtocolTest(),
                        all.arguments().stream().map(argument -> forTest(argument, name)).toList());
        return DynamicTest.dynamicTest(
                name,
                () -> {
                    Results results = runner.apply(plan);
                    // A protocol test that is not applicable is skipped too.
                    if (results.verdict() != Verdict.UNDECIDED || results.knownFailure().isEmpty())
                        results.assertPassed();
                    results.knownFailure().ifPresent(Assumptions::abort);
                });
    }

    /// Gives each test an output directory of its own.
    private static Argument forTest(Argument argument, String name) {
        if (argument.option() != Option.OUT) return argument;
        return new Argument(
                Option.OUT,
                List.of(
                        Path.of(argument.values().get(0), name.replaceFirst("\\.conf$", ""))
                                .toString()));
    }
}
