package hearsay.node.command.server;

import hearsay.gossip.member.Member;
import hearsay.gossip.member.SetSlot;
import hearsay.gossip.migration.ExportJob;
import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.migration.MigrationState;
import hearsay.gossip.migration.SyncMessage;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.node.config.ByteStrings;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.CommandError;
import hearsay.node.server.Session;
import hearsay.node.slotmigration.ImportTasks;
import hearsay.node.slotmigration.SlotMigrations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Valkey's commands for atomic slot migration: the operator's CLUSTER MIGRATESLOTS,
/// GETSLOTMIGRATIONS and CANCELSLOTMIGRATIONS, and CLUSTER SYNCSLOTS between nodes.
///
/// Source: Valkey 9, `cluster_migrateslots.c`.
final class SlotMigrationCommands {

    /// Slot ranges that have one owner.
    ///
    /// @param end the index of the first argument after the ranges
    private record OwnedRanges(List<SlotRange> ranges, SlotSet slots, NodeId owner, int end) {}

    /// The arguments of SYNCSLOTS ESTABLISH and EXPORT.
    ///
    /// @param peer null in the replication stream, because a replica may not know the node
    private record JobRequest(MigrationSpec spec, NodeId owner, @Nullable NodeId peer) {}

    private SlotMigrationCommands() {}

    /// Executes `MIGRATESLOTS SLOTSRANGE first last ... NODE id [SLOTSRANGE ...]`.
    static void migrateSlots(Call call) {
        var migrations = ClusterAccess.slotMigrations(call);
        var member = ClusterAccess.of(call).member();
        requireCanStart(member);
        var targets = new LinkedHashMap<OwnedRanges, NodeId>();
        var requested = SlotSet.EMPTY;
        for (int index = 2; index < call.argCount(); index += 2) {
            if (!call.is(index, "SLOTSRANGE")) throw CommandError.syntax();
            var owned = parseRanges(call, member, index + 1);
            requireExportable(owned.slots, owned.owner, member, migrations);
            if (!requested.intersection(owned.slots).isEmpty())
                throw new CommandError("ERR Slot ranges in migrations overlap");
            requested = requested.union(owned.slots);
            index = owned.end;
            if (index + 1 >= call.argCount() || !call.is(index, "NODE"))
                throw CommandError.syntax();
            targets.put(owned, parseTarget(call.text(index + 1), member));
        }
        var client = call.server().describe(call.session());
        targets.forEach((owned, target) -> {
            var spec = new MigrationSpec(NodeId.random(call.random()).hex(), owned.ranges);
            var job = migrations.startExport(spec, target);
            call.server()
                    .log()
                    .notice(
                            "Slot migration initiated through CLUSTER MIGRATESLOTS command: %s (user request from '%s')"
                                    .formatted(job.description(), client));
        });
        call.reply().ok();
    }

    private static void requireCanStart(Member member) {
        if (!member.isMaster())
            throw new CommandError("ERR Slot migration can only be used on primary nodes.");
        var open = member.openSlots();
        if (open.stream().anyMatch(slot -> slot.action() == SetSlot.Action.IMPORTING))
            throw new CommandError("ERR Slots are being manually imported");
        if (!open.isEmpty()) throw new CommandError("ERR Slots are being manually migrated");
    }

    private static void requireExportable(
            SlotSet slots, NodeId owner, Member member, SlotMigrations migrations) {
        if (!owner.equals(member.myId()))
            throw new CommandError("ERR Slots are not served by this node.");
        int busy = slots.intersection(migrations.exportingSlots()).next(0);
        if (busy >= 0) throw new CommandError("ERR I am already migrating slot " + busy + ".");
    }

    private static NodeId parseTarget(String name, Member member) {
        if (name.length() != NodeId.LENGTH)
            throw new CommandError("ERR Invalid node name: " + name);
        var target = ClusterAccess.findNode(member, name);
        if (target == null) throw new CommandError("ERR Unknown node name: " + name);
        if (target.equals(member.myId()))
            throw new CommandError("ERR Target node can not be this node.");
        return target;
    }

    /// Parses pairs of slots up to the first argument that is not an integer.
    private static OwnedRanges parseRanges(Call call, Member member, int from) {
        var ranges = new ArrayList<SlotRange>();
        var slots = new SlotSet.Builder();
        NodeId owner = null;
        int index = from;
        for (; index < call.argCount() && ClusterAccess.isInteger(call, index); index += 2) {
            int first = ClusterAccess.slot(call, index);
            if (index + 1 == call.argCount())
                throw new CommandError("ERR No end slot for final slot range");
            int last = ClusterAccess.slot(call, index + 1);
            if (first > last) {
                throw new CommandError(
                        "ERR Start slot number %s is greater than end slot number %s."
                                .formatted(first, last));
            }
            boolean overlaps = false;
            for (int slot = first; slot <= last; slot++) {
                var slotOwner = member.ownerOf(slot);
                if (slotOwner == null)
                    throw new CommandError("ERR Slot " + slot + " has no node served.");
                if (owner != null && !owner.equals(slotOwner))
                    throw new CommandError("ERR Requested slots span multiple shards");
                owner = slotOwner;
                overlaps |= slots.contains(slot);
                slots.add(slot);
            }
            if (overlaps) throw overlapError(first, last, ranges);
            ranges.add(new SlotRange(first, last));
        }
        if (owner == null) throw new CommandError("ERR No slot ranges specified");
        return new OwnedRanges(ranges, slots.build(), owner, index);
    }

    private static CommandError overlapError(int first, int last, List<SlotRange> earlier) {
        var previous =
                earlier.stream()
                        .filter(range -> range.last() >= first && range.first() <= last)
                        .findFirst()
                        .orElseThrow();
        return new CommandError(
                "ERR Slot range %s-%s overlaps with previous range %s-%s."
                        .formatted(first, last, previous.first(), previous.last()));
    }

    static void cancelSlotMigrations(Call call) {
        if (ClusterAccess.slotMigrations(call).cancel(job -> job instanceof ExportJob) == 0)
            throw new CommandError("ERR No migrations ongoing");
        call.server()
                .log()
                .notice(
                        "Canceled all in progress slot migrations (user request from '%s')"
                                .formatted(call.server().describe(call.session())));
        call.reply().ok();
    }

    static void getSlotMigrations(Call call) {
        var statuses = ClusterAccess.slotMigrations(call).statuses();
        boolean reportsLag = call.version().has(Difference.SLOT_MIGRATIONS_REPORT_LAG);
        var reply = call.reply();
        reply.array(statuses.size());
        for (var status : statuses) {
            var job = status.job();
            var peers = job.peers();
            reply.map(9 + (peers == null ? 0 : 2) + (reportsLag ? 1 : 0));
            ClusterQueries.writeField(reply, "name", job.spec().name());
            ClusterQueries.writeField(
                    reply, "operation", job instanceof ExportJob ? "EXPORT" : "IMPORT");
            ClusterQueries.writeField(reply, "slot_ranges", job.spec().rangesText());
            if (peers != null) {
                ClusterQueries.writeField(reply, "target_node", peers.target().hex());
                ClusterQueries.writeField(reply, "source_node", peers.source().hex());
            }
            ClusterQueries.writeField(reply, "create_time", job.createdMillis() / 1000);
            ClusterQueries.writeField(reply, "last_update_time", job.updatedMillis() / 1000);
            ClusterQueries.writeField(reply, "last_ack_time", job.ackReceivedMillis() / 1000);
            ClusterQueries.writeField(reply, "state", job.state().id());
            ClusterQueries.writeField(reply, "message", job.message());
            // Slots are copied without a fork.
            ClusterQueries.writeField(reply, "cow_size", 0);
            if (reportsLag)
                ClusterQueries.writeField(reply, "remaining_repl_size", status.lagBytes());
        }
    }

    // ---- CLUSTER SYNCSLOTS. ----

    static void syncSlots(Call call) {
        var migrations = ClusterAccess.slotMigrations(call);
        var session = call.session();
        var tasks = call.components().importTasks();
        if (call.is(2, "ESTABLISH")) {
            establish(call, migrations);
        } else if (call.is(2, "FINISH")) {
            finish(call, migrations);
        } else if (call.is(2, "EXPORT") && tasks != null) {
            export(call, migrations, tasks);
        } else if (session.mustObey() || migrations.onSubcommand(session, call.text(2))) {
            // No reply. A Valkey master passes the source's messages on to its replicas.
        } else if (tasks != null) {
            // Also the answer to a real Redis 8, whose protocol we do not speak.
            throw new CommandError(
                    "ERR CLUSTER SYNCSLOTS subcommands are only allowed for internal clients");
        } else if (!call.is(2, "CAPA")) {
            throw notAMigrationClient(SyncMessage.of(call.text(2)));
        }
    }

    private static CommandError notAMigrationClient(@Nullable SyncMessage message) {
        if (message == null) return CommandError.syntax();
        return new CommandError(
                "ERR CLUSTER SYNCSLOTS %s should only be used by slot migration clients"
                        .formatted(message.subcommand()));
    }

    /// Executes `ESTABLISH SOURCE id NAME name SLOTSRANGE first last ...`.
    private static void establish(Call call, SlotMigrations migrations) {
        var member = ClusterAccess.of(call).member();
        var session = call.session();
        if (!session.mustObey()) requireCanStart(member);
        var request = parseJobRequest(call, member, "SOURCE");
        if (!request.spec
                .slots()
                .intersection(call.server().keyspaces().importing().slots())
                .isEmpty()) {
            throw new CommandError(
                    "ERR Slot is already being imported on the target by a different migration");
        }
        if (request.peer == null) {
            migrations.mirrorImport(request.spec);
        } else {
            if (!request.peer.equals(request.owner))
                throw new CommandError(
                        "ERR Target node does not agree about current slot ownership");
            if (!call.mayBlock() || call.isFromScript() || session.kind() != Session.Kind.NORMAL)
                throw new CommandError("ERR A slot migration needs a connection of its own");
            var tasks = call.components().importTasks();
            if (tasks != null && !tasks.isAwaiting(request.spec))
                throw new CommandError("ERR Target node has no such import task");
            migrations.acceptImport(request.spec, request.peer, session);
        }
        call.propagation().force();
    }

    /// Executes `EXPORT TARGET id NAME name SLOTSRANGE first last ...`.
    private static void export(Call call, SlotMigrations migrations, ImportTasks tasks) {
        var member = ClusterAccess.of(call).member();
        ClusterMigrationCommand.requireStableSlots(member);
        requireCanStart(member);
        var request = parseJobRequest(call, member, "TARGET");
        if (request.peer == null) throw CommandError.syntax();
        if (tasks.activeSpec() != null)
            throw new CommandError("ERR Another ASM task is already in progress");
        requireExportable(request.spec.slots(), request.owner, member, migrations);
        migrations.startExport(request.spec, request.peer);
        call.reply().ok();
    }

    /// Parses the named arguments, which may come in any order.
    private static JobRequest parseJobRequest(Call call, Member member, String peerKeyword) {
        boolean isMirrored = call.session().mustObey();
        String name = null;
        NodeId peer = null;
        OwnedRanges owned = null;
        for (int index = 3; index < call.argCount(); ) {
            boolean hasName =
                    index + 1 < call.argCount() && call.length(index + 1) == NodeId.LENGTH;
            if (call.is(index, "SLOTSRANGE") && owned == null) {
                owned = parseRanges(call, member, index + 1);
                index = owned.end;
                continue;
            } else if (call.is(index, "NAME") && hasName && name == null) {
                name = ByteStrings.of(call.bytes(index + 1));
            } else if (call.is(index, peerKeyword) && hasName && peer == null) {
                if (!isMirrored) peer = parsePeer(call.text(index + 1), member);
            } else {
                throw CommandError.syntax();
            }
            index += 2;
        }
        if (name == null || owned == null || (peer == null && !isMirrored))
            throw CommandError.syntax();
        return new JobRequest(new MigrationSpec(name, owned.ranges), owned.owner, peer);
    }

    private static NodeId parsePeer(String name, Member member) {
        var peer = ClusterAccess.findNode(member, name);
        if (peer == null) throw new CommandError("ERR Target node does not know the source node");
        if (peer.equals(member.myId()))
            throw new CommandError("ERR Source node is target node itself");
        return peer;
    }

    /// Executes `FINISH STATE SUCCESS|FAILED NAME name [MESSAGE text]`.
    private static void finish(Call call, SlotMigrations migrations) {
        var fields = new TreeMap<String, String>();
        for (int index = 3; index < call.argCount(); index += 2) {
            var field = call.text(index).toUpperCase(Locale.ROOT);
            if (!List.of("STATE", "NAME", "MESSAGE").contains(field)
                    || index + 1 == call.argCount()
                    || fields.put(field, call.text(index + 1)) != null) throw CommandError.syntax();
        }
        var state = fields.getOrDefault("STATE", "");
        var name = fields.getOrDefault("NAME", "");
        boolean isSuccess = state.equalsIgnoreCase("SUCCESS");
        if (name.length() != NodeId.LENGTH || !(isSuccess || state.equalsIgnoreCase("FAILED")))
            throw CommandError.syntax();
        if (!call.session().mustObey()) throw new CommandError("ERR No such slot migration job");
        migrations.finishMirrored(name, isSuccess, fields.getOrDefault("MESSAGE", ""));
    }

    /// Executes `DEBUG SLOTMIGRATION PREVENT-PAUSE|PREVENT-FAILOVER|state 0|1` and `JOBS`. Valkey
    /// has only the first two.
    static void debug(Call call) {
        var migrations = ClusterAccess.slotMigrations(call);
        if (call.argCount() == 3) {
            if (!call.is(2, "JOBS")) throw CommandError.syntax();
            listJobs(call, migrations);
            return;
        }
        MigrationState state;
        if (call.is(2, "PREVENT-PAUSE")) {
            state = MigrationState.WAITING_TO_PAUSE;
        } else if (call.is(2, "PREVENT-FAILOVER")) {
            state = MigrationState.FAILOVER_GRANTED;
        } else {
            try {
                state = MigrationState.parseHoldable(call.text(2));
            } catch (IllegalArgumentException error) {
                throw new CommandError("ERR " + error.getMessage());
            }
        }
        migrations.setHeld(state, call.integer(3) != 0);
        call.reply().ok();
    }

    private static void listJobs(Call call, SlotMigrations migrations) {
        var statuses = migrations.statuses();
        call.reply().array(statuses.size());
        for (var status : statuses) {
            call.reply().array(3);
            call.reply().bulk(status.job().spec().rangesText());
            call.reply().bulk(status.job().spec().name());
            call.reply().bulk(status.job().state().id());
        }
    }
}
