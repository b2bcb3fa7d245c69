package hearsay.simulations.serve;

import hearsay.gossip.model.Slot;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.serve.http.Fields;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import hearsay.simulations.testkit.hosting.NodeGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A condition that a request waits for.
///
/// @param description completes "waiting until"
/// @param await blocks until the condition holds, or the thread is interrupted
record Condition(String description, Runnable await) {

    /// The test kit's own waits give up after 30 s.
    static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);

    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

    static final List<String> NAMES =
            List.of("healthy", "replicated", "failover", "down", "blocked", "applied");

    /// @throws ApiException if a field is invalid
    static Condition parse(Fields fields, ServedGroup group) {
        return switch (fields.choice("until", NAMES)) {
            case "healthy" ->
                    new Condition(
                            "all running nodes agree, and every replica is in sync",
                            () -> group.nodes().awaitHealthy(NodeGroup.TIMEOUT));
            case "replicated" -> replicated(fields, group);
            case "failover" -> failover(fields, group.nodes());
            case "down" -> down(fields, group);
            case "blocked" -> blocked(fields, group);
            default -> applied(fields, group);
        };
    }

    private static Condition replicated(Fields fields, ServedGroup group) {
        NodeGroup nodes = group.nodes();
        Optional<String> target = fields.text("target");
        List<Integer> masters =
                group.select(target.orElse("all masters")).stream()
                        .filter(port -> target.isPresent() || nodes.isUp(port))
                        .toList();
        for (int port : masters)
            if (nodes.isUp(port) && !nodes.isMaster(port))
                throw ApiException.invalid("target", "expected masters, but " + port + " is none");
        if (masters.isEmpty()) throw ApiException.conflict("No master is running.");
        return new Condition(
                "the replicas of " + masters + " have all writes",
                () -> masters.forEach(port -> nodes.awaitReplicated(port, NodeGroup.TIMEOUT)));
    }

    private static Condition failover(Fields fields, NodeGroup nodes) {
        if (nodes.ports().length == 1)
            throw ApiException.invalid("until", "a failover needs a group with replicas");
        Optional<String> key = fields.text("key");
        int defaultSlot = key.map(HashSlot::of).orElse(0);
        int slot = fields.integer("slot", defaultSlot, 0, Slot.COUNT - 1);
        if (key.isPresent() && slot != defaultSlot)
            throw ApiException.invalid("slot", "expected either a slot or a key");
        if (nodes instanceof ClusterGroup cluster)
            return new Condition(
                    "another master serves slot " + slot,
                    () -> cluster.awaitFailover(slot, NodeGroup.TIMEOUT));
        return new Condition(
                "there is another master", () -> nodes.awaitFailover(0, NodeGroup.TIMEOUT));
    }

    private static Condition down(Fields fields, ServedGroup group) {
        if (!(group.nodes() instanceof ClusterGroup cluster))
            throw ApiException.invalid(
                    "until", "'down' is a state of clusters; expected a cluster");
        List<Integer> ports = group.select(fields.requiredText("target", "the nodes to ask"));
        return new Condition(
                ports + " report cluster_state:fail",
                () -> ports.forEach(port -> cluster.awaitDown(port, NodeGroup.TIMEOUT)));
    }

    private static Condition blocked(Fields fields, ServedGroup group) {
        int port = group.selectOne(fields.text("target"));
        int clients = fields.integer("clients", 1, 1, Integer.MAX_VALUE);
        return new Condition(
                clients + " clients are blocked at " + port,
                () -> group.nodes().awaitBlocked(port, clients, NodeGroup.TIMEOUT));
    }

    private static Condition applied(Fields fields, ServedGroup group) {
        String id = fields.requiredText("fault", "the ID of a fault");
        InjectedFault fault =
                group.nemesis()
                        .find(id)
                        .filter(found -> found.appliedCount().isPresent())
                        .orElseThrow(() ->
                                Fields.mismatch("fault", "the ID of a fault other than heal", id));
        int times = fields.integer("times", 1, 1, Integer.MAX_VALUE);
        String description = "'%s' is applied %s times".formatted(fault.fault().text(), times);
        return new Condition(
                description,
                () ->
                        group.control()
                                .await(
                                        () -> fault.appliedCount().orElseThrow() >= times,
                                        MAX_TIMEOUT,
                                        description));
    }
}
