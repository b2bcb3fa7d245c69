package hearsay.gossip.member;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.failover.Election;
import hearsay.gossip.failover.ManualFailover;
import hearsay.gossip.failure.ClusterHealth;
import hearsay.gossip.member.Outbox.DeferredTask;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.ClusterView;
import hearsay.gossip.view.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The state and operations shared by the components of a member, including its view and its links.
final class MemberState {

    final RandomGenerator random;
    final ClusterView view;
    final Outbox out = new Outbox();
    final PeerLinks links = new PeerLinks(out);
    final ClusterHealth health = new ClusterHealth();
    final ManualFailover manualFailover = new ManualFailover();
    final Election election;

    /// The address that this node actually listens on.
    final Address listenAddress;

    FastPath fastPath = FastPath.NONE;

    GossipSettings settings;
    long now;
    ReplicationStatus replication = ReplicationStatus.master(0);

    /// The master that this node was last told to replicate with [Effect.ReplicateFrom].
    @Nullable NodeId followedMasterId;

    /// Whether this node has ever received data from that master.
    boolean hasReachedMaster;

    /// See [Member#hasSeenReplicaCycle].
    boolean hasSeenReplicaCycle;

    /// The nodes that were PFAIL at the last tick. Every heartbeat includes them.
    final List<Node> suspects = new ArrayList<>();

    MemberState(
            GossipSettings settings,
            Address listenAddress,
            RandomGenerator random,
            ClusterView view) {
        this.settings = settings;
        this.listenAddress = listenAddress;
        this.random = random;
        this.view = view;
        this.election = new Election(random, view.rules);
    }

    Node self() {
        return view.self();
    }

    boolean has(Difference difference) {
        return view.rules.has(difference);
    }

    /// Announces this node's role to all nodes at the end of the event, if its version does so.
    void broadcastRoleIf(Difference difference) {
        if (has(difference)) out.defer(DeferredTask.BROADCAST_PONG);
    }

    /// Abandons the current election, if this node's version does so.
    void abandonElectionIf(Difference difference) {
        if (has(difference)) election.on(new Election.Event.Abandoned(), now);
    }

    /// Handles the consequences of a node having just been flagged FAIL.
    void onFailed(Node node) {
        out.defer(DeferredTask.UPDATE_STATE);
        out.saveSoon();
        if (self().master() != node) return;
        // Valkey 9.1.0 never clears this flag again.
        if (has(Difference.BEST_REPLICA_DOES_NOT_WAIT)) self().setSawMasterFail(true);
        if (has(Difference.ELECTION_IS_SCHEDULED_AT_FAIL)) out.defer(DeferredTask.CHECK_FAILOVER);
    }

    void updateReplication(ReplicationStatus status) {
        replication = status;
        hasReachedMaster |= status.linkUp();
    }

    Node newNode(NodeId id) {
        return new Node(id, NodeId.random(random), false, now);
    }

    /// Returns the address that this node announces to others.
    Address announcedAddress(String ip) {
        var announce = settings.announce();
        int port = orElse(announce.port(), listenAddress.port());
        return new Address(
                announce.ip().isEmpty() ? ip : announce.ip(),
                port,
                orElse(announce.tlsPort(), listenAddress.tlsPort()),
                orElse(announce.busPort(), listenAddress.busPort()),
                announce.hostname());
    }

    private static int orElse(int configured, int actual) {
        return configured != 0 ? configured : actual;
    }

    /// Requests the save for a change of master. Effects wait for an immediate save, and a replica
    /// would acknowledge commands meanwhile. A Valkey replica drops its link first, which makes its
    /// master's last CLUSTER SETSLOT fail with NOREPLICAS, so its save is left to the next tick.
    void saveBeforeFollowing() {
        if (self().isReplica() && has(Difference.SETSLOT_WAITS_FOR_REPLICAS)) out.saveSoonSync();
        else out.saveSync();
    }

    /// Turns this node into a replica of `master`. It must no longer own any slots.
    void becomeReplicaOf(Node master) {
        boolean changesShard = !self().shardId().equals(master.shardId());
        // Within a shard, a replica's new master has the same open slots as the old one.
        if (self().isMaster() || changesShard) view.openSlots.closeAll();
        if (changesShard && has(Difference.SHARD_CHANGE_FORGETS_OFFSET)) {
            out.add(new Effect.ForgetOffset());
            replication = replication.withOffset(0);
        }
        var oldMaster = self().master();
        if (oldMaster != null
                && oldMaster != master
                && !oldMaster.slots().isEmpty()
                && has(Difference.SHARD_CHANGE_ENDS_SUBSCRIPTIONS))
            out.add(new Effect.SlotsChanged(oldMaster.slots()));
        view.setReplica(self());
        view.setMasterOf(self(), master);
        setShard(self(), master.shardId());
        replicateFrom(master);
        endManualFailover();
        abandonElectionIf(Difference.NEW_MASTER_RESETS_ELECTION);
    }

    void replicateFrom(Node master) {
        followedMasterId = master.id();
        hasReachedMaster = false;
        out.add(new Effect.ReplicateFrom(master.id(), master.address()));
    }

    void stopReplicating() {
        followedMasterId = null;
        out.add(new Effect.BecomeMaster());
    }

    void setShard(Node node, NodeId shardId) {
        if (!node.shardId().equals(shardId)) {
            out.saveSoon();
        }
        node.setShardId(shardId); // Even if equal, so that all views share one instance.
        if (self().master() == node && !self().shardId().equals(shardId)) {
            self().setShardId(shardId);
            out.saveSoonSync();
        }
    }

    void endManualFailover() {
        if (manualFailover.reset() && view.rules.resumesClientsAfterFailover())
            out.add(new Effect.ResumeClients());
    }

    void forget(Node node) {
        links.closeAll(node);
        suspects.remove(node);
        view.remove(node);
    }

    /// Takes a new config epoch without consensus, unless this node's epoch is already the
    /// greatest. Two nodes may do so at once; the collision is resolved later. Returns whether the
    /// epoch changed.
    ///
    /// As in Redis, the greatest epoch is kept even if it is shared. An import that finishes with
    /// the epoch of its source is therefore undone if the source resolves the collision.
    boolean bumpEpoch() {
        long myEpoch = self().configEpoch();
        if (myEpoch != 0 && myEpoch == view.maxEpoch()) return false;
        view.currentEpoch++;
        self().setConfigEpoch(view.currentEpoch);
        out.saveSync();
        broadcastRoleIf(Difference.EPOCH_BUMP_IS_BROADCAST);
        out.log(new ClusterLogEvent.EpochBumped(self().configEpoch()));
        return true;
    }

    void updateState() {
        out.consume(DeferredTask.UPDATE_STATE);
        boolean requireFullCoverage = settings.requireFullCoverage();
        if (health.update(view, requireFullCoverage, settings.nodeTimeoutMillis(), now))
            emitStateChanged();
    }

    void assumeIsolated(long nowMillis) {
        if (health.assumeIsolated(view, nowMillis)) emitStateChanged();
    }

    private void emitStateChanged() {
        var state = view.ok ? ClusterLogEvent.State.OK : ClusterLogEvent.State.FAIL;
        out.log(new ClusterLogEvent.StateChanged(state));
        out.add(new Effect.StateChanged(view.ok));
    }
}
