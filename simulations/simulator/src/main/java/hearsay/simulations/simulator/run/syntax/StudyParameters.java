package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.simulator.world.DataKey;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Gives the parameters of a study or another built-in scenario the values of a copied deployment,
/// unless the user has set them. Everything that derives from a parameter then follows the copy.
final class StudyParameters {
    private static final String DIRECTIVES = "redis-conf.";

    private StudyParameters() {}

    /// @param substitute returns the study with the given parameters
    static Config adopt(
            Config parameters, ClusterReader.Model copy, UnaryOperator<Config> substitute) {
        Config adopted = parameters;
        for (var parameter : new TreeMap<>(parameters.root()).entrySet()) {
            var origin = parameter.getValue().origin();
            if (WorldSettings.isSetting(origin)) continue;
            String name = parameter.getKey();
            // A marker in place of the value shows which setting the parameter stands for.
            String marker = "<" + name + ">";
            Config world =
                    substitute
                            .apply(
                                    parameters.withValue(
                                            name, ConfigValueFactory.fromAnyRef(marker)))
                            .getConfig("world");
            Optional<String> value =
                    world.entrySet().stream()
                            .sorted(Map.Entry.comparingByKey())
                            .flatMap(key ->
                                    copiedValue(
                                            copy,
                                            key.getKey(),
                                            String.valueOf(key.getValue().unwrapped()),
                                            marker)
                                            .stream())
                            .findFirst();
            if (name.equals("memory") && outgrows(copy, parameters.getString(name)))
                value = Optional.of("none");
            if (value.isPresent())
                adopted =
                        adopted.withValue(
                                name,
                                ConfigValueFactory.fromAnyRef(value.get()).withOrigin(origin));
        }
        return adopted;
    }

    /// A copy that cannot start within the study's example of a limit runs without one, and so
    /// shows its need.
    private static boolean outgrows(ClusterReader.Model copy, String limit) {
        if (copy.data().isEmpty()) return false;
        try {
            var data = copy.data().get().get();
            var fragmentation = data.readings().get(DataKey.FRAGMENTATION);
            return data.size() * (fragmentation == null ? 1 : fragmentation.value())
                    > Quantities.parseBytes(limit);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static Optional<String> copiedValue(
            ClusterReader.Model copy, String key, String template, String marker) {
        if (key.startsWith(DIRECTIVES)) {
            String name = key.substring(DIRECTIVES.length());
            return copy.shownValue(name)
                    .flatMap(value -> DirectiveParts.partAt(name, value, template, marker));
        }
        if (!template.equals(marker)) return Optional.empty();
        return switch (key) {
            case "version" -> copy.version().map(ServerVersion::id);
            case "node-timeout" -> copy.nodeTimeout().map(Quantities::of);
            case "sentinels.down-after" ->
                    copy.group().map(group -> Quantities.of(group.downAfter()));
            case "sentinels.failover-timeout" ->
                    copy.group().map(group -> Quantities.of(group.failoverTimeout()));
            default -> Optional.empty();
        };
    }
}
