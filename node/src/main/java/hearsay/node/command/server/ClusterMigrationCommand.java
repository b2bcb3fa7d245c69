package hearsay.node.command.server;

import hearsay.gossip.member.Member;
import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.CommandError;
import hearsay.node.slotmigration.ImportTasks;
import java.util.function.Predicate;

/// Redis 8's CLUSTER MIGRATION: IMPORT, STATUS and CANCEL.
///
/// Source: Redis' documentation and the replies of a running Redis 8.8.
final class ClusterMigrationCommand {

    private ClusterMigrationCommand() {}

    static void migration(Call call) {
        var member = ClusterAccess.of(call).member();
        var tasks = call.components().importTasks();
        if (tasks == null) throw new CommandError("ERR This instance has cluster support disabled");
        if (call.is(2, "IMPORT")) startImport(call, member, tasks);
        else if (call.is(2, "STATUS")) status(call, tasks);
        else if (call.is(2, "CANCEL"))
            call.reply().integer(tasks.cancel(parseIds(call), "user request") ? 1 : 0);
        else throw unknownArgument();
    }

    private static void startImport(Call call, Member member, ImportTasks tasks) {
        if (call.argCount() % 2 == 0) throw wrongArity();
        var slots = parseSlots(call);
        if (!member.isMaster())
            throw new CommandError("ERR slot migration not allowed on replica.");
        requireStableSlots(member);
        var active = tasks.activeSpec();
        for (var range : slots.ranges()) {
            if (active != null
                    && tasks.isImporting()
                    && active.ranges().stream()
                            .anyMatch(other ->
                                    other.last() >= range.first()
                                            && other.first() <= range.last())) {
                throw new CommandError(
                        "ERR overlapping import exists for slot range: "
                                + range.first()
                                + "-"
                                + range.last());
            }
        }
        var source = sourceOf(slots, member);
        if (active != null) throw new CommandError("ERR another ASM task is already in progress");
        var spec = new MigrationSpec(NodeId.random(call.random()).hex(), slots.ranges());
        tasks.start(spec, source);
        call.reply().bulk(spec.name());
    }

    static void requireStableSlots(Member member) {
        if (!member.openSlots().isEmpty())
            throw new CommandError(
                    "ERR all slot states must be STABLE to start a slot migration task.");
    }

    private static SlotSet parseSlots(Call call) {
        var slots = new SlotSet.Builder();
        for (int index = 3; index < call.argCount(); index += 2) {
            int first = ClusterAccess.slot(call, index);
            int last = ClusterAccess.slot(call, index + 1);
            if (first > last) {
                throw new CommandError(
                        "ERR start slot number %s is greater than end slot number %s"
                                .formatted(first, last));
            }
            for (int slot = first; slot <= last; slot++) {
                if (slots.contains(slot))
                    throw new CommandError("ERR Slot " + slot + " specified multiple times");
                slots.add(slot);
            }
        }
        return slots.build();
    }

    private static NodeId sourceOf(SlotSet slots, Member member) {
        for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1))
            if (member.ownerOf(slot) == null)
                throw new CommandError("ERR slot has no owner: " + slot);
        var source = member.ownerOf(slots);
        if (source == null) throw new CommandError("ERR slots belong to different source nodes");
        if (source.equals(member.myId()))
            throw new CommandError("ERR this node is already the owner of the slot range");
        return source;
    }

    /// Parses `ID id` or `ALL`.
    private static Predicate<String> parseIds(Call call) {
        boolean isAll = call.is(3, "ALL");
        if (!isAll && !call.is(3, "ID")) throw unknownArgument();
        if (call.argCount() != (isAll ? 4 : 5)) throw wrongArity();
        return isAll ? _ -> true : call.text(4)::equals;
    }

    private static void status(Call call, ImportTasks tasks) {
        var ids = parseIds(call);
        var matching =
                tasks.statuses().stream()
                        .filter(task -> ids.test(task.spec().name()))
                        .limit(call.is(3, "ALL") ? Long.MAX_VALUE : 1)
                        .toList();
        var reply = call.reply();
        reply.array(matching.size());
        for (var task : matching) {
            reply.map(12);
            ClusterQueries.writeField(reply, "id", task.spec().name());
            ClusterQueries.writeField(reply, "slots", task.spec().rangesText());
            ClusterQueries.writeField(reply, "source", task.peers().source().hex());
            ClusterQueries.writeField(reply, "dest", task.peers().target().hex());
            ClusterQueries.writeField(reply, "operation", task.isImport() ? "import" : "migrate");
            ClusterQueries.writeField(reply, "state", task.state().id());
            ClusterQueries.writeField(reply, "last_error", task.lastError());
            ClusterQueries.writeField(reply, "retries", task.retries());
            ClusterQueries.writeField(reply, "create_time", task.createdMillis());
            ClusterQueries.writeField(reply, "start_time", task.startMillis());
            ClusterQueries.writeField(reply, "end_time", task.endMillis());
            ClusterQueries.writeField(reply, "write_pause_ms", task.pauseMillis());
        }
    }

    private static CommandError unknownArgument() {
        return new CommandError("ERR unknown argument");
    }

    private static CommandError wrongArity() {
        return new CommandError("ERR wrong number of arguments for 'cluster|migration' command");
    }
}
