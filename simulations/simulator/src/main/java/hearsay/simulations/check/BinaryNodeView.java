package hearsay.simulations.check;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.simulations.binary.BinaryServer;
import hearsay.simulations.binary.ReportedStatus;
import hearsay.simulations.status.ClusterStatus;
import hearsay.simulations.status.Durability;
import hearsay.simulations.status.InspectedNode;
import hearsay.simulations.status.ShardList.Shard;
import hearsay.simulations.world.Host;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A read-only view of a real server, as far as it can be seen from outside. Most of it is the
/// status that the server reported last, which is up to 100 ms old.
record BinaryNodeView(Host host, Durability durability) implements InspectedNode {

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    @Override
    public String name() {
        return host.name();
    }

    @Override
    public String ip() {
        return host.ip();
    }

    @Override
    public boolean isRunning() {
        return !host.isPaused() && host.status() != null;
    }

    @Override
    public boolean isSaving() {
        return server().isWaitingForDisk();
    }

    @Override
    public int startCount() {
        return host.startCount();
    }

    @Override
    public long longestSyncNanos() {
        return host.disk().longestSyncNanos();
    }

    @Override
    public long clockErrorNanos() {
        return host.clock().skewNanos();
    }

    @Override
    public boolean hasPriorityZero() {
        return host.status() != null && status().hasPriorityZero();
    }

    @Override
    public boolean has(Difference difference) {
        return Difference.of(server().release()).contains(difference);
    }

    @Override
    public boolean hasLostAddressOf(NodeId peer) {
        return server().elections().hasSeenOtherIdAtAddressOf(peer);
    }

    private BinaryServer server() {
        return Objects.requireNonNull(host.binary());
    }

    private ReportedStatus status() {
        return Objects.requireNonNull(server().status());
    }

    private ClusterStatus cluster() {
        return Objects.requireNonNull(status().cluster());
    }

    @Override
    public List<NodesConf.Entry> knownNodes() {
        return cluster().conf().nodes();
    }

    @Override
    public Map<NodeId, Shard> knownShards() {
        return status().shards();
    }

    @Override
    public NodeId id() {
        return cluster().id();
    }

    @Override
    public boolean isMaster() {
        return cluster().isMaster();
    }

    @Override
    public @Nullable NodeId master() {
        return cluster().master();
    }

    /// CLUSTER NODES does not show shard IDs, so the master's ID stands in for them.
    @Override
    public @Nullable NodeId shardId() {
        var status = host.status();
        var cluster = status == null ? null : status.cluster();
        if (cluster == null) return null;
        return cluster.master() == null ? cluster.id() : cluster.master();
    }

    /// Includes the slots of a replica's master, because the status from just before an election
    /// does not show them as the replica's own yet.
    @Override
    public SlotSet ownedOrImportingSlots() {
        var slots = SlotSet.EMPTY;
        for (var node : cluster().conf().nodes()) {
            if (node.isMyself() || node.id().equals(master())) slots = slots.union(node.slots());
            for (var open : node.openSlots()) if (open.importing()) slots = slots.with(open.slot());
        }
        return slots;
    }

    @Override
    public SlotSet hiddenSlots() {
        return shardId() != null && isMaster() ? ownedOrImportingSlots() : SlotSet.EMPTY;
    }

    @Override
    public long currentEpoch() {
        return Math.max(cluster().conf().currentEpoch(), server().elections().sentEpoch());
    }

    @Override
    public long configEpoch() {
        return cluster().configEpoch();
    }

    @Override
    public long lastVoteEpoch() {
        return server().elections().lastVoteEpoch();
    }

    @Override
    public boolean isOk() {
        return cluster().isOk();
    }

    @Override
    public SortedMap<NodeId, SlotSet> slotOwners() {
        var owners = new TreeMap<NodeId, SlotSet>();
        for (var node : cluster().conf().nodes())
            if (!node.slots().isEmpty()) owners.put(node.id(), node.slots());
        return owners;
    }

    @Override
    public boolean isLinkUp() {
        return status().isLinkUp();
    }

    @Override
    public long dataAgeNanos() {
        return server().hasJustSynced() ? 0 : status().dataAgeSeconds() * NANOS_PER_SECOND;
    }

    @Override
    public long offset() {
        return status().offset();
    }

    @Override
    public String digest() {
        return status().digest();
    }

    @Override
    public @Nullable Long numericValue(String key) {
        throw new UnsupportedOperationException("the keys of a real server cannot be inspected");
    }

    @Override
    public boolean contains(String key, long element) {
        throw new UnsupportedOperationException("the keys of a real server cannot be inspected");
    }
}
