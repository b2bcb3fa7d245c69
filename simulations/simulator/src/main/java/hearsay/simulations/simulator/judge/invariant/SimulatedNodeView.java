package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.member.SetSlot;
import hearsay.gossip.migration.ImportJob;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.node.command.server.DatasetDigest;
import hearsay.node.dispatch.Dispatcher;
import hearsay.node.parts.NodeComponents;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.observer.status.KeyspaceView;
import hearsay.simulations.observer.status.ReplicationPosition;
import hearsay.simulations.observer.status.ShardList.Shard;
import hearsay.simulations.simulator.world.Host;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A read-only view of a node in a simulated world.
record SimulatedNodeView(Host host, Durability durability) implements InspectedNode {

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
        return host.isUp() && !host.isPaused() && host.components() != null;
    }

    @Override
    public boolean isMissingTimers() {
        return host.isMissingTimers();
    }

    @Override
    public boolean isSaving() {
        var membership = components().membership();
        return host.isWaitingForDisk() || (membership != null && membership.isSaving());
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
    public boolean hasPriorityZero() {
        var components = host.components();
        return components != null && components.server().settings().replication().priority() == 0;
    }

    @Override
    public long clockErrorNanos() {
        return host.clock().skewNanos();
    }

    private Member member() {
        return Objects.requireNonNull(host.member());
    }

    private NodeComponents components() {
        return Objects.requireNonNull(host.components());
    }

    @Override
    public List<NodesConf.Entry> knownNodes() {
        return member().conf().nodes();
    }

    @Override
    public Map<NodeId, Shard> knownShards() {
        var shards = new TreeMap<NodeId, Shard>();
        for (var entry : knownNodes())
            if (entry.shardId() != null)
                shards.put(entry.id(), new Shard(entry.shardId().toString(), Optional.empty()));
        return shards;
    }

    @Override
    public NodeId id() {
        return member().myId();
    }

    @Override
    public boolean isMaster() {
        return member().isMaster();
    }

    @Override
    public @Nullable NodeId master() {
        return member().master();
    }

    @Override
    public @Nullable NodeId shardId() {
        var member = host.member();
        return member == null ? null : member.myShardId();
    }

    @Override
    public SlotSet ownedOrImportingSlots() {
        var slots = member().mySlots();
        for (var open : member().openSlots())
            if (open.action() == SetSlot.Action.IMPORTING) slots = slots.with(open.slot());
        return slots.union(components().server().keyspaces().importing().slots());
    }

    @Override
    public long currentEpoch() {
        return member().currentEpoch();
    }

    @Override
    public long configEpoch() {
        return member().myConfigEpoch();
    }

    @Override
    public long lastVoteEpoch() {
        return member().lastVoteEpoch();
    }

    @Override
    public boolean isOk() {
        return member().isOk();
    }

    @Override
    public boolean hasCountedMasters() {
        return !member().isStartingUp();
    }

    @Override
    public SortedMap<NodeId, SlotSet> slotOwners() {
        return member().owners();
    }

    @Override
    public boolean has(Difference difference) {
        return components().server().settings().server().version().has(difference);
    }

    @Override
    public boolean hasLostAddressOf(NodeId peer) {
        var address = member().addressOf(peer);
        return address != null && address.ip().isEmpty();
    }

    @Override
    public boolean isLinkUp() {
        var master = components().replication().master();
        return master != null && master.isUp();
    }

    @Override
    public long dataAgeNanos() {
        var master = components().replication().master();
        if (master == null) return 0;
        long sinceMillis = master.isUp() ? master.lastIoMillis() : master.downSinceMillis();
        return (host.clock().millis() - sinceMillis) * 1_000_000;
    }

    @Override
    public long syncSilenceNanos() {
        var master = components().replication().master();
        return master == null ? 0 : master.syncSilenceMillis() * 1_000_000;
    }

    @Override
    public long offset() {
        return components().replication().offset();
    }

    @Override
    public String digest() {
        return DatasetDigest.of(components().server().keyspaces());
    }

    @Override
    public @Nullable Long numericValue(String key) {
        return data().numericValue(key);
    }

    @Override
    public boolean contains(String key, long element) {
        return data().contains(key, element);
    }

    @Override
    public Optional<KeyspaceView> dataIfMigrationTarget() {
        var components = host.components();
        if (components == null || !(components.server().runner() instanceof Dispatcher dispatcher))
            return Optional.empty();
        // A replica's crash loses nothing that its master holds.
        if (components.replication().master() != null) return Optional.empty();
        var restore = dispatcher.table().find("restore-asking");
        boolean hasImported =
                restore != null
                        && components.server().commandStatistics().of(restore.number()).calls() > 0;
        var migrations = components.slotMigrations();
        if (migrations != null)
            hasImported |=
                    migrations.statuses().stream()
                            .anyMatch(status -> status.job() instanceof ImportJob);
        return hasImported ? Optional.of(data()) : Optional.empty();
    }

    private KeyspaceView data() {
        return new KeyspaceView(components().server().keyspaces().get(0));
    }

    @Override
    public SlotSet hiddenSlots() {
        return SlotSet.EMPTY;
    }

    @Override
    public Optional<ReplicationPosition> position(long nanos) {
        var replication = components().replication();
        return replication.isMaster() || isLinkUp()
                ? Optional.of(new ReplicationPosition(replication.id(), offset(), nanos))
                : Optional.empty();
    }
}
