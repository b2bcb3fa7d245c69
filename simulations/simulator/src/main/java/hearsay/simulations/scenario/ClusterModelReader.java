package hearsay.simulations.scenario;

import hearsay.simulations.syntax.ScenarioSection;
import hearsay.simulations.world.ObservedNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses the keys `like` and `places` of a scenario's world, which copy the topology of a real
/// cluster.
///
/// ```
/// like = "nodes.txt"          input as for `hearsay review`; relative to the scenario, or absolute
/// places = "places.txt"       the machine and zone of each address
/// ```
final class ClusterModelReader {

    /// Keys that the real cluster determines and that must not be combined with `like`.
    private static final List<String> CONFLICTING_KEYS =
            List.of("masters", "replicas", "machines", "sentinels");

    private static final ClusterReader.Model NO_MODEL =
            new ClusterReader.Model(List.of(), Optional.empty());

    private ClusterModelReader() {}

    /// @param scenario the scenario file, against which other paths are resolved
    /// @return the nodes, masters first, as `hearsay up --like` launches them; no nodes if `like`
    ///   is absent
    static ClusterReader.Model read(
            ScenarioSection world, String scenario, ClusterReader clusterReader) {
        var locationsFile =
                world.read(
                        "places",
                        Optional.<Path>empty(),
                        name -> Optional.of(resolveSibling(scenario, name)));
        if (!world.has("like")) {
            if (locationsFile.isPresent())
                world.errors()
                        .add(
                                world.originOf("places"),
                                "places needs a cluster; expected also like = FILE");
            return NO_MODEL;
        }

        var model =
                world.read(
                        "like",
                        NO_MODEL,
                        name -> {
                            var loaded =
                                    clusterReader.read(
                                            resolveSibling(scenario, name), locationsFile);
                            if (loaded.group().isPresent()) return loaded;
                            return new ClusterReader.Model(
                                    mastersFirst(loaded.nodes()), loaded.version());
                        });
        if (model.group().isPresent()) return model;
        for (String key : world.presentKeys(CONFLICTING_KEYS))
            world.errors()
                    .add(
                            world.originOf(key),
                            "'%s' is taken from the real cluster; remove it, and use nodes { … } for what differs"
                                    .formatted(key));
        // Fail now: without nodes, every fault that names a node or a zone would be reported too.
        if (model.nodes().isEmpty()) world.errors().throwIfAny();
        return model;
    }

    private static Path resolveSibling(String scenario, String name) {
        return Path.of(scenario).resolveSibling(name);
    }

    private static List<ObservedNode> mastersFirst(List<ObservedNode> nodes) {
        if (nodes.isEmpty())
            throw new IllegalArgumentException("that cluster has no nodes; expected at least one");
        long zonedCount = nodes.stream().filter(node -> !node.overrides().zone().isEmpty()).count();
        if (zonedCount > 0) {
            for (ObservedNode node : nodes)
                if (node.overrides().zone().isEmpty())
                    throw new IllegalArgumentException(
                            "only %s of %s nodes have a zone; expected one for machine %s too"
                                    .formatted(
                                            zonedCount, nodes.size(), node.overrides().machine()));
            // Check that the zone names are valid in a scenario.
            WorldReader.parseZones(String.join(" ", zones(nodes)));
        }
        List<ObservedNode> ordered = new ArrayList<>(nodes);
        ordered.removeIf(node -> !node.isMaster());
        for (ObservedNode node : nodes) if (!node.isMaster()) ordered.add(node);
        return ordered;
    }

    /// Returns the distinct zones of the nodes, in node order.
    static List<String> zones(List<ObservedNode> nodes) {
        return nodes.stream()
                .map(node -> node.overrides().zone())
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .toList();
    }
}
