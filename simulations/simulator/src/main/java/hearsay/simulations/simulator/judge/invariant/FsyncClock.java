package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.ServerEvent;
import hearsay.simulations.observer.status.Durability.PersistenceMode;
import hearsay.simulations.observer.status.InspectedNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Measures the time in which each node could bring its AOF to disk. Only that time counts towards
/// the guarantee of `appendfsync`.
///
/// No data reaches the disk while writes to the file fail. With `everysec`, the event loop starts
/// each fsync by the wall clock. It starts none while it is paused or in a slow command, or until a
/// clock that was set back has caught up.
///
/// Source: `flushAppendOnlyFile` in aof.c of Redis 7.2.
final class FsyncClock {

    private static final class Writer {
        final InspectedNode node;

        /// The times from which the node could (true) or could not (false) sync.
        final TreeMap<Long, Boolean> changes = new TreeMap<>(Map.of(Long.MIN_VALUE, true));

        long latestWallNanos = Long.MIN_VALUE;
        boolean isPaused;
        boolean isTimerLate;
        boolean isFailing;

        Writer(InspectedNode node) {
            this.node = node;
        }

        void update(long nanos) {
            boolean needsTimer = node.durability().mode() == PersistenceMode.SYNCED_EVERY_SECOND;
            boolean canSync = !isFailing && !(needsTimer && (isPaused || isTimerLate));
            if (canSync != changes.lastEntry().getValue()) changes.put(nanos, canSync);
        }
    }

    private final Map<String, Writer> writers = new TreeMap<>();

    FsyncClock(List<? extends InspectedNode> nodes) {
        for (var node : nodes) {
            var mode = node.durability().mode();
            if (mode == PersistenceMode.SYNCED_EVERY_SECOND || mode == PersistenceMode.SYNCED_BY_OS)
                writers.put(node.name(), new Writer(node));
        }
    }

    void onLogEntry(EventLogEntry entry) {
        Writer writer = writers.get(entry.source());
        if (writer == null) return;
        boolean hasExited = Incidents.isTermination(entry.type());
        ServerEvent event = entry.serverEvent();
        if (entry.is(WorldEvent.PAUSE)) writer.isPaused = true;
        if (entry.is(WorldEvent.RESUME) || hasExited) writer.isPaused = false;
        if (event == ServerEvent.AOF_FAILED) writer.isFailing = true;
        if (event == ServerEvent.AOF_RECOVERED || event == ServerEvent.SAVE_FINISHED || hasExited)
            writer.isFailing = false;
        if (hasExited) writer.latestWallNanos = Long.MIN_VALUE;
        writer.update(entry.nanos());
    }

    void onTick(long nanos) {
        for (Writer writer : writers.values()) {
            long wallNanos = nanos + writer.node.clockErrorNanos();
            writer.isTimerLate =
                    writer.node.isMissingTimers() || wallNanos < writer.latestWallNanos;
            writer.latestWallNanos = Math.max(writer.latestWallNanos, wallNanos);
            writer.update(nanos);
        }
    }

    /// Returns the time that a node had to sync a write before its exit.
    long nanosToSync(long writtenNanos, Incidents.Incident exit) {
        Writer writer = writers.get(exit.subject());
        if (writer == null) return Math.max(0, exit.nanos() - writtenNanos);
        long total = 0;
        long until = exit.nanos();
        for (var change : writer.changes.headMap(until, false).descendingMap().entrySet()) {
            if (until <= writtenNanos) break;
            long from = Math.max(writtenNanos, change.getKey());
            if (change.getValue()) total += until - from;
            until = from;
        }
        return total;
    }
}
