package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.function.UnaryOperator;

/// Renames the words of earlier releases in stored files: saved scenarios and claim files. Values
/// keep their origins, so that errors name the right line.
public final class OldWords {

    private OldWords() {}

    /// Renames the directory of the built-in scenarios in the includes of a claim file.
    public static String renameIncludes(String text) {
        return text.replace("classpath(\"stories/", "classpath(\"scenarios/");
    }

    /// Renames a metric in a claim file.
    public static String renameMetric(String name) {
        return name.equals("longest failover") ? "failover" : name;
    }

    static Config renameAll(Config scenario) {
        return OldCriteria.dropWords(OldDefaults.renameWords(renameSay(renameKeywords(scenario))));
    }

    /// Renames the words that 6dde047e and earlier saved.
    static Config renameKeywords(Config scenario) {
        ConfigObject root = rename(scenario.root(), "troubles", "faults");
        root = rename(root, "laws", "invariants");
        root = mapEntries(root, "faults", OldWords::renameInFault);
        return mapEntries(root, "steps", OldWords::renameInFault).toConfig();
    }

    /// Renames the setting of a conversation, which formats up to 2 saved as it was written.
    static Config renameSay(Config scenario) {
        return mapEntries(scenario.root(), "workloads", OldWords::renameInWorkload).toConfig();
    }

    private static ConfigObject renameInFault(ConfigObject entry) {
        ConfigObject fault =
                mapEntries(rename(entry, "tell", "send"), "random", OldWords::renameInFault);
        return has(fault, "clients", "with-aimed")
                ? fault.withValue(
                        "clients",
                        ConfigValueFactory.fromAnyRef("with-targets").withOrigin(fault.origin()))
                : fault;
    }

    private static ConfigObject renameInWorkload(ConfigObject workload) {
        return has(workload, "kind", "conversation")
                        && workload.get("with") instanceof ConfigObject settings
                ? workload.withValue("with", rename(settings, "say", "commands"))
                : workload;
    }

    private static boolean has(ConfigObject object, String key, String text) {
        ConfigValue value = object.get(key);
        return value != null && text.equals(value.unwrapped());
    }

    /// The old key overrides the value of an included built-in scenario. If the user wrote both
    /// keys, the old one stays, and is reported as unknown.
    private static ConfigObject rename(ConfigObject object, String oldKey, String key) {
        ConfigValue value = object.get(oldKey);
        if (value == null) return object;
        ConfigValue other = object.get(key);
        if (other != null && other.origin().resource() == null) return object;
        return object.withoutKey(oldKey)
                .withValue(key, other == null ? value : value.withFallback(other));
    }

    private static ConfigObject mapEntries(
            ConfigObject object, String key, UnaryOperator<ConfigObject> change) {
        if (!(object.get(key) instanceof ConfigList list)) return object;
        var entries =
                list.stream()
                        .map(value ->
                                value instanceof ConfigObject entry ? change.apply(entry) : value)
                        .toList();
        return object.withValue(
                key, ConfigValueFactory.fromIterable(entries).withOrigin(list.origin()));
    }
}
