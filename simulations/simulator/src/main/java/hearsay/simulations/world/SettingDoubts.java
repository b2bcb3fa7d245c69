package hearsay.simulations.world;

import hearsay.gossip.version.Release;
import hearsay.node.config.StockConfig;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.testbed.OwnDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Names the settings in which a world differs from the deployment that it copies, and those in
/// which it differs from stock Redis although the user did not ask for that.
public final class SettingDoubts {
    private SettingDoubts() {}

    /// @param ofRuntime the defaults that apply where the world sets nothing
    public static List<Doubt> of(WorldPlan plan, OwnDefaults ofRuntime) {
        List<Doubt> doubts = new ArrayList<>();
        plan.config()
                .replaced()
                .forEach((name, value) ->
                        doubts.add(
                                Kind.UNLIKE_COPY.about(
                                        Release.find(value).isPresent()
                                                ? "a stand-in runs for your " + value
                                                : labelOf(name),
                                        "The copy does not have your %s %s."
                                                .formatted(labelOf(name), quoteIfEmpty(value)))));
        findReplacedByBuiltIn(plan).ifPresent(doubts::add);
        OwnDefaults remaining = ofRuntime.without(plan.settingsOf(plan.firstPort()).keySet());
        var ours = new TreeMap<>(remaining.values());
        ours.putAll(defaultsOf(plan).values());
        ours.forEach((name, value) -> {
            String stock = OwnDefaults.stockValueOf(name, plan.stock()).orElse("");
            String setting = name + " " + value.replace('\n', ' ');
            doubts.add(
                    Kind.UNLIKE_STOCK.about(
                            setting,
                            "Hearsay chose %s, where stock Redis has %s."
                                    .formatted(setting, quoteIfEmpty(stock))));
        });
        return doubts;
    }

    /// Returns the settings that are in effect on some node, and that neither the user nor the copy
    /// has chosen.
    public static OwnDefaults defaultsOf(WorldPlan plan) {
        SortedMap<String, String> ours = new TreeMap<>();
        int lastPort = plan.observedNodes().isEmpty() ? plan.firstPort() : plan.lastPort();
        for (int port = plan.firstPort(); port <= lastPort; port++) {
            SortedMap<String, String> shared = plan.settingsOf(port);
            plan.overridesOf(port)
                    .directives()
                    .keySet()
                    .forEach(own -> shared.remove(StockConfig.canonicalName(own)));
            ours.putAll(shared);
        }
        ours.remove(NodeOverrides.VERSION_DIRECTIVE);
        ours.keySet()
                .removeIf(name ->
                        !plan.originOf(name).isOurs()
                                || (name.startsWith("cluster-") && !plan.isCluster()));
        ours.entrySet()
                .removeIf(entry ->
                        !OwnDefaults.differsFromStock(
                                entry.getKey(), entry.getValue(), plan.stock()));
        ours.replaceAll((_, value) -> quoteIfEmpty(value));
        return new OwnDefaults(ours);
    }

    private static Optional<Doubt> findReplacedByBuiltIn(WorldPlan plan) {
        String names =
                plan.config().replaced().keySet().stream()
                        .filter(name -> plan.originOf(name) == Origin.BUILT_IN)
                        .map(SettingDoubts::labelOf)
                        .collect(Collectors.joining(", "));
        if (names.isEmpty()) return Optional.empty();
        return Optional.of(
                Kind.REPLACED_SETTING.about(
                        names,
                        "The scenario replaces your %s. To test your own, give it with --set."
                                .formatted(names)));
    }

    private static String labelOf(String name) {
        return name.equals(NodeOverrides.VERSION_DIRECTIVE) ? "version" : name;
    }

    private static String quoteIfEmpty(String value) {
        return value.isEmpty() ? "\"\"" : value;
    }
}
