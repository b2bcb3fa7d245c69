package hearsay.simulations.junit;

import hearsay.simulations.hosting.Experiments.Argument;
import hearsay.simulations.hosting.Experiments.Option;
import hearsay.simulations.hosting.Experiments.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/// Runs a scenario with many seeds in virtual time, as `hearsay sim` does. It needs the dependency
/// `hearsay:virtual-time`, and JUnit only for [#tests()].
///
/// ```java
/// var results = Experiment.of("choose-node-timeout")
///         .sweep("timeout", "1s", "5s", "15s")
///         .limit("worst outage < 10s")
///         .run();
/// results.assertPassed();
/// ```
///
/// Each option changes this experiment and returns it.
public final class Experiment {

    private final String scenario;
    private final boolean isProtocolTest;
    private final List<Argument> arguments = new ArrayList<>();

    private Experiment(String scenario, boolean isProtocolTest) {
        this.scenario = Objects.requireNonNull(scenario);
        this.isProtocolTest = isProtocolTest;
        if (StrictLevel.isAllRequested()) add(Option.STRICT, "all");
    }

    /// Creates an experiment with the seeds 1 to 30.
    ///
    /// @param scenario a built-in scenario or a file, or a directory for [#tests()]
    public static Experiment of(String scenario) {
        return new Experiment(scenario, false);
    }

    /// Creates an experiment from a file, or from a directory for [#tests()].
    public static Experiment of(Path scenario) {
        return of(scenario.toAbsolutePath().toString());
    }

    /// Creates an experiment that runs protocol tests as `hearsay check protocol` does: with one
    /// seed, on an exact version, and with their marks for known bugs.
    ///
    /// @param tests a file, a directory, or a section or test of the specification
    public static Experiment ofProtocol(String tests) {
        return new Experiment(tests, true);
    }

    /// Sets a parameter, a directive, the `version` or a key of the world. The value of `rules` is
    /// `redis`, or the name of a class that implements [hearsay.rules.ProtocolRules].
    public Experiment set(String name, String value) {
        return add(Option.SET, name, value);
    }

    /// Compares values of anything that [#set] takes, with the same seeds. Several sweeps make a
    /// grid.
    public Experiment sweep(String name, String... values) {
        return add(
                Option.SWEEP,
                Stream.concat(Stream.of(name), Stream.of(values)).toArray(String[]::new));
    }

    /// Runs the seeds 1 to `count`.
    public Experiment seeds(int count) {
        if (count < 1)
            throw new IllegalArgumentException("seeds must be at least 1, but was " + count);
        return seeds(1, count);
    }

    /// Runs the seeds from `first` to `last`, both included.
    public Experiment seeds(long first, long last) {
        return add(Option.SEEDS, first + ".." + last);
    }

    /// Adds a limit to those of the scenario, such as `worst outage < 10s`.
    public Experiment limit(String limit) {
        return add(Option.LIMIT, limit);
    }

    /// Requires that the seeds establish the percentile of each limit with a confidence such as
    /// 0.95.
    public Experiment confidence(double level) {
        return add(Option.CONFIDENCE, Double.toString(level));
    }

    /// Makes a limit with a warning undecided, as `HEARSAY_STRICT=true` does.
    public Experiment strict() {
        return strict("true");
    }

    /// Raises the strict level to `true` or `all`. With `all`, every warning that is not accepted
    /// makes the experiment undecided.
    public Experiment strict(String level) {
        return add(Option.STRICT, level);
    }

    /// Lets the experiment pass despite the warnings of one name, such as `no-effect`.
    public Experiment acceptDoubt(String name) {
        return add(Option.ACCEPT, name);
    }

    /// Accepts inconclusive runs if some other run is conclusive, as `hearsay sim` does by default.
    public Experiment allowInconclusiveRuns() {
        return add(Option.CONCLUSIVE, "any");
    }

    /// Runs a real `redis-server` or `valkey-server` in virtual time, on Linux. With several, the
    /// nodes take them in turn. A protocol test takes one, which may also be a version of the
    /// model.
    public Experiment server(String program) {
        return add(Option.SERVER, program);
    }

    /// Limits the number of concurrent runs, which is that of the cores by default.
    public Experiment parallel(int count) {
        if (count < 1)
            throw new IllegalArgumentException("parallel must be at least 1, but was " + count);
        return add(Option.PARALLEL, Integer.toString(count));
    }

    /// Writes `figures.json` and `runs.csv` to a directory, and reuses the runs that are saved
    /// there.
    public Experiment out(Path directory) {
        return add(Option.OUT, directory.toString());
    }

    /// Makes all runs. A test must then call [Results#assertPassed()].
    ///
    /// @throws IllegalArgumentException if the scenario or an option is invalid
    public Results run() {
        return run(new Plan(scenario, isProtocolTest, List.copyOf(arguments)));
    }

    /// Returns a test of each scenario in the directory, for a `@TestFactory`. A protocol test that
    /// fails where it is marked to is skipped.
    ///
    /// @throws IllegalArgumentException if the directory has no scenario
    public Stream<DynamicTest> tests() {
        return ScenarioTests.of(
                new Plan(scenario, isProtocolTest, List.copyOf(arguments)), Experiment::run);
    }

    private static Results run(Plan plan) {
        try {
            return new Results(HostingLoader.experiments().run(plan));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted before all seeds had run", e);
        }
    }

    private Experiment add(Option option, String... values) {
        arguments.add(new Argument(option, List.of(values)));
        return this;
    }
}
