package hearsay.simulations.simulator.world;

import hearsay.gossip.version.Release;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.List;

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
        return doubts;
    }

    private static String labelOf(String name) {
        return name.equals(NodeOverrides.VERSION_DIRECTIVE) ? "version" : name;
    }

    private static String quoteIfEmpty(String value) {
        return value.isEmpty() ? "\"\"" : value;
    }
}
