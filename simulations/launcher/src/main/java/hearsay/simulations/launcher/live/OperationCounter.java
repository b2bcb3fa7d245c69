package hearsay.simulations.launcher.live;

import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Counts each master's client operations, using INFO commandstats.
///
/// Commands from nodes, Sentinels and the page's own probes are excluded, so a cluster without
/// clients shows no operations. Extra load that the user requested is included.
final class OperationCounter {

    private static final Pattern LINE = Pattern.compile("cmdstat_([^:|]+)[^:]*:calls=([0-9]+),.*");

    /// Commands that are not data operations by clients. PUBLISH is listed because Sentinels use it
    /// to announce themselves.
    private static final Set<String> EXCLUDED_COMMANDS =
            new TreeSet<>(
                    List.of(
                            "acl",
                            "asking",
                            "auth",
                            "client",
                            "cluster",
                            "command",
                            "config",
                            "debug",
                            "hello",
                            "info",
                            "latency",
                            "memory",
                            "migrate",
                            "ping",
                            "psync",
                            "publish",
                            "readonly",
                            "replconf",
                            "restore",
                            "restore-asking",
                            "role",
                            "select",
                            "slowlog",
                            "subscribe",
                            "sync"));

    /// The counters for one process.
    private static final class ProcessCounters {
        long clientOperations = -1;
        long probeWrites;
        long lastPollNanos = Long.MIN_VALUE;
    }

    private final ClientMetrics metrics;
    private final LongSupplier nanos;
    private final Map<LaunchedMember, ProcessCounters> processes = new LinkedHashMap<>();

    OperationCounter(ClientMetrics metrics, LongSupplier nanos) {
        this.metrics = metrics;
        this.nanos = nanos;
    }

    /// Records a probe write, and polls the node's statistics over this connection if that is due.
    ///
    /// @param isLoad true if the write is part of the extra load that the user requested
    void onProbeWrite(LaunchedMember node, boolean isLoad, RespConnection connection)
            throws IOException {
        if (recordWriteAndCheckDue(node, isLoad))
            report(node, countOperations(connection.call("INFO", "commandstats")));
    }

    private synchronized boolean recordWriteAndCheckDue(LaunchedMember node, boolean isLoad) {
        ProcessCounters counters = processes.computeIfAbsent(node, _ -> new ProcessCounters());
        if (!isLoad) counters.probeWrites++;
        long now = nanos.getAsLong();
        if (now < counters.lastPollNanos + ClientMetrics.BUCKET_NANOS) return false;
        counters.lastPollNanos = now;
        return true;
    }

    /// Reports the operations since the last poll. Operations before the first poll and resets by
    /// CONFIG RESETSTAT are ignored.
    private synchronized void report(LaunchedMember node, long totalCalls) {
        ProcessCounters counters = processes.computeIfAbsent(node, _ -> new ProcessCounters());
        long clientOperations = totalCalls - counters.probeWrites;
        if (counters.clientOperations >= 0 && clientOperations > counters.clientOperations)
            metrics.recordOperations(
                    Integer.toString(node.port()), clientOperations - counters.clientOperations);
        counters.clientOperations = Math.max(0, clientOperations);
        counters.probeWrites = Math.min(counters.probeWrites, totalCalls);
    }

    /// Returns the total number of calls to data commands.
    static long countOperations(String commandstats) {
        long sum = 0;
        for (String line : commandstats.lines().toList()) {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches() && !EXCLUDED_COMMANDS.contains(matcher.group(1)))
                sum += Long.parseLong(matcher.group(2));
        }
        return sum;
    }
}
