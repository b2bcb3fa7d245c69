package hearsay.node.command.server;

import static hearsay.node.dispatch.Command.command;
import static hearsay.node.dispatch.Command.container;

import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.dispatch.HelpReply;
import hearsay.node.replication.Replication;
import hearsay.node.report.MemoryDoctor;
import hearsay.node.resp.Replies;
import hearsay.node.server.MemoryUsage;
import java.util.List;

/// MEMORY, which reports the node's memory usage.
///
/// Source: Redis documentation of MEMORY STATS, MEMORY USAGE.
public final class MemoryCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            container("MEMORY", -2, "",
                command("DOCTOR",        2, "",              "",     MemoryCommands::doctor),
                command("HELP",          2, "LOADING STALE", "",     MemoryCommands::help),
                command("MALLOC-STATS",  2, "",              "",     MemoryCommands::mallocStats),
                command("PURGE",         2, "",              "",     MemoryCommands::purge),
                command("STATS",         2, "",              "",     MemoryCommands::stats),
                command("USAGE",        -3, "READONLY",      "2 RO", MemoryCommands::usage)));
    // spotless:on

    private MemoryCommands() {}

    /// Executes MEMORY USAGE. SAMPLES is validated but ignored, because values track their own
    /// size.
    private static void usage(Call call) {
        for (int i = 3; i < call.argCount(); i++) {
            if (!call.is(i, "SAMPLES") || i + 1 == call.argCount()) throw CommandError.syntax();
            if (call.integer(++i) < 0) throw CommandError.syntax();
        }
        var entry = call.db().find(call.bytes(2));
        if (entry == null) {
            call.reply().nil();
        } else {
            call.reply().integer(MemoryUsage.of(entry));
        }
    }

    private static void stats(Call call) {
        var memory = call.server().memory();
        var heap = call.server().environment().machine().memory();
        long usedBytes = memory.used();
        long startupBytes = memory.startupBytes();
        long peakBytes = memory.peakBytes();
        long datasetBytes = memory.dataset();
        long keyCount = 0;
        var reply = call.reply();
        int mark = reply.mark();
        int pairCount = 0;
        pairCount += writePair(reply, "peak.allocated", peakBytes);
        pairCount += writePair(reply, "total.allocated", usedBytes);
        pairCount += writePair(reply, "startup.allocated", startupBytes);
        pairCount +=
                writePair(
                        reply,
                        "replication.backlog",
                        memory.counted(Replication.BACKLOG_MEMORY_NAME));
        pairCount += writePair(reply, "clients.slaves", memory.replicaBytes());
        pairCount += writePair(reply, "clients.normal", memory.clientBytes());
        pairCount += writePair(reply, "cluster.links", call.components().linkBufferBytes());
        pairCount += writePair(reply, "aof.buffer", memory.aofBufferBytes());
        pairCount += writePair(reply, "lua.caches", call.components().scripts().sourceBytes());
        pairCount +=
                writePair(reply, "functions.caches", call.components().functions().sourceBytes());
        for (var db : call.server().keyspaces().all()) {
            if (db.isEmpty()) continue;
            keyCount += db.size();
            long indexBytes = db.slotsMemory() + db.expiringMemory();
            reply.bulk("db." + db.index());
            reply.map(3);
            writePair(
                    reply,
                    "overhead.hashtable.main",
                    db.tableMemory() - indexBytes + db.entriesMemory());
            writePair(reply, "overhead.hashtable.expires", db.expiringMemory());
            writePair(reply, "overhead.hashtable.slot-to-keys", db.slotsMemory());
            pairCount++;
        }
        pairCount += writePair(reply, "overhead.total", usedBytes - datasetBytes);
        pairCount += writePair(reply, "keys.count", keyCount);
        pairCount +=
                writePair(
                        reply,
                        "keys.bytes-per-key",
                        keyCount == 0 ? 0 : (usedBytes - startupBytes) / keyCount);
        pairCount += writePair(reply, "dataset.bytes", datasetBytes);
        pairCount += writePair(reply, "dataset.percentage", memory.datasetPercent());
        pairCount += writePair(reply, "peak.percentage", 100.0 * usedBytes / peakBytes);
        pairCount += writePair(reply, "allocator.allocated", heap.used());
        pairCount += writePair(reply, "allocator.active", heap.committed());
        pairCount += writePair(reply, "allocator.resident", heap.committed());
        pairCount +=
                writeRatioAndBytes(reply, "allocator-fragmentation", heap.committed(), heap.used());
        pairCount += writeRatioAndBytes(reply, "allocator-rss", heap.committed(), heap.committed());
        pairCount += writeRatioAndBytes(reply, "rss-overhead", heap.resident(), heap.committed());
        pairCount += writePair(reply, "fragmentation", (double) heap.resident() / usedBytes);
        pairCount += writePair(reply, "fragmentation.bytes", heap.resident() - usedBytes);
        reply.finishMap(mark, pairCount);
    }

    private static int writeRatioAndBytes(
            Replies reply, String name, long reservedBytes, long usedBytes) {
        return writePair(reply, name + ".ratio", (double) reservedBytes / Math.max(1, usedBytes))
                + writePair(reply, name + ".bytes", reservedBytes - usedBytes);
    }

    private static int writePair(Replies reply, String name, long value) {
        reply.bulk(name);
        reply.integer(value);
        return 1;
    }

    private static int writePair(Replies reply, String name, double value) {
        reply.bulk(name);
        reply.number(value);
        return 1;
    }

    private static void doctor(Call call) {
        var server = call.server();
        var heap = server.environment().machine().memory();
        var report = MemoryDoctor.report(server.memory(), heap, server.sessions());
        call.reply().verbatim("txt", report);
    }

    private static void mallocStats(Call call) {
        call.reply().verbatim("txt", call.server().environment().machine().memoryReport());
    }

    private static void purge(Call call) {
        call.server().environment().machine().collectGarbage();
        call.reply().ok();
    }

    private static void help(Call call) {
        HelpReply.write(
                call,
                "MEMORY",
                "DOCTOR",
                "Return a report of memory problems.",
                "MALLOC-STATS",
                "Return statistics of the heap and the garbage collectors.",
                "PURGE",
                "Run the garbage collector and release unused memory.",
                "STATS",
                "Return a breakdown of memory usage.",
                "USAGE <key> [SAMPLES <count>]",
                "Return the bytes used by <key> and its value. <count> is ignored.");
    }
}
