package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.run.scenario.ScenarioTargets;
import hearsay.simulations.simulator.world.Location;
import hearsay.simulations.simulator.world.ObservedNode;
import hearsay.simulations.simulator.world.Original;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Parses the keys `like` and `places` of a scenario's world, which copy the topology of a real
/// cluster.
///
/// ```
/// like = "nodes.txt"          input as for `hearsay review`; relative to the scenario, or absolute
/// like = [redis.conf, sentinel.conf]
/// places = "places.txt"       the machine and zone of each address
/// ```
final class ClusterModelReader {

    /// Keys that the real cluster determines and that must not be combined with `like`.
    private static final List<String> CONFLICTING_KEYS =
            List.of("masters", "replicas", "machines", "sentinels");

    private ClusterModelReader() {}

    /// @param scenario the scenario file, against which other paths are resolved
    /// @return a model without nodes if `like` is absent, or names only an INFO
    static ClusterReader.Model read(
            ScenarioSection world, String scenario, ClusterReader clusterReader, int firstPort) {
        var locationsFile =
                world.read(
                        "places",
                        Optional.<Path>empty(),
                        name -> Optional.of(resolve(world, "places", scenario, name)));
        if (!world.has("like")) {
            if (locationsFile.isPresent())
                world.errors()
                        .add(
                                world.originOf("places"),
                                "places needs a cluster; expected also like = FILE");
            return ClusterReader.Model.NONE;
        }

        var model =
                world.readAll(
                        "like",
                        ClusterReader.Model.NONE,
                        names ->
                                validate(
                                        clusterReader.read(
                                                names.stream()
                                                        .map(name ->
                                                                resolve(
                                                                        world, "like", scenario,
                                                                        name))
                                                        .toList(),
                                                locationsFile,
                                                firstPort,
                                                ScenarioTargets.of(world.peekAtRoot(), scenario))));
        if (model.group().isPresent() || model.listsNoMembers()) return model;
        // Fail now: without nodes, every fault that names a node or a zone would be reported too.
        if (model.nodes().isEmpty()) world.errors().throwIfAny();
        for (String key : world.presentKeys(CONFLICTING_KEYS))
            world.errors()
                    .add(
                            world.originOf(key),
                            "'%s' is taken from the real cluster; remove it, and use nodes { … } for what differs"
                                    .formatted(key));

        return model;
    }

    /// A path on the command line is relative to the working directory.
    private static Path resolve(ScenarioSection world, String key, String scenario, String name) {
        return WorldSettings.isSetting(world.originOf(key))
                ? Path.of(name)
                : Path.of(scenario).resolveSibling(name);
    }

    private static ClusterReader.Model validate(ClusterReader.Model model) {
        if (model.listsNoMembers()) return model;
        List<ObservedNode> nodes = model.nodes();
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
            WorldReader.parseZones(String.join(" ", zones(model)));
        }
        return model;
    }

    /// Returns the distinct zones of the nodes and Sentinels, in their order.
    static List<String> zones(ClusterReader.Model model) {
        return Stream.concat(
                        model.nodes().stream().map(node -> node.overrides().zone()),
                        model.group().stream()
                                .flatMap(group -> group.places().stream())
                                .map(Location::zone))
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .toList();
    }

    /// Adds the notes of a saved scenario, and those on what the input leaves open.
    static Original originalOf(
            ClusterReader.Model model, ScenarioSection world, List<Doubt> otherNotes) {
        List<Doubt> notes =
                new ArrayList<>(world.lines("notes").stream().map(NoteSyntax::parse).toList());
        notes.addAll(model.original().notes());
        if (world.has("like") && !Original.ofNotes(notes).isCopy())
            notes.add(Kind.COPIED_INPUT.of("The world is a copy of your deployment."));
        notes.addAll(otherNotes);
        return model.original().withNotes(notes);
    }
}
