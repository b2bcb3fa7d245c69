package hearsay.simulations.junit;

import hearsay.rules.ProtocolRules;
import hearsay.simulations.testkit.hosting.Experiments.Argument;
import hearsay.simulations.testkit.hosting.Experiments.Option;
import hearsay.simulations.testkit.hosting.Experiments.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/// Runs a scenario with many seeds in virtual time, as `hearsay sim` does. It needs the dependency
/// `hearsay:virtual-time`, and JUnit only for [#tests()].
///
/// ```java
/// var results = Experiment.of("choose-node-timeout")
///         .sweep("timeout", Duration.ofSeconds(1), Duration.ofSeconds(15))
///         .limit(Metric.OUTAGE, Duration.ofSeconds(10))
///         .run();
/// results.assertPassed();
/// ```
///
/// Each option changes this experiment and returns it. To derive several experiments from one, call
/// [#copy()]. Replacing a value otherwise gives a [warning][Results#warnings()].
public final class Experiment {

    private final String scenario;
    private final boolean isProtocolTest;
    private final List<Argument> arguments = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /// The settings and sweeps of the original that this copy has not replaced yet.
    private final Set<String> copiedSettings = new HashSet<>();

    /// The values given since this experiment was created or copied, by option or setting.
    private final Map<String, String> ownValues = new HashMap<>();

    private Experiment(String scenario, boolean isProtocolTest) {
        this.scenario = Objects.requireNonNull(scenario);
        this.isProtocolTest = isProtocolTest;
        if (Strictness.isStrict()) add(Option.STRICT, "true");
    }

    /// Creates an experiment with the seeds 1 to 30.
    ///
    /// @param scenario a built-in scenario, a file, or else a resource of the test such as
    ///   `scenarios/crash.conf`; for [#tests()], a directory of either kind
    public static Experiment of(String scenario) {
        return new Experiment(scenario, false);
    }

    /// Creates an experiment from a file, or from a directory for [#tests()].
    public static Experiment of(Path scenario) {
        return of(scenario.toAbsolutePath().toString());
    }

    /// Creates an experiment that runs protocol tests as `hearsay check protocol` does: with one
    /// seed unless they have a limit, on an exact version, and with their marks for known bugs.
    ///
    /// @param tests a file, a directory, a section or test of the specification, or else a resource
    ///   of the test
    public static Experiment ofProtocol(String tests) {
        return new Experiment(tests, true);
    }

    /// Returns an independent experiment with the same scenario and options. It may replace each of
    /// their values without a warning.
    public Experiment copy() {
        var copy = new Experiment(scenario, isProtocolTest);
        copy.arguments.addAll(arguments);
        copy.warnings.addAll(warnings);
        for (var argument : arguments)
            if (isSetting(argument)) copy.copiedSettings.add(argument.values().get(0));
        return copy;
    }

    /// Sets a parameter, a directive, the `version` or a key of the world. The value of `rules` is
    /// `redis`, or the name of a class that implements [hearsay.rules.ProtocolRules].
    public Experiment set(String name, String value) {
        dropCopiedSetting(name);
        warnIfReplaced("set(\"%s\", …)".formatted(name), value);
        return add(Option.SET, name, value);
    }

    /// Sets a time of the scenario or its world, such as `node-timeout`. A directive such as
    /// `repl-timeout` takes a [number][#set(String, Number)] in the unit of redis.conf instead.
    public Experiment set(String name, Duration value) {
        return set(name, SettingValues.format(value));
    }

    /// Sets a count, a rate, a size in bytes or a numeric directive.
    public Experiment set(String name, Number value) {
        return set(name, SettingValues.format(value));
    }

    /// Runs the nodes with changed rules of the protocol.
    ///
    /// @param rules a class with a constructor without parameters, or `ProtocolRules.class` for
    ///   Redis' own rules
    public Experiment rules(Class<? extends ProtocolRules> rules) {
        return set(SettingValues.RULES, SettingValues.format(rules));
    }

    /// Compares values of anything that [#set(String, String)] takes, with the same seeds. Several
    /// sweeps make a grid.
    public Experiment sweep(String name, String... values) {
        dropCopiedSetting(name);
        return add(
                Option.SWEEP,
                Stream.concat(Stream.of(name), Stream.of(values)).toArray(String[]::new));
    }

    /// Compares times. [Results#at(String, Duration)] selects one of them.
    public Experiment sweep(String name, Duration first, Duration... others) {
        return sweep(
                name,
                Stream.concat(Stream.of(first), Stream.of(others))
                        .map(SettingValues::format)
                        .toArray(String[]::new));
    }

    /// Compares numbers. [Results#at(String, Number)] selects one of them.
    public Experiment sweep(String name, Number first, Number... others) {
        return sweep(
                name,
                Stream.concat(Stream.of(first), Stream.of(others))
                        .map(SettingValues::format)
                        .toArray(String[]::new));
    }

    /// Compares classes of [rules][#rules], among which `ProtocolRules.class` stands for Redis'
    /// own. [Results#at(Class)] selects one of them.
    @SafeVarargs
    public final Experiment sweepRules(Class<? extends ProtocolRules>... rules) {
        var names = new ArrayList<String>();
        for (var type : rules) names.add(SettingValues.format(type));
        return sweep(SettingValues.RULES, names.toArray(String[]::new));
    }

    /// Runs the seeds 1 to `count`.
    public Experiment seeds(int count) {
        if (count < 1)
            throw new IllegalArgumentException("seeds must be at least 1, but was " + count);
        return seeds(1, count);
    }

    /// Runs the seeds from `first` to `last`, both included.
    public Experiment seeds(long first, long last) {
        return replace(Option.SEEDS, first + ".." + last);
    }

    /// Adds a limit to those of the scenario, such as `p99 outage < 10s`.
    public Experiment limit(String limit) {
        return add(Option.LIMIT, limit);
    }

    /// Adds the limit that a time is at most `worst` in every run.
    public Experiment limit(Metric<Duration> metric, Duration worst) {
        return add(Option.LIMIT, metric.toString(), SettingValues.format(worst));
    }

    /// Adds the limit that no run is worse than a value: `limit(LOST_WRITES, 0)` allows no loss,
    /// and `limit(AVAILABILITY, 99.5)` requires at least 99.5 %.
    public Experiment limit(Metric<Double> metric, double worst) {
        return add(Option.LIMIT, metric.toString(), SettingValues.format(worst));
    }

    /// Requires that the seeds establish the percentile of each limit with a confidence such as
    /// 0.95.
    public Experiment confidence(double level) {
        return replace(Option.CONFIDENCE, Double.toString(level));
    }

    /// Makes the experiment undecided if it has a warning that is not accepted, as
    /// `HEARSAY_STRICT=true` does.
    public Experiment strict() {
        return add(Option.STRICT, "true");
    }

    /// Lets the experiment pass despite the warnings of one name, such as `busy-node`.
    public Experiment acceptDoubt(String name) {
        return add(Option.ACCEPT, name);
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
        return replace(Option.PARALLEL, Integer.toString(count));
    }

    /// Writes `figures.json` and `runs.csv` to a directory, and reuses the runs that are saved
    /// there.
    public Experiment out(Path directory) {
        return replace(Option.OUT, directory.toString());
    }

    /// Makes all runs. A test must then call [Results#assertPassed()].
    ///
    /// @throws IllegalArgumentException if the scenario or an option is invalid
    public Results run() {
        return run(plan(), List.copyOf(warnings));
    }

    /// Returns a test of each scenario in the directory, for a `@TestFactory`. A protocol test that
    /// fails where it is marked to is skipped.
    ///
    /// @throws IllegalArgumentException if the directory has no scenario
    public Stream<DynamicTest> tests() {
        var replacements = List.copyOf(warnings);
        return ScenarioTests.of(plan(), plan -> run(plan, replacements));
    }

    private Plan plan() {
        try {
            return HostingLoader.experiments()
                    .locate(new Plan(scenario, isProtocolTest, List.copyOf(arguments)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Results run(Plan plan, List<String> replacements) {
        try {
            return new Results(HostingLoader.experiments().run(plan), replacements);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted before all seeds had run", e);
        }
    }

    private void dropCopiedSetting(String name) {
        if (copiedSettings.remove(name))
            arguments.removeIf(
                    argument -> isSetting(argument) && argument.values().get(0).equals(name));
    }

    private static boolean isSetting(Argument argument) {
        return argument.option() == Option.SET || argument.option() == Option.SWEEP;
    }

    private Experiment replace(Option option, String value) {
        warnIfReplaced(option.name().toLowerCase(Locale.ROOT) + "(…)", value);
        return add(option, value);
    }

    /// The warning is printed at once, because a test may read only the metrics.
    private void warnIfReplaced(String call, String value) {
        String earlier = ownValues.put(call, value);
        if (earlier == null || earlier.equals(value)) return;
        String warning =
                "%s was called with both %s and %s. The later one applies. To derive several experiments from one, call copy()."
                        .formatted(call, earlier, value);
        warnings.add(warning);
        System.err.println("Hearsay warning: " + warning);
    }

    private Experiment add(Option option, String... values) {
        arguments.add(new Argument(option, List.of(values)));
        return this;
    }
}
