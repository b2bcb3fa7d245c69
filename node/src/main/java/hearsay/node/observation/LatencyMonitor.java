package hearsay.node.observation;

import java.util.ArrayList;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Records latencies that reach `latency-monitor-threshold`, by event name: `command`,
/// `fast-command`, `expire-cycle` …
///
/// Source: Redis documentation, "Redis latency monitoring".
public final class LatencyMonitor {

    private final SortedMap<String, LatencyHistory> events = new TreeMap<>();
    private long thresholdMillis;

    /// @param millis the minimum latency that is recorded; 0 disables the monitor
    public void setThresholdMillis(long millis) {
        thresholdMillis = millis;
    }

    public long thresholdMillis() {
        return thresholdMillis;
    }

    /// Returns whether the monitor is enabled. If not, callers can skip measuring.
    public boolean isEnabled() {
        return thresholdMillis > 0;
    }

    /// Records an event's duration if it reaches the threshold.
    public void add(String event, long nanos, long unixSeconds) {
        long millis = nanos / 1_000_000;
        if (!isEnabled() || millis < thresholdMillis) return;
        events.computeIfAbsent(event, _ -> new LatencyHistory()).add(unixSeconds, millis);
    }

    /// Returns the history of each event, sorted by name.
    public Map<String, LatencyHistory> events() {
        return java.util.Collections.unmodifiableMap(events);
    }

    public @Nullable LatencyHistory of(String event) {
        return events.get(event);
    }

    /// Clears all events and returns how many there were.
    public int resetAll() {
        int count = events.size();
        events.clear();
        return count;
    }

    /// Clears an event, matching its name case-insensitively, and returns the number of events
    /// cleared.
    public int reset(String event) {
        var names = new ArrayList<>(events.keySet());
        names.removeIf(name -> !name.equalsIgnoreCase(event));
        names.forEach(events::remove);
        return names.size();
    }
}
