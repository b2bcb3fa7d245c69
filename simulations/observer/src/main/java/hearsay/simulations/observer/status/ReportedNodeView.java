package hearsay.simulations.observer.status;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A server as its last replies to INFO and CLUSTER NODES show it, in virtual or in real time. A
/// subclass supplies the replies, and what only its runtime knows.
public abstract class ReportedNodeView implements InspectedNode {

    private final Durability durability;

    protected ReportedNodeView(Durability durability) {
        this.durability = durability;
    }

    /// Returns the fields of INFO replication; nothing if the server has not answered.
    protected abstract Map<String, String> replication();

    /// Returns a time that is not later than the query for [#replication].
    protected abstract long askedNanos();

    @Override
    public final Durability durability() {
        return durability;
    }

    protected final NodesConf.Entry myself() {
        return knownNodes().stream().filter(NodesConf.Entry::isMyself).findFirst().orElseThrow();
    }

    @Override
    public final NodeId id() {
        return myself().id();
    }

    @Override
    public final boolean isMaster() {
        return (myself().flags() & NodeFlags.MASTER) != 0;
    }

    @Override
    public final @Nullable NodeId master() {
        return myself().master();
    }

    @Override
    public final long configEpoch() {
        return myself().configEpoch();
    }

    /// CLUSTER NODES does not show shard IDs, so the master's ID stands in for them.
    @Override
    public final @Nullable NodeId shardId() {
        if (knownNodes().isEmpty()) return null;
        return master() == null ? id() : master();
    }

    /// Includes the slots of a replica's master, because the status from just before an election
    /// does not show them as the replica's own yet.
    @Override
    public final SlotSet ownedOrImportingSlots() {
        var slots = SlotSet.EMPTY;
        for (var node : knownNodes()) {
            if (node.isMyself() || node.id().equals(master())) slots = slots.union(node.slots());
            for (var open : node.openSlots()) if (open.importing()) slots = slots.with(open.slot());
        }
        return slots;
    }

    @Override
    public final SlotSet hiddenSlots() {
        return shardId() != null && isMaster() ? ownedOrImportingSlots() : SlotSet.EMPTY;
    }

    @Override
    public final SortedMap<NodeId, SlotSet> slotOwners() {
        var owners = new TreeMap<NodeId, SlotSet>();
        for (var node : knownNodes())
            if (!node.slots().isEmpty()) owners.put(node.id(), node.slots());
        return owners;
    }

    @Override
    public final boolean hasPriorityZero() {
        return "0".equals(replication().get("slave_priority"));
    }

    @Override
    public final boolean isLinkUp() {
        return "up".equals(replication().get("master_link_status"));
    }

    /// INFO has the age in whole seconds. It is negative if the replica has never been connected.
    protected final long reportedDataAgeNanos() {
        String field = isLinkUp() ? "master_last_io_seconds_ago" : "master_link_down_since_seconds";
        return TimeUnit.SECONDS.toNanos(Long.parseLong(replication().getOrDefault(field, "0")));
    }

    @Override
    public final long offset() {
        return Long.parseLong(replication().getOrDefault("master_repl_offset", "0"));
    }

    @Override
    public final Optional<ReplicationPosition> position(long nanos) {
        return Optional.ofNullable(replication().get("master_replid"))
                .filter(_ -> isLinkUp() || !replication().containsKey("master_port"))
                .map(id -> new ReplicationPosition(id, offset(), askedNanos()));
    }

    @Override
    public final @Nullable Long numericValue(String key) {
        throw new UnsupportedOperationException("the keys of another process cannot be inspected");
    }

    @Override
    public final boolean contains(String key, long element) {
        throw new UnsupportedOperationException("the keys of another process cannot be inspected");
    }
}
