package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the keys of the scenario language that a scenario uses, so that a runtime can refuse those
/// that it does not apply.
public final class ScenarioKeys {

    private ScenarioKeys() {}

    /// Returns the paths of the keys whose values are not the defaults, such as `world.disk.sync`.
    /// A list counts as one key.
    public static SortedSet<String> of(Scenario scenario) {
        Config defaults =
                toConfig(ScenarioFile.read("about = defaults", "defaults.conf", new TreeMap<>()));
        SortedSet<String> keys = new TreeSet<>();
        for (var entry : toConfig(scenario).entrySet())
            if (!defaults.hasPath(entry.getKey())
                    || !defaults.getValue(entry.getKey()).equals(entry.getValue()))
                keys.add(entry.getKey());
        return keys;
    }

    /// Returns the paths of the keys in which two scenarios differ.
    public static SortedSet<String> difference(Scenario first, Scenario second) {
        var before = toConfig(first).entrySet();
        var after = toConfig(second).entrySet();
        return Stream.concat(before.stream(), after.stream())
                .filter(entry -> !before.contains(entry) || !after.contains(entry))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns whether a key is the given one, or lies within its section.
    public static boolean isWithin(String key, String section) {
        return key.equals(section) || key.startsWith(section + ".");
    }

    private static Config toConfig(Scenario scenario) {
        return ConfigFactory.parseString(ScenarioFormatter.contentOf(scenario));
    }
}
