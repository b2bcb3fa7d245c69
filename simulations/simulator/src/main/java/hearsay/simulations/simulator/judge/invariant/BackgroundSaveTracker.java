package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.serverlog.ServerEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Tracks RDB snapshots and AOF rewrites through the nodes' log lines, which are the same as in
/// Redis.
final class BackgroundSaveTracker {

    private enum State {
        IN_PROGRESS,
        COMPLETED,
        ABORTED
    }

    /// @param startNanos the time of the state that the file captures
    /// @param endNanos `Long.MAX_VALUE` while the save is in progress
    private record Save(boolean isSnapshot, State state, long startNanos, long endNanos) {

        Save(boolean isSnapshot, long startNanos) {
            this(isSnapshot, State.IN_PROGRESS, startNanos, Long.MAX_VALUE);
        }

        Save finish(State newState, long nanos) {
            return state == State.IN_PROGRESS
                    ? new Save(isSnapshot, newState, startNanos, nanos)
                    : this;
        }
    }

    private final Map<String, List<Save>> saves = new HashMap<>(); // never iterated

    void onLogEntry(EventLogEntry entry) {
        if (Incidents.isTermination(entry.type())) finish(entry, State.ABORTED);
        ServerEvent event = entry.serverEvent();
        switch (event) {
            case SNAPSHOT_STARTED, REWRITE_STARTED ->
                    saves.computeIfAbsent(entry.source(), _ -> new ArrayList<>())
                            .add(new Save(event == ServerEvent.SNAPSHOT_STARTED, entry.nanos()));
            case SAVE_FINISHED -> finish(entry, State.COMPLETED);
            case SAVE_FAILED -> finish(entry, State.ABORTED);
            default -> {}
        }
    }

    private void finish(EventLogEntry entry, State state) {
        var nodeSaves = saves.get(entry.source());
        if (nodeSaves != null) nodeSaves.add(nodeSaves.removeLast().finish(state, entry.nanos()));
    }

    /// Returns the start time of the last snapshot completed by the given time; `Long.MIN_VALUE` if
    /// there is none.
    long lastSnapshotNanos(String node, long nanos) {
        long last = Long.MIN_VALUE;
        for (var save : saves.getOrDefault(node, List.of())) {
            boolean isComplete = save.state() == State.COMPLETED && save.endNanos() <= nanos;
            if (save.isSnapshot() && isComplete) last = save.startNanos();
        }
        return last;
    }

    /// Returns when the last save before the given time ended, or that time itself if a save was in
    /// progress.
    long idleSinceNanos(String node, long nanos) {
        long since = Long.MIN_VALUE;
        for (var save : saves.getOrDefault(node, List.of())) {
            if (save.startNanos() <= nanos) since = Math.min(save.endNanos(), nanos);
        }
        return since;
    }
}
