package hearsay.simulations.simulator.run.syntax;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.syntax.VersionParser;
import hearsay.simulations.simulator.world.NodeOverrides;
import hearsay.simulations.simulator.world.ObservedNode;
import hearsay.simulations.simulator.world.Original;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGeneratorFactory;

/// Parses the `nodes` section of a scenario's world: per-node settings and additional nodes.
///
/// ```
/// nodes {
///   7000 { slots = 0-9999 }                  the other masters share the rest
///   7003 { machine = db1, zone = b, redis-conf { repl-backlog-size = 1mb } }
///   7004 { version = valkey-8.0.1 }          or server = valkey-server
///   7006 { replica-of = 7000 }               an extra replica; may also follow a replica
///   7007 {}                                  an extra master, without slots
/// }
/// ```
final class NodesReader {

    /// A partially parsed node.
    private static final class NodeBuilder {
        Optional<SlotSet> slots = Optional.empty();
        Optional<Integer> master = Optional.empty();
        boolean sharesRemainingSlots;
        NodeOverrides overrides = NodeOverrides.NONE;
    }

    private final int firstPort;
    private Original original = Original.NONE;
    private final Map<Integer, NodeBuilder> builders = new TreeMap<>();

    /// @param defaults the cluster as it would be without this section
    private NodesReader(ClusterPlan defaults) {
        firstPort = defaults.firstPort();
        for (var planned : defaults.nodes()) {
            var builder = new NodeBuilder();
            builder.master = planned.masterPort();
            builder.sharesRemainingSlots = planned.masterPort().isEmpty();
            builders.put(planned.port(), builder);
        }
    }

    /// @param copy a real deployment; slots that no node serves go to its first master
    /// @param stated the directives that the scenario sets for all nodes
    private NodesReader(ClusterReader.Model copy, Map<String, String> stated, int firstPort) {
        List<ObservedNode> model = copy.nodes();
        original = copy.original();
        ObservedNode firstMaster =
                model.stream().filter(ObservedNode::isMaster).findFirst().orElse(model.getFirst());
        this.firstPort = firstPort;
        Map<NodeId, Integer> ports = new HashMap<>();
        SlotSet unassignedSlots = SlotSet.ALL;
        for (ObservedNode node : model) {
            ports.put(node.id(), firstPort + ports.size());
            unassignedSlots = unassignedSlots.minus(node.slots());
        }
        for (ObservedNode node : model) {
            var builder = new NodeBuilder();
            builder.overrides =
                    new NodeOverrides(
                            node.overrides().machine(),
                            node.overrides().zone(),
                            SettingResolver.remainder(node.overrides().directives(), stated));
            builder.master = Optional.ofNullable(node.master()).map(ports::get);
            builder.slots =
                    Optional.of(
                            node.equals(firstMaster)
                                    ? node.slots().union(unassignedSlots)
                                    : node.slots());
            builders.put(firstPort + builders.size(), builder);
        }
    }

    /// Returns the nodes of a real cluster, with the section's overrides applied.
    ///
    /// @return the nodes in port order
    static List<ObservedNode> readFromModel(
            ClusterReader.Model model,
            Map<String, String> stated,
            ScenarioSection world,
            ScenarioSection nodes,
            int firstPort,
            Optional<ServerVersion> version,
            Map<String, String> shared) {
        return read(world, nodes, version, shared, () -> new NodesReader(model, stated, firstPort));
    }

    /// @return the nodes in port order; empty if the section is empty
    static List<ObservedNode> read(
            ScenarioSection nodes,
            int masters,
            int replicas,
            int firstPort,
            Optional<ServerVersion> version,
            Map<String, String> shared) {
        if (nodes.keys().isEmpty()) return List.of();
        return read(
                nodes,
                nodes,
                version,
                shared,
                () -> new NodesReader(new ClusterPlan(masters, replicas, firstPort, true)));
    }

    /// Reports entries that change the topology, which `masters` and `replicas` fix under
    /// Sentinels.
    static void checkUnderSentinels(ScenarioSection nodes, int firstPort, long nodeCount) {
        for (String key : nodes.keys()) {
            boolean addsNode = key.equals(Long.toString(firstPort + nodeCount));
            if (addsNode
                    || !nodes.section(key).presentKeys(List.of("slots", "replica-of")).isEmpty())
                nodes.errors()
                        .add(
                                nodes.originOf(key),
                                "%s changes the topology, but with sentinels a node can have only machine, zone, memory, capacity, version, server and redis-conf; set masters and replicas instead"
                                        .formatted(key));
        }
    }

    /// @param parent the section to blame for errors that concern no single node
    private static List<ObservedNode> read(
            ScenarioSection parent,
            ScenarioSection nodes,
            Optional<ServerVersion> version,
            Map<String, String> shared,
            Supplier<NodesReader> defaults) {
        return parent.build(
                        () -> {
                            var reader = defaults.get();
                            for (String key : nodes.keys())
                                reader.node(nodes, key, version, shared);
                            return reader.buildNodes();
                        })
                .orElse(List.of());
    }

    private void node(
            ScenarioSection nodes,
            String key,
            Optional<ServerVersion> version,
            Map<String, String> shared) {
        int next = firstPort + builders.size();
        String number = original.resolve(key);
        int port = number.matches("[0-9]{1,5}") ? Integer.parseInt(number) : 0;
        if (port < firstPort || port > next) {
            nodes.errors()
                    .add(
                            nodes.originOf(key),
                            "'%s' is not a node; expected a port from %s to %s, where the last adds a node"
                                    .formatted(key, firstPort, next));
            return;
        }
        var builder = builders.computeIfAbsent(port, _ -> new NodeBuilder());
        ScenarioSection node = nodes.section(key);
        if (node.has("slots")) {
            builder.slots = Optional.of(node.read("slots", SlotSet.EMPTY, NodesReader::parseSlots));
            builder.master = Optional.empty();
        }
        if (node.has("replica-of")) {
            builder.master = Optional.of(readMaster(node));
            builder.sharesRemainingSlots = false;
        }
        Optional<ServerVersion> ownVersion =
                node.read("version", Optional.empty(), VersionParser::parse);
        Optional<String> server = node.read("server", Optional.empty(), Optional::of);
        var own =
                DirectiveReader.readRedisConf(
                        node.section("redis-conf"), ownVersion.or(() -> version));
        ownVersion.ifPresent(each -> own.put(NodeOverrides.VERSION_DIRECTIVE, each.id()));
        if (server.isPresent() && own.containsKey(NodeOverrides.VERSION_DIRECTIVE))
            node.errors()
                    .add(
                            node.originOf("server"),
                            "version cannot be combined with server; remove one of them");
        // A node's lines follow those of all nodes, so it needs only their parts that it leaves
        // open.
        var weaker = new TreeMap<>(builder.overrides.directives());
        String sharedLimit = shared.get(DirectiveParts.BUFFER_LIMIT);
        if (sharedLimit != null
                && DirectiveParts.isPartial(own.getOrDefault(DirectiveParts.BUFFER_LIMIT, "")))
            weaker.putIfAbsent(DirectiveParts.BUFFER_LIMIT, sharedLimit);
        builder.overrides =
                new NodeOverrides(
                        node.text("machine", builder.overrides.machine()),
                        node.text("zone", builder.overrides.zone()),
                        SettingResolver.merge(weaker, own),
                        server,
                        DataReader.readLimit(node),
                        CapacitySyntax.read(node));
        node.close();
    }

    private int readMaster(ScenarioSection node) {
        String number = node.read("replica-of", "", original::resolve);
        return number.matches("[0-9]{1,5}")
                ? Integer.parseInt(number)
                : node.integer("replica-of", firstPort);
    }

    private List<ObservedNode> buildNodes() {
        distributeSlots();
        List<ObservedNode> nodes = new ArrayList<>();
        builders.forEach((port, builder) -> {
            var master = builder.master;
            if (master.isPresent()
                    && (!builders.containsKey(master.get()) || master.get().equals(port)))
                throw new IllegalArgumentException(
                        "%s cannot be a replica of %s; expected another node from %s to %s"
                                .formatted(
                                        port,
                                        master.get(),
                                        firstPort,
                                        firstPort + builders.size() - 1));
            nodes.add(
                    new ObservedNode(
                            idOf(port),
                            master.map(this::idOf).orElse(null),
                            master.isPresent()
                                    ? SlotSet.EMPTY
                                    : builder.slots.orElse(SlotSet.EMPTY),
                            master.orElse(port) - firstPort + 1L,
                            true,
                            builder.overrides));
        });
        return nodes;
    }

    /// Divides the remaining slots among the masters that have no explicit slots.
    private void distributeSlots() {
        SlotSet unassigned = SlotSet.ALL;
        for (var entry : builders.entrySet()) {
            SlotSet overrides = entry.getValue().slots.orElse(SlotSet.EMPTY);
            SlotSet overlap = overrides.minus(unassigned);
            if (!overlap.isEmpty())
                throw new IllegalArgumentException(
                        "slot %s of %s is also assigned to another node"
                                .formatted(overlap.next(0), entry.getKey()));
            unassigned = unassigned.minus(overrides);
        }
        List<NodeBuilder> sharingMasters =
                builders.values().stream()
                        .filter(builder -> builder.sharesRemainingSlots && builder.slots.isEmpty())
                        .toList();
        if (sharingMasters.isEmpty() && !unassigned.isEmpty())
            throw new IllegalArgumentException("no node serves slot " + unassigned.next(0));
        int slot = unassigned.next(0);
        for (int i = 0; i < sharingMasters.size(); i++) {
            var slotShare = new SlotSet.Builder();
            int size =
                    unassigned.size() * (i + 1) / sharingMasters.size()
                            - unassigned.size() * i / sharingMasters.size();
            for (int taken = 0; taken < size; taken++) {
                slotShare.add(slot);
                slot = unassigned.next(slot + 1);
            }
            sharingMasters.get(i).slots = Optional.of(slotShare.build());
        }
    }

    /// Returns a node ID that depends only on the node's position, not on the world's first port.
    private NodeId idOf(int port) {
        return NodeId.random(
                RandomGeneratorFactory.of("L64X128MixRandom").create(port - firstPort + 1L));
    }

    /// Parses slot ranges such as `0-99,200`, as in CLUSTER NODES, or `none` for a master without
    /// slots.
    private static SlotSet parseSlots(String text) {
        SlotSet slots = SlotSet.EMPTY;
        for (String range : text.strip().split("[,\\s]+")) {
            if (range.isEmpty() || range.equals("none")) continue;
            var parsed = Fault.Reshard.parse(range);
            slots = slots.withRange(parsed.first(), parsed.last());
        }
        return slots;
    }

    /// Formats slots in the syntax that [#parseSlots] parses.
    static String formatSlots(SlotSet slots) {
        if (slots.isEmpty()) return "none";
        List<String> ranges = new ArrayList<>();
        for (SlotRange range : slots.ranges()) ranges.add(range.first() + "-" + range.last());
        return String.join(",", ranges);
    }
}
