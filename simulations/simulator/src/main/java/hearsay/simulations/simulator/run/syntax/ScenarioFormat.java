package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import hearsay.simulations.faults.syntax.ScenarioErrors;
import hearsay.simulations.simulator.run.scenario.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// The number with which a saved scenario states the meaning of its words. A scenario that a person
/// wrote has none, and follows today's defaults.
///
/// | format | saved by | the next format differs in |
/// |---|---|---|
/// | 0, unstated | 8fc7ff73a and earlier | `retry` imitates a library; see also [OldWords] and [OldQuantifiers] |
/// | 1 | 6cb25b603 | the world's age is drawn, and a pooled library makes attempts of its own |
/// | 2 | 428715858 | a conversation has `commands`, and not `say` |
/// | 3 | a1b81bd06 | the defaults are those of stock Redis; see [OldDefaults] |
/// | 4 | e308c707f | a limit holds for every run, and `failover` is the longest; see [OldCriteria] |
record ScenarioFormat(int number) {
    static final String KEY = "format";

    /// The step from each format to the next, which states the defaults on which a file rested. Add
    /// one whenever a saved text changes its meaning.
    private static final List<UnaryOperator<Config>> UPGRADES =
            List.of(
                    scenario -> keepOwnClient(OldWords.renameKeywords(scenario)),
                    scenario -> keepSingleAttempts(keepYoungWorld(scenario)),
                    OldWords::renameSay,
                    OldDefaults::state,
                    OldCriteria::state);

    static final int CURRENT = UPGRADES.size();

    /// Matches the lines that every release without a format number has saved.
    private static final Pattern SAVED_LAYOUT =
            Pattern.compile(
                    "(?ms)^settles = .*^  clocks \\{ offset = .*^workloads = \\[$.*^(faults|troubles) = \\[$");

    /// Refuses a newer format at once, because the errors about its keys would mislead.
    static ScenarioFormat of(Config scenario, String text, ScenarioErrors errors) {
        ConfigValue value = scenario.root().get(KEY);
        if (value == null) return new ScenarioFormat(isSavedLayout(text) ? 0 : CURRENT);
        String number = value.render(ConfigRenderOptions.concise()).replace("\"", "");
        for (int known = 1; known <= CURRENT; known++)
            if (number.equals(Integer.toString(known))) return new ScenarioFormat(known);
        errors.add(
                value.origin(),
                number.matches("[1-9]\\d*")
                        ? "this scenario has format %s, but this release reads only formats up to %s; use a newer Hearsay"
                                .formatted(number, CURRENT)
                        : "format: '%s' is not a format number; expected %s"
                                .formatted(number, CURRENT));
        errors.throwIfAny();
        return new ScenarioFormat(CURRENT);
    }

    static boolean isSavedLayout(String text) {
        return SAVED_LAYOUT.matcher(text).find();
    }

    /// Returns a resolved scenario of this format in the current one.
    Config upgrade(Config scenario) {
        Config upgraded = scenario;
        for (var step : UPGRADES.subList(number, CURRENT)) upgraded = step.apply(upgraded);
        return upgraded;
    }

    private static Config keepOwnClient(Config scenario) {
        return addToWorkloads(
                scenario,
                workload -> workload.hasPath("retry"),
                "connection.library = " + LibraryReader.OWN_CLIENT);
    }

    private static Config keepSingleAttempts(Config scenario) {
        return addToWorkloads(
                scenario,
                workload ->
                        workload.root().get("connection") instanceof ConfigObject connection
                                && connection.containsKey("pool-size"),
                "connection.attempts = 1");
    }

    static Config addToWorkloads(Config scenario, Predicate<Config> condition, String setting) {
        if (!(scenario.root().get("workloads") instanceof ConfigList workloads)) return scenario;
        List<ConfigValue> upgraded = new ArrayList<>();
        for (ConfigValue value : workloads)
            upgraded.add(
                    value instanceof ConfigObject workload && condition.test(workload.toConfig())
                            ? workload.withFallback(ConfigFactory.parseString(setting))
                            : value);
        return scenario.withValue("workloads", ConfigValueFactory.fromIterable(upgraded));
    }

    private static Config keepYoungWorld(Config scenario) {
        return scenario.withFallback(ConfigFactory.parseString(Schedule.AGE + " = young"));
    }
}
