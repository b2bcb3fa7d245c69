package hearsay.node.server;

import hearsay.node.config.Settings;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Per-command and per-error-code counters: the commandstats and errorstats sections of INFO.
///
/// Commands are identified by their number in the command table, so counting is an array increment.
///
/// Source: Redis documentation of INFO, "commandstats" and "errorstats".
public final class CommandStatistics {

    /// The counters of one command.
    ///
    /// @param calls the number of executions
    /// @param nanos the total execution time
    /// @param rejected the number of calls rejected before execution
    /// @param failed the number of executions that returned an error
    public record Counters(long calls, long nanos, long rejected, long failed) {

        /// Returns whether all counts are zero.
        public boolean isEmpty() {
            return (calls | rejected | failed) == 0;
        }

        public long micros() {
            return nanos / 1000;
        }
    }

    private long[] calls = new long[0];
    private long[] nanos = new long[0];
    private long[] rejected = new long[0];
    private long[] failed = new long[0];
    private @Nullable LatencyHistogram[] latencies = new LatencyHistogram[0];
    private long totalNanos;
    private boolean trackingLatency;
    private final SortedMap<String, Long> errors = new TreeMap<>();

    /// Allocates counters for command numbers 0 to `count - 1`.
    public void ensureCapacity(int count) {
        if (count <= calls.length) return;
        calls = Arrays.copyOf(calls, count);
        nanos = Arrays.copyOf(nanos, count);
        rejected = Arrays.copyOf(rejected, count);
        failed = Arrays.copyOf(failed, count);
        latencies = Arrays.copyOf(latencies, count);
    }

    /// Applies `latency-tracking`, which enables the per-command histograms, now and whenever it
    /// changes.
    void watchSettings(Settings settings) {
        settings.applyAndWatch(
                List.of("latency-tracking"),
                changed -> trackingLatency = changed.server().latencyTracking());
    }

    /// Records an execution of a command.
    public void recordCall(int commandId, long durationNanos) {
        calls[commandId]++;
        nanos[commandId] += durationNanos;
        totalNanos += durationNanos;
        if (trackingLatency) histogram(commandId).add(durationNanos);
    }

    private LatencyHistogram histogram(int commandId) {
        var existing = latencies[commandId];
        if (existing != null) return existing;
        var created = new LatencyHistogram();
        latencies[commandId] = created;
        return created;
    }

    /// Returns the latency histogram of a command, or null if no call was measured.
    public @Nullable LatencyHistogram latency(int commandId) {
        return latencies[commandId];
    }

    /// Returns the given latency percentiles of a command in microseconds, or an empty list if no
    /// call was measured.
    public List<Double> latencyMicros(int commandId, List<Double> percentiles) {
        var latency = latencies[commandId];
        if (latency == null) return List.of();
        return percentiles.stream().map(p -> latency.percentile(p) / 1000.0).toList();
    }

    /// Records a call that was rejected before execution.
    public void rejected(int commandId) {
        rejected[commandId]++;
    }

    /// Records an execution that returned an error.
    public void failed(int commandId) {
        failed[commandId]++;
    }

    /// Records an error reply.
    ///
    /// @param text the whole error; its first word is the code: `WRONGTYPE Operation against …`
    public void recordError(String text) {
        int space = text.indexOf(' ');
        // A one-word error has no code; Redis counts it as ERR.
        errors.merge(space < 0 || space > 31 ? "ERR" : text.substring(0, space), 1L, Long::sum);
    }

    public Counters of(int commandId) {
        return new Counters(
                calls[commandId], nanos[commandId], rejected[commandId], failed[commandId]);
    }

    /// Returns the total execution time of all commands in microseconds.
    public long micros() {
        return totalNanos / 1000;
    }

    /// Returns the number of error replies per error code, sorted by code.
    public SortedMap<String, Long> errors() {
        return Collections.unmodifiableSortedMap(errors);
    }

    /// Resets all counters for CONFIG RESETSTAT.
    public void reset() {
        Arrays.fill(calls, 0);
        Arrays.fill(nanos, 0);
        totalNanos = 0;
        Arrays.fill(rejected, 0);
        Arrays.fill(failed, 0);
        Arrays.fill(latencies, null);
        errors.clear();
    }
}
