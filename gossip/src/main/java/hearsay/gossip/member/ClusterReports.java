package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.failure.FailureDetector;
import hearsay.gossip.member.GossipSettings.PreferredEndpoint;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Builds the replies of the read-only CLUSTER commands.
final class ClusterReports {

    private final MemberState state;
    private final PacketHandler reception;

    ClusterReports(MemberState state, PacketHandler reception) {
        this.state = state;
        this.reception = reception;
    }

    String nodes(boolean tls) {
        var text = new StringBuilder();
        for (Node node : state.view.nodes) {
            text.append(NodesConfConverter.toEntry(state.view, node).format(tls)).append('\n');
        }
        return text.toString();
    }

    List<String> replicas(String masterId, boolean tls) {
        var master = state.view.node(masterId);
        if (master == null) throw ClusterCommandException.unknownNode(masterId);
        if (master.isReplica())
            throw new ClusterCommandException("The specified node is not a master");
        var lines = new ArrayList<String>();
        for (Node replica : master.replicas()) {
            lines.add(NodesConfConverter.toEntry(state.view, replica).format(tls));
        }
        return lines;
    }

    int countFailureReports(String id) {
        var node = state.view.node(id);
        if (node == null) throw ClusterCommandException.unknownNode(id);
        return FailureDetector.reportCount(
                state.view.rules, node, state.now, state.settings.nodeTimeoutMillis());
    }

    String info() {
        int ok = 0;
        int pfail = 0;
        int fail = 0;
        for (Node node : state.view.nodes) {
            int slots = node.slots().size();
            switch (node.health()) {
                case OK -> ok += slots;
                case PFAIL -> pfail += slots;
                case FAIL -> fail += slots;
            }
        }
        var text = new StringBuilder();
        appendField(text, "cluster_state", state.view.ok ? "ok" : "fail");
        appendField(text, "cluster_slots_assigned", ok + pfail + fail);
        appendField(text, "cluster_slots_ok", ok);
        appendField(text, "cluster_slots_pfail", pfail);
        appendField(text, "cluster_slots_fail", fail);
        if (state.has(Difference.CLUSTER_INFO_COUNTS_FAILING_NODES)) appendFailingNodes(text);
        appendField(text, "cluster_known_nodes", state.view.nodes.size());
        appendField(text, "cluster_size", state.view.voterCount);
        appendField(text, "cluster_current_epoch", state.view.currentEpoch);
        appendField(text, "cluster_my_epoch", state.self().shardMaster().configEpoch());
        appendStatistics(text);
        return text.toString();
    }

    private void appendFailingNodes(StringBuilder text) {
        appendField(text, "cluster_nodes_pfail", count(Node::isSuspected));
        appendField(text, "cluster_nodes_fail", count(Node::isFailed));
        appendField(text, "cluster_voting_nodes_pfail", count(n -> n.isVoter() && n.isSuspected()));
        appendField(text, "cluster_voting_nodes_fail", count(n -> n.isVoter() && n.isFailed()));
    }

    private int count(Predicate<Node> condition) {
        int count = 0;
        for (Node node : state.view.nodes) if (condition.test(node)) count++;
        return count;
    }

    private void appendStatistics(StringBuilder text) {
        long sent = 0;
        for (BusMessage.Type type : BusMessage.Type.values()) {
            long count = state.out.sentCount(type) + fastPathCount(type, BusMessage.Type.PING);
            sent += count;
            if (count > 0)
                appendField(text, "cluster_stats_messages_" + type.word() + "_sent", count);
        }
        appendField(text, "cluster_stats_messages_sent", sent);
        long received = 0;
        for (BusMessage.Type type : BusMessage.Type.values()) {
            long count = reception.receivedCount(type) + fastPathCount(type, BusMessage.Type.PONG);
            received += count;
            if (count > 0)
                appendField(text, "cluster_stats_messages_" + type.word() + "_received", count);
        }
        appendField(text, "cluster_stats_messages_received", received);
    }

    /// Returns the number of messages of a type that were exchanged without packets.
    ///
    /// @param initiatedType the type that is counted once per exchange initiated by this node
    private long fastPathCount(BusMessage.Type type, BusMessage.Type initiatedType) {
        var fastPath = state.fastPath;
        if (type == initiatedType) return fastPath.pingsSent();
        return type == BusMessage.Type.PING || type == BusMessage.Type.PONG
                ? fastPath.pingsAnswered()
                : 0;
    }

    private static void appendField(StringBuilder text, String name, Object value) {
        text.append(name).append(':').append(value).append("\r\n");
    }

    List<SlotsRow> slots() {
        var rows = new ArrayList<SlotsRow>();
        for (int first = 0; first < Slot.COUNT; ) {
            var owner = state.view.slots.owner(first);
            int end = owner == null ? first + 1 : owner.slots().nextAbsent(first);
            if (owner != null) rows.add(toSlotsRow(new SlotRange(first, end - 1), owner));
            first = end;
        }
        return rows;
    }

    private SlotsRow toSlotsRow(SlotRange range, Node master) {
        var servers = new ArrayList<SlotsRow.Server>();
        servers.add(toSlotsServer(master));
        for (Node replica : master.replicas()) {
            if (!replica.isFailed() && offset(replica) != 0) servers.add(toSlotsServer(replica));
        }
        return new SlotsRow(range, servers);
    }

    private SlotsRow.Server toSlotsServer(Node node) {
        var address = node.address();
        var preferred = state.settings.preferredEndpoint();
        var metadata = new LinkedHashMap<String, String>();
        if (preferred != PreferredEndpoint.IP) metadata.put("ip", address.ip());
        if (preferred != PreferredEndpoint.HOSTNAME && !address.hostname().isEmpty()) {
            metadata.put("hostname", address.hostname());
        }
        if (!node.zone().isEmpty()) metadata.put("availability-zone", node.zone());
        var endpoint = preferred == PreferredEndpoint.UNKNOWN_ENDPOINT ? null : endpoint(node);
        return new SlotsRow.Server(
                endpoint, address.port(), address.tlsPort(), node.id(), metadata);
    }

    /// Returns the endpoint of a node as it is announced to clients.
    String endpoint(Node node) {
        var hostname = node.address().hostname();
        return switch (state.settings.preferredEndpoint()) {
            case IP -> node.address().ip();
            case HOSTNAME -> hostname.isEmpty() ? "?" : hostname;
            case UNKNOWN_ENDPOINT -> "";
        };
    }

    List<Shard> shards() {
        Map<NodeId, List<Node>> byShard = new LinkedHashMap<>();
        for (Node node : state.view.nodes) {
            if (node.isInHandshake()) continue;
            byShard.computeIfAbsent(node.shardId(), _ -> new ArrayList<>()).add(node);
        }
        var shards = new ArrayList<Shard>();
        for (List<Node> nodes : byShard.values()) {
            var servers = nodes.stream().map(this::toShardServer).toList();
            shards.add(new Shard(nodes.getFirst().shardId(), slots(nodes), servers));
        }
        return shards;
    }

    /// Returns a shard's slots according to one of its working nodes, because a failed node may
    /// still be listed as the master. Older versions ask the node that joined the shard first,
    /// which after a failover is the former master.
    private List<SlotRange> slots(List<Node> shard) {
        boolean hasReplacedMaster =
                shard.stream()
                        .anyMatch(node ->
                                node.isFailed() && node.isMaster() && node.slots().isEmpty());
        if (!state.has(Difference.SHARDS_SKIPS_FAILED_MASTER)) {
            return hasReplacedMaster ? List.of() : shard.getFirst().shardMaster().slots().ranges();
        }
        boolean findsOwner = state.has(Difference.SHARDS_FINDS_SLOT_OWNER);
        for (Node node : shard)
            if ((findsOwner || node.isReplica()) && !node.slots().isEmpty())
                return node.slots().ranges();
        for (Node node : shard) if (!node.isFailed()) return node.shardMaster().slots().ranges();
        return List.of();
    }

    private Shard.Server toShardServer(Node node) {
        var address = node.address();
        long offset = offset(node);
        String health = "online";
        if (node.isReplica() && offset == 0) health = "loading";
        if (node.isFailed()) health = "fail";
        return new Shard.Server(
                node.id(),
                address.port(),
                address.tlsPort(),
                address.ip(),
                endpoint(node),
                address.hostname(),
                node.isReplica() ? "replica" : "master",
                offset,
                health,
                node.zone());
    }

    private long offset(Node node) {
        return node.isMyself() ? state.replication.offset() : node.offset();
    }

    List<LinkRow> links() {
        var rows = new ArrayList<LinkRow>();
        for (Node node : state.view.nodes) {
            addLink(rows, node.link(), "to", node);
            addLink(rows, node.inboundLink(), "from", node);
        }
        return rows;
    }

    private void addLink(List<LinkRow> rows, long id, String direction, Node node) {
        var link = state.links.get(id);
        if (link != null) rows.add(new LinkRow(id, direction, node.id(), link.createdAt()));
    }

    @Nullable NodeId master() {
        var master = state.self().master();
        return master == null ? null : master.id();
    }
}
