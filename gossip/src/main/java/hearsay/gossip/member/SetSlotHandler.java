package hearsay.gossip.member;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.member.Outbox.DeferredTask;
import hearsay.gossip.member.SetSlot.Action;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.Node;
import hearsay.gossip.view.OpenSlots;
import java.util.ArrayList;
import java.util.List;

/// CLUSTER SETSLOT: opens a slot on both nodes, and closes it once its keys have moved.
///
/// ```
///   target  SETSLOT s IMPORTING source ────────────── keys arrive ── SETSLOT s NODE target  a new epoch
///   source        SETSLOT s MIGRATING target ── MIGRATE … MIGRATE ─── SETSLOT s NODE target
/// ```
///
/// The target finishes its import first and takes a new epoch, so that its claim beats the source's
/// on every node that sees both. A new epoch normally requires an election. Here only the source
/// can have claimed the slot in the meantime, and two targets that pick the same epoch resolve the
/// collision later, like any two masters.
///
/// The target broadcasts the change as soon as it is saved to nodes.conf. If the client pipelines
/// many commands, one broadcast covers many slots.
///
/// In Valkey, a master first propagates the command to its replicas through the replication stream,
/// so that a replica promoted during a migration knows the open slots. On a replica the command
/// only changes the view. Its save may be deferred by a tick, because a restarted replica receives
/// the open slots again anyway.
///
/// Source: Redis Cluster specification, "Live reconfiguration"; for replicas, Valkey 8.
final class SetSlotHandler {

    private final MemberState state;

    SetSlotHandler(MemberState state) {
        this.state = state;
    }

    /// Validates a command, and throws if it cannot be applied.
    ///
    /// @param keyCount the number of local keys in the slot
    /// @param fromMaster whether this node is a replica and the command came from its master
    void validate(SetSlot request, int keyCount, boolean fromMaster) {
        boolean ownsSlot = state.view.slots.owner(request.slot()) == state.self();
        switch (request.action()) {
            case MIGRATING -> {
                if (!ownsSlot && !fromMaster) {
                    throw new ClusterCommandException(
                            "I'm not the owner of hash slot " + request.slot());
                }
                requirePeer(request);
            }
            case IMPORTING -> {
                if (ownsSlot) {
                    throw new ClusterCommandException(
                            "I'm already the owner of hash slot " + request.slot());
                }
                requirePeer(request);
            }
            case STABLE -> {}
            case NODE -> {
                var owner = requireMaster(request, "Unknown node ");
                if (ownsSlot && owner != state.self() && keyCount > 0) {
                    throw new ClusterCommandException(
                            ("Can't assign hashslot %s to a different node while I still hold keys for"
                                            + " this hash slot.")
                                    .formatted(request.slot()));
                }
            }
        }
    }

    private void requirePeer(SetSlot request) {
        var peer = requireMaster(request, "I don't know about node ");
        if (peer.isMyself() && state.has(Difference.SETSLOT_REJECTS_MYSELF))
            throw new ClusterCommandException("Target node is myself");
    }

    private Node requireMaster(SetSlot request, String unknownNodeMessage) {
        var node = state.view.node(request.node());
        if (node == null) throw new ClusterCommandException(unknownNodeMessage + request.node());
        if (node.isReplica()) throw new ClusterCommandException("Target node is not a master");
        return node;
    }

    void setSlot(SetSlot request, int keyCount, boolean fromMaster) {
        validate(request, keyCount, fromMaster);
        var open = state.view.openSlots;
        int slot = request.slot();
        switch (request.action()) {
            case MIGRATING -> {
                var to = requireMaster(request, "");
                open.migrateTo(slot, to);
                state.out.log(new ClusterLogEvent.SlotMigrating(slot, to.name()));
            }
            case IMPORTING -> {
                var from = requireMaster(request, "");
                open.importFrom(slot, from);
                state.out.log(new ClusterLogEvent.SlotImporting(slot, from.name()));
            }
            case STABLE -> {
                open.close(slot);
                state.out.log(new ClusterLogEvent.SlotStable(slot));
            }
            case NODE -> assign(slot, requireMaster(request, ""), keyCount);
        }
        state.out.defer(DeferredTask.UPDATE_STATE);
        if (fromMaster) state.out.saveSoon();
        else state.out.saveNow();
    }

    void closeAll() {
        state.view.openSlots.closeAll();
        state.out.saveNow();
    }

    static List<SetSlot> toCommands(OpenSlots open) {
        if (!open.hasAny()) return List.of();
        var commands = new ArrayList<SetSlot>();
        open.migrating()
                .forEach((slot, to) -> commands.add(SetSlot.of(slot, Action.MIGRATING, to)));
        open.importing()
                .forEach((slot, from) -> commands.add(SetSlot.of(slot, Action.IMPORTING, from)));
        return commands;
    }

    private void assign(int slot, Node owner, int keyCount) {
        var self = state.self();
        // A replica that applies the command sees no later claim for the slot, so it must leave an
        // emptied shard now, together with its master.
        var shardMaster = self.shardMaster();
        boolean wasOwner = state.view.slots.owner(slot) == shardMaster;
        if (keyCount == 0) state.view.openSlots.closeMigration(slot);
        state.view.bind(owner, SlotSet.of(slot));
        state.out.log(new ClusterLogEvent.SlotAssigned(slot, owner.name()));
        if (wasOwner
                && owner != shardMaster
                && shardMaster.slots().isEmpty()
                && state.settings.allowReplicaMigration()) {
            state.out.log(new ClusterLogEvent.Follows(owner.name()));
            state.saveBeforeFollowing();
            state.becomeReplicaOf(owner);
            state.broadcastRoleIf(Difference.DEMOTION_IS_BROADCAST);
        }
        if (!state.view.openSlots.isImporting(slot)) return;
        if (owner == self) {
            if (state.bumpEpoch()) state.out.log(new ClusterLogEvent.ImportEnded(slot));
            state.view.openSlots.closeImport(slot);
            state.out.add(new Effect.AwaitSaved());
        } else if (owner == self.master()) {
            state.view.openSlots.closeImport(slot);
        }
    }
}
