package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import hearsay.gossip.rules.RuleName;
import hearsay.node.config.Directives;
import hearsay.node.config.StockConfig;
import hearsay.simulations.simulator.run.scenario.Schedule;
import hearsay.simulations.simulator.world.Origin;
import hearsay.simulations.simulator.world.RulesPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Lets `--set` and `--sweep` change the world or the workloads of a scenario that has no parameter
/// for them.
public final class WorldSettings {
    private static final String BUILT_IN_RULES = "world.redis-conf.hearsay-rules";

    private static final String WORKLOADS = "workloads";

    private WorldSettings() {}

    /// Returns the key that a name stands for; empty for a parameter and for an unknown name.
    public static Optional<String> pathOf(String name, Config parameters) {
        if (parameters.root().containsKey(name)) return Optional.empty();
        if (name.matches("(world|workloads)(\\.[\\w-]+)+")) return Optional.of(name);
        return switch (name) {
            case "version", "like", "places", "node-timeout", RulesPlan.KEY ->
                    Optional.of("world." + name);
            case "lasts", Schedule.EACH, Schedule.ENDS_WHEN_HEALTHY -> Optional.of(name);
            case "cluster-node-timeout" -> Optional.of("world.node-timeout");
            // Many scenarios have a parameter of this name, which is not the directive.
            case "timeout" -> Optional.empty();
            default ->
                    Directives.find(name) == null
                            ? Optional.empty()
                            : Optional.of("world.redis-conf." + name);
        };
    }

    /// Returns whether a value comes from `--set` or `--sweep`, directly or through a parameter.
    static boolean isSetting(ConfigOrigin origin) {
        return origin.description().matches("(merge of (.*,)?)?--set .*");
    }

    /// @param fileOrigin that of the scenario's own values
    static Config apply(
            Config scenario, Origin fileOrigin, Map<String, String> settings, Config parameters) {
        Config changed =
                parameters.hasPath(RulesPlan.KEY) ? redirectRules(scenario, settings) : scenario;
        boolean keepsWrittenParts =
                fileOrigin == Origin.USER
                        || (fileOrigin == Origin.BUILT_IN
                                && settings.keySet().stream()
                                        .noneMatch(name -> name.matches("(world\\.)?like")));
        for (var setting : settings.entrySet()) {
            Optional<String> path = pathOf(setting.getKey(), parameters);
            boolean isMillis =
                    setting.getKey().equals("cluster-node-timeout")
                            && setting.getValue().matches("\\d+");
            if (path.isEmpty()) continue;
            String value = setting.getValue() + (isMillis ? "ms" : "");
            if (path.get().startsWith(WORKLOADS + ".")) {
                changed = withWorkloadValue(changed, path.get(), value);
                continue;
            }
            if (keepsWrittenParts) value = withWrittenParts(changed, path.get(), value);
            changed =
                    withoutAliases(withCapacitySection(changed, path.get()), path.get())
                            .withValue(
                                    path.get(),
                                    ConfigValueFactory.fromAnyRef(
                                            value, "--set " + setting.getKey()));
        }
        return changed;
    }

    /// Sets a key in each workload. Without any, the reader reports that it expects a list.
    private static Config withWorkloadValue(Config scenario, String path, String value) {
        ConfigValue newValue = ConfigValueFactory.fromAnyRef(value, "--set " + path);
        if (!(scenario.root().get(WORKLOADS) instanceof ConfigList workloads)
                || workloads.isEmpty()) return scenario.withValue(path, newValue);
        String key = path.substring(WORKLOADS.length() + 1);
        List<ConfigValue> changed = new ArrayList<>();
        for (ConfigValue workload : workloads)
            changed.add(
                    workload instanceof ConfigObject object && takes(object, key)
                            ? object.toConfig().withValue(key, newValue).root()
                            : workload);
        return scenario.withValue(WORKLOADS, ConfigValueFactory.fromIterable(changed));
    }

    /// The code of a program chooses its own library.
    private static boolean takes(ConfigObject workload, String key) {
        ConfigValue kind = workload.get("kind");
        return !key.equals("connection.library")
                || kind == null
                || !ProgramReader.isProgram(String.valueOf(kind.unwrapped()));
    }

    /// Spells out `capacity = 500`, which a setting of another key in that section would replace.
    private static Config withCapacitySection(Config scenario, String path) {
        String section = path.replaceFirst("(\\.capacity)\\..*", "$1");
        if (section.equals(path) || !scenario.hasPath(section)) return scenario;
        Object written = scenario.getAnyRef(section);
        if (written instanceof Map || written.equals("none")) return scenario;
        return scenario.withValue(section + ".commands", scenario.getValue(section));
    }

    /// Completes a buffer limit with the classes and numbers that only the file has.
    private static String withWrittenParts(Config scenario, String path, String value) {
        if (!path.endsWith("." + DirectiveParts.BUFFER_LIMIT) || !scenario.hasPath(path))
            return value;
        Object written = scenario.getAnyRef(path);
        List<?> lines = written instanceof List<?> list ? list : List.of(written);
        return DirectiveParts.merge(
                DirectiveParts.BUFFER_LIMIT,
                lines.stream().map(String::valueOf).collect(Collectors.joining("\n")),
                value);
    }

    /// Removes a directive under all its names, because the last one in the alphabet would win.
    private static Config withoutAliases(Config scenario, String path) {
        Config remaining = scenario;
        for (var entry : scenario.entrySet())
            if (!entry.getKey().equals(path)
                    && canonicalPath(entry.getKey()).equals(canonicalPath(path)))
                remaining = remaining.withoutPath(entry.getKey());
        return remaining;
    }

    private static String canonicalPath(String path) {
        String section = path.substring(0, path.lastIndexOf('.') + 1);
        return section.endsWith(".redis-conf.")
                ? section + StockConfig.canonicalName(path.substring(section.length()))
                : path;
    }

    /// Exhibits and some scenarios pass a parameter `rules` to `hearsay-rules`. A class that is
    /// given for that parameter takes the place of the built-in variant.
    private static Config redirectRules(Config scenario, Map<String, String> settings) {
        String value = settings.getOrDefault(RulesPlan.KEY, "");
        boolean isClass =
                value.matches(".*[.A-Z].*")
                        && RuleName.configNames().stream().noneMatch(value::equalsIgnoreCase);
        if (!isClass
                || !scenario.hasPath(BUILT_IN_RULES)
                || !value.equals(scenario.getAnyRef(BUILT_IN_RULES))) return scenario;
        return scenario.withValue("world." + RulesPlan.KEY, scenario.getValue(BUILT_IN_RULES))
                .withValue(
                        BUILT_IN_RULES, ConfigValueFactory.fromAnyRef(RuleName.REDIS.configName()));
    }
}
