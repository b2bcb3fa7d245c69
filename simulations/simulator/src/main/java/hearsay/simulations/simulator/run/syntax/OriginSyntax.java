package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.ConfigUtil;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.world.Origin;
import hearsay.simulations.simulator.world.WorldConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The section `world.origins`, in which a saved scenario keeps the sources of its settings, so
/// that a replay gives the same answer. It changes no value.
///
/// ```
/// origins { stock = [cluster-node-timeout], copy = [save], replaced { appendonly = yes } }
/// ```
final class OriginSyntax {
    private static final String REPLACED = "replaced";

    private OriginSyntax() {}

    static String format(WorldConfig config) {
        Map<Origin, List<String>> names = new TreeMap<>();
        config.origins()
                .forEach((name, origin) ->
                        names.computeIfAbsent(origin, _ -> new ArrayList<>())
                                .add(ConfigUtil.quoteString(name)));
        List<String> fields = new ArrayList<>();
        names.forEach((origin, list) -> fields.add(ScenarioSection.keyword(origin) + " = " + list));
        config.replaced()
                .forEach((name, value) ->
                        fields.add(
                                ConfigUtil.joinPath(REPLACED, name)
                                        + " = "
                                        + ConfigUtil.quoteString(value)));
        return fields.isEmpty() ? "" : "world.origins { " + String.join(", ", fields) + " }\n";
    }

    /// Returns a configuration without directives.
    static WorldConfig read(ScenarioSection world) {
        ScenarioSection section = world.section("origins");
        SortedMap<String, Origin> origins = new TreeMap<>();
        for (Origin origin : Origin.values())
            for (String name : section.lines(ScenarioSection.keyword(origin)))
                origins.put(name, origin);
        SortedMap<String, String> replaced = new TreeMap<>();
        for (var entry : section.section(REPLACED).entries())
            replaced.put(entry.key(), entry.text());
        section.close();
        return new WorldConfig(new TreeMap<>(), origins, replaced);
    }
}
