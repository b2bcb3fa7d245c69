package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.run.scenario.Fix;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The scenario options shared by `sim` and `replay`.
final class ScenarioOptions {

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Sets a parameter of the scenario; may be repeated. --list shows them.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--invariant",
            paramLabel = "NAME=on|off",
            description = "Switches an invariant on or off; may be repeated.")
    private Map<String, String> invariantOverrides = new LinkedHashMap<>();

    @Mixin private ClassPathOption classPath = new ClassPathOption();

    @Mixin private HeartbeatsOption heartbeats = new HeartbeatsOption();

    @Mixin private CriteriaOptions criteria = new CriteriaOptions();

    @Mixin private ServerOption servers = new ServerOption();

    private @Nullable ScenarioGuard guard;

    /// Must be called before a scenario is loaded.
    void guard(ScenarioGuard.Mode mode, PrintWriter messages) {
        guard = servers.newGuard(mode, messages);
    }

    /// @throws InvalidScenarioException listing all errors in the scenario
    Scenario loadScenario(String nameOrFile) {
        return loadScenario(nameOrFile, settings());
    }

    /// Loads the scenario with other values in place of those of `--set`.
    Scenario loadScenario(String nameOrFile, SortedMap<String, String> values) {
        classPath.install();
        Scenario scenario =
                Objects.requireNonNull(guard).read(nameOrFile, values, servers.areAllReal());
        Scenario adjusted = applyOverrides(scenario);
        return scenario.fix()
                .map(fix ->
                        new Fix(fix.description(), fix.settings(), applyOverrides(fix.scenario())))
                .map(adjusted::withFix)
                .orElse(adjusted);
    }

    private Scenario applyOverrides(Scenario original) {
        Scenario scenario =
                criteria.applyTo(
                        servers.applyTo(original.withWorld(heartbeats.applyTo(original.world()))));
        scenario.requireObservableMessages();
        return invariantOverrides.isEmpty()
                ? scenario
                : scenario.withInvariants(
                        enabledInvariants(scenario), requiredInvariants(scenario));
    }

    boolean hasServers() {
        return !servers.names().isEmpty();
    }

    boolean hasRealServers() {
        return servers.programs().stream().anyMatch(Optional::isPresent);
    }

    List<Path> classPathEntries() {
        return classPath.entries();
    }

    boolean hasUserClasses() {
        return !classPath.text().isEmpty();
    }

    /// Returns a copy with one more parameter set.
    ScenarioOptions withSetting(String key, String value) {
        var copy = new ScenarioOptions();
        copy.settings = new LinkedHashMap<>(settings);
        copy.settings.put(key, value);
        copy.invariantOverrides = invariantOverrides;
        copy.classPath = classPath;
        copy.heartbeats = heartbeats;
        copy.servers = servers;
        copy.guard = guard;
        copy.criteria = criteria;
        return copy;
    }

    SortedMap<String, String> settings() {
        return new TreeMap<>(settings);
    }

    CommandLineBuilder commandLineBuilder(String nameOrFile) {
        List<String> overrides = new ArrayList<>();
        new TreeMap<>(invariantOverrides)
                .forEach((invariant, state) -> overrides.add(invariant + "=" + state));
        return new CommandLineBuilder(
                nameOrFile,
                settings(),
                overrides,
                classPath.text(),
                heartbeats.mode(),
                servers.names(),
                criteria.criteria());
    }

    private List<String> enabledInvariants(Scenario scenario) {
        List<InvalidScenarioException.Problem> errors = new ArrayList<>();
        List<String> invariants = new ArrayList<>();
        for (var entry : invariantOverrides.entrySet()) {
            Scenario.validateInvariantName(entry.getKey())
                    .ifPresent(text ->
                            errors.add(
                                    new InvalidScenarioException.Problem("--invariant", 0, text)));
            if (!entry.getValue().equals("on") && !entry.getValue().equals("off"))
                errors.add(
                        new InvalidScenarioException.Problem(
                                "--invariant " + entry.getKey(),
                                0,
                                "'" + entry.getValue() + "' is neither on nor off"));
        }
        if (!errors.isEmpty()) throw new InvalidScenarioException(errors);
        for (String invariant : Scenario.allInvariants()) {
            String state = invariantOverrides.get(invariant);
            boolean applies =
                    invariant.equals(Invariants.RUNS_ONCE.name())
                            || Invariants.appliesTo(invariant, scenario.world());
            if (state == null
                    ? scenario.invariants().contains(invariant)
                    : applies && state.equals("on")) invariants.add(invariant);
        }
        return invariants;
    }

    private List<String> requiredInvariants(Scenario scenario) {
        return Scenario.allInvariants().stream()
                .filter(name -> !name.equals(Invariants.RUNS_ONCE.name()))
                .filter(name ->
                        invariantOverrides.containsKey(name)
                                ? "on".equals(invariantOverrides.get(name))
                                : scenario.requiredInvariants().contains(name))
                .toList();
    }
}
