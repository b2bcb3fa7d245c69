package hearsay.simulations.simulator.run.syntax;

import hearsay.gossip.version.Difference;
import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.world.NodeOverrides;
import hearsay.simulations.simulator.world.Origin;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldConfig;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Chooses each setting of a world among the default, the copied deployment and the scenario, by
/// the precedence of their [Origin]s, and records which one has won.
final class SettingResolver {
    private final ClusterReader.Model copy;
    private final Origin fileOrigin;
    private final WorldConfig saved;
    private final SortedMap<String, Origin> origins = new TreeMap<>();

    /// @param fileOrigin that of the values in the scenario's file
    SettingResolver(ScenarioSection world, Origin fileOrigin, ClusterReader.Model copy) {
        this.copy = copy;
        this.fileOrigin = fileOrigin;
        saved = OriginSyntax.read(world);
    }

    /// Returns a setting that has a key of its own; empty if it has its default.
    <T> Optional<T> choose(
            String name,
            ScenarioSection section,
            String key,
            Function<String, T> parse,
            Optional<T> copied) {
        Optional<T> stated =
                section.read(key, Optional.empty(), text -> Optional.of(parse.apply(text)));
        if (stated.isPresent() && wins(name, section, key, copied.isPresent())) return stated;
        if (copied.isPresent()) origins.put(name, Origin.COPY);
        return copied;
    }

    Duration nodeTimeout(ScenarioSection world) {
        var chosen =
                choose(
                        WorldConfig.NODE_TIMEOUT,
                        world,
                        "node-timeout",
                        Quantities::parseDuration,
                        copy.nodeTimeout());
        origins.putIfAbsent(WorldConfig.NODE_TIMEOUT, Origin.STOCK);
        return chosen.orElse(WorldConfig.STOCK_NODE_TIMEOUT);
    }

    /// The down-after time follows a node timeout that the scenario states. Otherwise it is stock.
    Duration defaultDownAfter(Duration nodeTimeout) {
        Origin origin = origins.getOrDefault(WorldConfig.NODE_TIMEOUT, Origin.STOCK);
        boolean isStated = origin != Origin.STOCK && origin != Origin.COPY;
        origins.put(WorldConfig.DOWN_AFTER, isStated ? origin : Origin.STOCK);
        return isStated ? nodeTimeout : SentinelPlan.NONE.downAfter();
    }

    /// Returns the directives of a `redis-conf` section that do not yield to the copy.
    SortedMap<String, String> statedDirectives(
            ScenarioSection section, Optional<ServerVersion> version) {
        SortedMap<String, String> stated = DirectiveReader.readRedisConf(section, version);
        for (String key : section.keys()) {
            String written = key.toLowerCase(Locale.ROOT);
            String name = StockConfig.canonicalName(written);
            if (stated.containsKey(written) && !wins(name, section, key, copy.shows(name)))
                stated.remove(written);
        }
        return stated;
    }

    /// Returns the directives of all nodes: the copy's, as far as the version has them, and the
    /// stated ones.
    SortedMap<String, String> directives(
            Map<String, String> stated, Optional<ServerVersion> version) {
        var stock = new StockConfig(version.orElse(ServerVersion.DEFAULT));
        var copied = new TreeMap<>(copy.directives());
        copied.keySet()
                .removeIf(name -> !name.equals("rename-command") && stock.get(name).isEmpty());
        copied.keySet().forEach(name -> origins.putIfAbsent(name, Origin.COPY));
        SortedMap<String, String> directives = merge(copied, stated);
        version.ifPresent(chosen -> directives.put(NodeOverrides.VERSION_DIRECTIVE, chosen.id()));
        return directives;
    }

    /// Returns those of the directives that the copy's INFO must not replace.
    Set<String> settledAmong(Set<String> directives) {
        Set<String> settled = new TreeSet<>(directives);
        settled.removeIf(name -> fileOrigin.yieldsToCopy() && origins.get(name) == fileOrigin);
        return settled;
    }

    void markCopied(Set<String> directives) {
        directives.forEach(name -> origins.put(name, Origin.COPY));
    }

    /// Returns the weaker directives with the stated ones, which replace them under any of their
    /// names.
    static SortedMap<String, String> merge(Map<String, String> weaker, Map<String, String> stated) {
        SortedMap<String, String> merged = new TreeMap<>(weaker);
        stated.keySet().forEach(name -> merged.remove(StockConfig.canonicalName(name)));
        stated.forEach((name, value) ->
                merged.put(name, DirectiveParts.merge(name, weaker.getOrDefault(name, ""), value)));
        return merged;
    }

    /// Returns the directives that a copied node keeps although others are stated for all nodes.
    static SortedMap<String, String> remainder(
            Map<String, String> own, Map<String, String> stated) {
        SortedMap<String, String> kept = new TreeMap<>(own);
        stated.forEach((name, value) -> {
            String copied = kept.remove(StockConfig.canonicalName(name));
            String rest = copied == null ? "" : DirectiveParts.remainder(name, copied, value);
            if (!rest.isEmpty()) kept.put(name, rest);
        });
        return kept;
    }

    /// Returns the world with the origins of its settings, and with its differences from the copy.
    WorldPlan annotate(WorldPlan plan) {
        Map<String, String> settings = plan.settingsOf(plan.firstPort());
        plan.sentinelPlan()
                .settings()
                .keySet()
                .forEach(name -> origins.putIfAbsent(name, Origin.STOCK));
        origins.keySet().retainAll(settings.keySet());
        origins.values().removeIf(origin -> origin == Origin.USER);
        return plan.withConfig(new WorldConfig(plan.directives(), origins, findReplaced(plan)));
    }

    private SortedMap<String, String> findReplaced(WorldPlan plan) {
        SortedMap<String, String> replaced = new TreeMap<>(saved.replaced());
        StockConfig stock = plan.stock();
        for (int node = 0; node < Math.min(copy.shown().size(), plan.nodeCount()); node++) {
            Map<String, String> settings = plan.settingsOf(plan.firstPort() + node);
            if (plan.isCluster() && !stock.version().has(Difference.CLUSTER_DATABASES))
                settings.put("databases", "1");
            stock.findMissing(copy.shown().get(node), settings).forEach(replaced::putIfAbsent);
        }
        copy.group()
                .map(ClusterReader.SentinelGroup::priorities)
                .filter(priorities ->
                        !copy.listsNoMembers()
                                && !priorities.equals(plan.sentinelPlan().priorities()))
                .ifPresent(priorities -> replaced.put("replica-priority", priorities.toString()));
        return replaced;
    }

    /// Reports an error if the user has asked for another number of members than the copy has.
    void checkCount(String members, ScenarioSection section, String key, int count) {
        boolean isUsers =
                fileOrigin == Origin.USER || WorldSettings.isSetting(section.originOf(key));
        if (copy.group().isEmpty() || !isUsers || section.integer(key, count) == count) return;
        section.errors()
                .add(
                        section.originOf(key),
                        "the number of %s is that of your deployment, %s; remove '%s', or change the input of like"
                                .formatted(members, count, key));
    }

    private boolean wins(String name, ScenarioSection section, String key, boolean isCopied) {
        var source = section.originOf(key);
        if (WorldSettings.isSetting(source)) origins.put(name, Origin.USER);
        else if (isCopied && fileOrigin.yieldsToCopy()) return false;
        else origins.put(name, saved.origins().getOrDefault(name, fileOrigin));
        return true;
    }
}
