package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage.ManualFailoverStart;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.member.Outbox.DeferredTask;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.Ip;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.Blacklist;
import hearsay.gossip.view.Node;

/// The CLUSTER commands that modify state. Each checks its preconditions before it changes
/// anything.
///
/// Source: the documentation of each command.
final class ClusterAdminCommands {

    private static final int MAX_PORT = 65535;

    private final MemberState state;
    private final Heartbeats heartbeats;
    private final FailoverCoordinator failover;

    ClusterAdminCommands(MemberState state, Heartbeats heartbeats, FailoverCoordinator failover) {
        this.state = state;
        this.heartbeats = heartbeats;
        this.failover = failover;
    }

    /// CLUSTER MEET: starts a handshake with the node at this address. Does nothing if one is
    /// already in progress.
    void meet(String ip, long port, boolean tls, long busPort) {
        var normalizedIp = Ip.normalise(ip);
        if (normalizedIp == null || !isPort(port) || !isPort(busPort)) {
            throw new ClusterCommandException("Invalid node address specified: " + ip + ":" + port);
        }
        int plainPort = tls ? 0 : (int) port;
        int tlsPort = tls ? (int) port : 0;
        for (Node node : state.view.nodes) {
            boolean sameAddress =
                    node.isInHandshake()
                            && node.address()
                                    .samePlace(normalizedIp, plainPort, tlsPort, (int) busPort);
            if (sameAddress) return;
        }
        var node = state.newNode(NodeId.random(state.random));
        node.setHandshake(true);
        node.setMeet(true);
        node.setAddress(new Address(normalizedIp, plainPort, tlsPort, (int) busPort, ""));
        state.view.nodes.add(node);
    }

    private static boolean isPort(long port) {
        return port > 0 && port <= MAX_PORT;
    }

    void addSlots(Iterable<SlotRange> ranges) {
        var slots = new SlotSet.Builder();
        for (SlotRange range : ranges) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                if (state.view.slots.owner(slot) != null) {
                    throw new ClusterCommandException("Slot " + slot + " is already busy");
                }
                addUnique(slots, slot);
            }
        }
        var added = slots.build();
        added.ranges().forEach(this::closeImports);
        state.view.bind(state.self(), added);
        saveAndUpdate();
    }

    void deleteSlots(Iterable<SlotRange> ranges) {
        var slots = new SlotSet.Builder();
        for (SlotRange range : ranges) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                if (state.view.slots.owner(slot) == null) {
                    throw new ClusterCommandException("Slot " + slot + " is already unassigned");
                }
                addUnique(slots, slot);
            }
        }
        var deleted = slots.build();
        deleted.ranges().forEach(this::closeImports);
        state.view.slots.unbind(deleted);
        saveAndUpdate();
    }

    private static void addUnique(SlotSet.Builder slots, int slot) {
        if (slots.contains(slot)) {
            throw new ClusterCommandException("Slot " + slot + " specified multiple times");
        }
        slots.add(slot);
    }

    private void closeImports(SlotRange range) {
        state.view.openSlots.closeImports(range.first(), range.last());
    }

    /// Completes an atomic import. Like SETSLOT NODE, it takes an epoch without an election.
    void takeSlots(SlotSet slots) {
        state.bumpEpoch();
        state.view.bind(state.self(), slots);
        state.out.log(
                new ClusterLogEvent.SlotsRebound(
                        state.self().name(), slots, state.self().configEpoch()));
        state.out.defer(DeferredTask.UPDATE_STATE);
        state.out.defer(DeferredTask.BROADCAST_PONG);
        state.out.saveSync();
    }

    void flushSlots(boolean keyspaceEmpty) {
        if (!keyspaceEmpty) {
            throw new ClusterCommandException("DB must be empty to perform CLUSTER FLUSHSLOTS.");
        }
        state.view.slots.unbind(state.self().slots());
        saveAndUpdate();
    }

    void replicate(String masterId, boolean keyspaceEmpty) {
        var master = state.view.node(masterId);
        if (master == null) throw ClusterCommandException.unknownNode(masterId);
        if (master.isMyself()) throw new ClusterCommandException("Can't replicate myself");
        if (master.isReplica()) {
            throw new ClusterCommandException("I can only replicate a master, not a replica.");
        }
        var self = state.self();
        if (self.isMaster() && (!self.slots().isEmpty() || !keyspaceEmpty)) {
            throw new ClusterCommandException(
                    "To set a master the node must be empty and without assigned slots.");
        }
        if (self.master() == master && state.has(Difference.REPLICATE_IS_BROADCAST)) return;
        state.becomeReplicaOf(master);
        state.broadcastRoleIf(Difference.REPLICATE_IS_BROADCAST);
        saveAndUpdate();
    }

    /// Turns a replica into an empty master of a new shard.
    void leaveShard() {
        var self = state.self();
        if (self.isMaster()) return;
        state.view.setMaster(self);
        state.stopReplicating();
        state.out.add(new Effect.DropAllKeys());
        state.view.openSlots.closeAll();
        state.endManualFailover();
        self.setShardId(NodeId.random(state.random));
        state.out.defer(DeferredTask.BROADCAST_PONG);
        saveAndUpdate();
    }

    void failover(Member.FailoverKind kind) {
        var self = state.self();
        if (self.isMaster()) {
            throw new ClusterCommandException("You should send CLUSTER FAILOVER to a replica");
        }
        var master = self.master();
        if (master == null) {
            throw new ClusterCommandException("I'm a replica but my master is unknown to me");
        }
        boolean isDefaultMode = kind == Member.FailoverKind.NORMAL;
        if (isDefaultMode && (master.isFailed() || master.link() == 0)) {
            throw new ClusterCommandException(
                    "Master is down or failed, please use CLUSTER FAILOVER FORCE");
        }
        state.endManualFailover();
        switch (kind) {
            case NORMAL -> {
                state.manualFailover.begin(state.now);
                state.out.log(new ClusterLogEvent.ManualFailoverAccepted());
                state.out.send(master.link(), new ManualFailoverStart(heartbeats.header(0)));
            }
            case FORCE -> {
                state.manualFailover.startForced(state.now);
                state.out.log(new ClusterLogEvent.ForcedFailoverAccepted());
                state.abandonElectionIf(Difference.MANUAL_FAILOVER_RESETS_ELECTION);
                if (state.has(Difference.FORCED_FAILOVER_STARTS_AT_ONCE))
                    state.out.defer(DeferredTask.CHECK_FAILOVER);
            }
            case TAKEOVER -> {
                state.out.log(new ClusterLogEvent.TakeoverAccepted());
                state.bumpEpoch();
                failover.replaceMaster();
            }
        }
    }

    void forget(String id) {
        var node = state.view.node(id);
        if (node == null) {
            boolean forgotten =
                    NodeId.isValid(id) && state.view.blacklist.contains(new NodeId(id), state.now);
            if (forgotten) return; // Already forgotten through gossip.
            throw ClusterCommandException.unknownNode(id);
        }
        if (node.isMyself())
            throw new ClusterCommandException("I tried hard but I can't forget myself...");
        if (state.self().master() == node)
            throw new ClusterCommandException("Can't forget my master!");
        state.view.blacklist.add(node.id(), Blacklist.TTL_SECONDS, state.now);
        state.forget(node);
        saveAndUpdate();
    }

    void reset(boolean hard, boolean keyspaceEmpty) {
        var self = state.self();
        if (self.isMaster() && !keyspaceEmpty) {
            throw new ClusterCommandException(
                    "CLUSTER RESET can't be called with master nodes containing keys");
        }
        if (self.isReplica()) {
            state.view.setMaster(self);
            state.stopReplicating();
            state.out.add(new Effect.DropAllKeys());
            if (state.has(Difference.RESET_REPLICA_LEAVES_SHARD))
                self.setShardId(NodeId.random(state.random));
        }
        state.view.openSlots.closeAll();
        state.endManualFailover();
        state.view.slots.unbind(SlotSet.ALL);
        for (Node node : state.view.nodes.snapshot()) if (!node.isMyself()) state.forget(node);
        state.view.blacklist.clear();
        if (hard) resetIdentity(self);
        state.out.defer(DeferredTask.UPDATE_STATE);
        state.out.saveSync();
    }

    private void resetIdentity(Node self) {
        state.view.currentEpoch = 0;
        state.view.lastVoteEpoch = 0;
        self.setConfigEpoch(0);
        state.out.log(new ClusterLogEvent.EpochReset());
        state.view.nodes.rename(self, NodeId.random(state.random));
        self.setShardId(NodeId.random(state.random));
        state.out.log(new ClusterLogEvent.IdentityReset(self.id()));
    }

    void setConfigEpoch(long epoch) {
        var self = state.self();
        if (epoch < 0)
            throw new ClusterCommandException("Invalid config epoch specified: " + epoch);
        if (state.view.nodes.size() > 1) {
            throw new ClusterCommandException(
                    "The user can assign a config epoch only when the node does not know any other"
                            + " node.");
        }
        if (self.configEpoch() != 0)
            throw new ClusterCommandException("Node config epoch is already non-zero");
        self.setConfigEpoch(epoch);
        state.out.log(new ClusterLogEvent.EpochSet(epoch));
        state.view.currentEpoch = Math.max(state.view.currentEpoch, epoch);
        saveAndUpdate();
    }

    /// Reconciles a master's keys with its slots. Unowned slots that contain keys are claimed.
    /// Slots that contain keys but belong to another node are marked as importing, for redis-cli to
    /// repair; Valkey deletes their keys instead.
    void adoptKeys(SlotSet slotsWithKeys) {
        if (!state.self().isMaster()) return;
        var unassigned = new SlotSet.Builder();
        var foreign = new SlotSet.Builder();
        for (int slot = slotsWithKeys.next(0); slot >= 0; slot = slotsWithKeys.next(slot + 1)) {
            var owner = state.view.slots.owner(slot);
            if (owner == state.self() || state.view.openSlots.isImporting(slot)) continue;
            if (owner == null) {
                state.out.log(new ClusterLogEvent.KeysAdopted(slot));
                unassigned.add(slot);
            } else if (state.has(Difference.UNOWNED_KEYS_ARE_DELETED)) {
                state.out.log(new ClusterLogEvent.UnownedKeysDeleted(slot));
                foreign.add(slot);
            } else {
                state.out.log(new ClusterLogEvent.KeysOfAnother(slot));
                state.view.openSlots.importFrom(slot, owner);
            }
            state.out.saveSync();
        }
        state.view.bind(state.self(), unassigned.build());
        var deleted = foreign.build();
        if (!deleted.isEmpty()) state.out.add(new Effect.DropKeysInSlots(deleted));
    }

    private void saveAndUpdate() {
        state.out.defer(DeferredTask.UPDATE_STATE);
        state.out.saveNow();
    }
}
