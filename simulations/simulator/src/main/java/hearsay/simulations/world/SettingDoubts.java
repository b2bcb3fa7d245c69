package hearsay.simulations.world;

import hearsay.gossip.version.Release;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Names the settings in which a world differs from the deployment that it copies.
public final class SettingDoubts {
    private SettingDoubts() {}

    public static List<Doubt> of(WorldPlan plan) {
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
        return doubts;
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
