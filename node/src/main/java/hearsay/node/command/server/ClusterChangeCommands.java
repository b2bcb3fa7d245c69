package hearsay.node.command.server;

import hearsay.gossip.member.ClusterCommandException;
import hearsay.gossip.member.Effect;
import hearsay.gossip.member.Member;
import hearsay.gossip.member.Member.FailoverKind;
import hearsay.gossip.member.SetSlot;
import hearsay.gossip.member.SlotArguments;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.node.cluster.Membership;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.CommandError;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.server.Blocked;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.server.Sessions;
import hearsay.node.slotmigration.ImportTasks;
import hearsay.node.slotmigration.SlotKeyDeleter;
import hearsay.node.slotmigration.SlotMigrations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/// The CLUSTER subcommands that change this node's cluster configuration. Their replies are held
/// until the change is saved to nodes.conf.
final class ClusterChangeCommands {

    private ClusterChangeCommands() {}

    static void addSlots(Call call) {
        applyChange(
                call,
                member ->
                        member.addSlots(
                                SlotArguments.parseSlots(subcommandArgs(call)), call.nowMillis()));
    }

    static void addSlotsRange(Call call) {
        applyChange(call, member -> member.addSlots(parseRanges(call), call.nowMillis()));
    }

    static void delSlots(Call call) {
        applyChange(
                call,
                member ->
                        member.deleteSlots(
                                SlotArguments.parseSlots(subcommandArgs(call)), call.nowMillis()));
    }

    static void delSlotsRange(Call call) {
        applyChange(call, member -> member.deleteSlots(parseRanges(call), call.nowMillis()));
    }

    private static Iterable<SlotRange> parseRanges(Call call) {
        if (call.argCount() % 2 == 1) throw CommandError.wrongArity(call.command().fullName());
        return SlotArguments.parseRanges(subcommandArgs(call));
    }

    static void flushSlots(Call call) {
        boolean hasNoKeys = call.server().keyspaces().isEmpty();
        applyChange(call, member -> member.flushSlots(hasNoKeys, call.nowMillis()));
    }

    static void flushSlot(Call call) {
        ClusterAccess.of(call);
        if (call.argCount() > 4) throw CommandError.subcommandSyntax("CLUSTER", call.text(1));
        int slot = ClusterAccess.slot(call, 2);
        if (call.argCount() == 4 && !call.is(3, "ASYNC") && !call.is(3, "SYNC"))
            throw CommandError.syntax();
        var migrations = call.components().slotMigrations();
        if (migrations != null) migrations.onSlotFlushed(slot);
        SlotKeyDeleter.flush(call.server(), slot);
        call.reply().ok();
    }

    static void meet(Call call) {
        if (call.argCount() > 5) throw CommandError.subcommandSyntax("CLUSTER", call.text(1));
        long port = parseInteger(call, 3, "ERR Invalid base port specified: %s");
        long busPort =
                call.argCount() == 5
                        ? parseInteger(call, 4, "ERR Invalid bus port specified: %s")
                        : port + call.server().settings().cluster().busPortOffset();
        var ip = call.text(2);
        boolean tls = call.server().settings().tls().cluster();
        applyChange(call, member -> member.meet(ip, port, tls, busPort, call.nowMillis()));
    }

    private static long parseInteger(Call call, int index, String errorFormat) {
        return call.integer(
                index, Long.MIN_VALUE, Long.MAX_VALUE, errorFormat.formatted(call.text(index)));
    }

    static void replicate(Call call) {
        if (call.argCount() > 3) {
            ClusterAccess.of(call);
            if (call.argCount() > 4 || !call.is(2, "NO") || !call.is(3, "ONE"))
                throw CommandError.subcommandSyntax("CLUSTER", call.text(1));
            applyChange(call, member -> member.leaveShard(call.nowMillis()));
            return;
        }
        boolean hasNoKeys = call.server().keyspaces().isEmpty();
        applyChange(call, member -> member.replicate(call.text(2), hasNoKeys, call.nowMillis()));
    }

    static void failover(Call call) {
        var kind = FailoverKind.NORMAL;
        if (call.session().isMaster()
                && call.argCount() == 5
                && call.is(3, "REPLICAID")
                && call.version().has(Difference.SHUTDOWN_CAN_FAIL_OVER)) {
            // SHUTDOWN FAILOVER, which reaches all replicas through the stream.
            if (!call.text(4).equals(ClusterAccess.of(call).member().myId().hex())) return;
            kind = FailoverKind.FORCE;
        } else if (call.argCount() == 3 && call.is(2, "FORCE")) {
            kind = FailoverKind.FORCE;
        } else if (call.argCount() == 3 && call.is(2, "TAKEOVER")) {
            kind = FailoverKind.TAKEOVER;
        } else if (call.argCount() == 3) {
            throw CommandError.syntax();
        } else if (call.argCount() > 3) {
            throw CommandError.subcommandSyntax("CLUSTER", call.text(1));
        }
        var failoverKind = kind;
        applyChange(call, member -> member.failover(failoverKind, call.nowMillis()));
    }

    static void forget(Call call) {
        applyChange(call, member -> member.forget(call.text(2), call.nowMillis()));
    }

    static void reset(Call call) {
        if (call.argCount() > 3) throw CommandError.subcommandSyntax("CLUSTER", call.text(1));
        boolean hard = call.argCount() == 3 && call.is(2, "HARD");
        boolean soft = call.argCount() == 2 || (call.argCount() == 3 && call.is(2, "SOFT"));
        if (!hard && !soft) throw CommandError.syntax();
        boolean hasNoKeys = call.server().keyspaces().isEmpty();
        applyChange(call, member -> member.reset(hard, hasNoKeys, call.nowMillis()));
    }

    static void setConfigEpoch(Call call) {
        long epoch = call.integer(2);
        applyChange(call, member -> member.setConfigEpoch(epoch, call.nowMillis()));
    }

    static void setSlot(Call call) {
        var membership = ClusterAccess.of(call);
        var server = call.server();
        var session = call.session();
        boolean isFromMaster = session.mustObey();
        var migrations = call.components().slotMigrations();
        var tasks = call.components().importTasks();
        if (migrations != null && tasks == null && (isFromMaster || membership.member().isMaster()))
            requireNoAtomicMigration(call, migrations);
        var keysInSlot = keyCounter(server.keyspaces());
        var request =
                ClusterAccess.translateErrors(() ->
                        membership
                                .member()
                                .parseSetSlot(subcommandArgs(call), keysInSlot, isFromMaster));
        if (tasks != null) requireNoTask(request.slot(), tasks);
        var replicas = call.components().replication().setSlotReplication();
        // A transaction cannot block halfway through.
        boolean appliesImmediately = replicas.mustWait() && session.transaction() != null;
        if (isFromMaster || appliesImmediately || !replicas.isReplicated()) {
            applyChange(call, member -> applySetSlot(server, member, request, isFromMaster));
        } else if (replicas.mustWait()) {
            session.postponedRequest(call.args().copy());
            server.blockedClients().block(session, new Blocked.OnPause(Blocked.NO_DEADLINE));
        } else {
            // Capture these now: the Call is reused before the callback runs.
            Supplier<List<Effect>> action =
                    () -> applySetSlot(server, membership.member(), request, false);
            var sessions = server.sessions();
            replicas.replicate(
                    session, request, () -> applyAndReply(sessions, session, membership, action));
        }
    }

    /// Applies SETSLOT. If it completes an import, a simulation moves the slot's declared data.
    private static List<Effect> applySetSlot(
            Server server, Member member, SetSlot request, boolean isFromMaster) {
        int slot = request.slot();
        var source = member.isOpen(slot) ? member.ownerOf(slot) : null;
        var effects =
                member.setSlot(
                        request, keyCounter(server.keyspaces()), isFromMaster, server.nowMillis());
        if (source != null && member.myId().equals(member.ownerOf(slot)))
            server.dataset().importSlots(SlotSet.of(slot), source);
        return effects;
    }

    /// Redis refuses SETSLOT only for the slots that are moving, and Valkey for all.
    private static void requireNoTask(int slot, ImportTasks tasks) {
        var active = tasks.activeSpec();
        if (active == null || !active.slots().contains(slot)) return;
        throw new CommandError(
                "ERR Slot %s is currently in an active atomic slot migration. CLUSTER SETSLOT cannot be used at this time. To perform a legacy slot migration instead, first cancel the ongoing task with CLUSTER MIGRATION CANCEL"
                        .formatted(slot));
    }

    private static void requireNoAtomicMigration(Call call, SlotMigrations migrations) {
        if (!call.server().keyspaces().importing().isEmpty())
            throw new CommandError("ERR Slot import in progress.");
        if (!migrations.exportingSlots().isEmpty())
            throw new CommandError("ERR Slot export in progress.");
    }

    private static void applyAndReply(
            Sessions sessions,
            Session session,
            Membership membership,
            Supplier<List<Effect>> action) {
        String error = null;
        try {
            membership.applyEffects(action.get());
        } catch (ClusterCommandException failure) {
            error = String.valueOf(failure.getMessage());
        }
        holdReplies(sessions, session, membership);
        if (session.isMuted()) return;
        if (error == null) session.replies().ok();
        else session.replies().error(error);
    }

    private static IntUnaryOperator keyCounter(Keyspaces keyspaces) {
        return keyspaces::countKeysInSlot;
    }

    static void saveConfig(Call call) {
        applyChange(call, member -> member.saveConfig(call.nowMillis()));
    }

    static void bumpEpoch(Call call) {
        var membership = ClusterAccess.of(call);
        var result = membership.member().bumpEpoch(call.nowMillis());
        membership.applyEffects(result.effects());
        replyAfterSave(call, membership, result.reply());
    }

    private static void applyChange(Call call, Function<Member, List<Effect>> action) {
        var membership = ClusterAccess.of(call);
        membership.applyEffects(
                ClusterAccess.translateErrors(() -> action.apply(membership.member())));
        replyAfterSave(call, membership, "OK");
    }

    private static void replyAfterSave(Call call, Membership membership, String status) {
        call.reply().status(status);
        holdReplies(call.server().sessions(), call.session(), membership);
    }

    /// Holds the client's replies until nodes.conf is written, so that an acknowledged change is
    /// durable.
    private static void holdReplies(Sessions sessions, Session session, Membership membership) {
        if (!membership.isSaving() || session.mustObey()) return;
        membership.whenSaved(sessions.suspendReplies(session));
    }

    private static List<String> subcommandArgs(Call call) {
        var args = new ArrayList<String>();
        for (int i = 2; i < call.argCount(); i++) args.add(call.text(i));
        return args;
    }
}
