package hearsay.simulations.step;

import hearsay.simulations.fault.MessageType;
import hearsay.simulations.protocol.Occurrence;
import hearsay.simulations.protocol.ProtocolEvents;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// The messages and events that steps can still see, and older ones for the diagram.
///
/// A step sees what has occurred since the previous one was met. One instant can have several
/// occurrences in any order, and each meets only one `expect`.
final class OccurrenceLog {
    private static final int MAX_TRACE_LENGTH = 300;
    private static final int MIN_COMPACTED_SIZE = 10_000;

    /// A step begins at most a few round trips after the previous one was met, so none looks
    /// further back.
    private static final long RETENTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    static final class Entry {
        final Occurrence occurrence;
        private final long number;
        private boolean isTaken;

        private Entry(Occurrence occurrence, long number) {
            this.occurrence = occurrence;
            this.number = number;
        }

        void take() {
            isTaken = true;
        }
    }

    private final Map<String, Boolean> routineByName = new TreeMap<>();
    private List<Entry> entries = new ArrayList<>();
    private int sizeLimit = MIN_COMPACTED_SIZE;
    private long count;
    private long firstVisible;
    private long cursorNanos;

    void add(Occurrence occurrence) {
        entries.add(new Entry(occurrence, count++));
        if (entries.size() > sizeLimit) compact(occurrence.nanos() - RETENTION_NANOS);
    }

    private void compact(long oldestNanos) {
        List<Entry> kept = new ArrayList<>();
        int oldCount = 0;
        for (Entry entry : entries.reversed())
            if (entry.occurrence.nanos() >= oldestNanos
                    || (isNotable(entry) && oldCount++ < MAX_TRACE_LENGTH)) kept.add(entry);
        entries = new ArrayList<>(kept.reversed());
        sizeLimit = Math.max(MIN_COMPACTED_SIZE, 2 * entries.size());
    }

    /// Returns the number that the next entry gets.
    long count() {
        return count;
    }

    /// Returns the entries from a number on that the current step can see.
    List<Entry> visibleFrom(long number) {
        List<Entry> visible = new ArrayList<>();
        for (Entry entry : entries.reversed()) {
            if (entry.number < Math.max(number, firstVisible)) break;
            if (!entry.isTaken && entry.occurrence.nanos() >= cursorNanos) visible.add(entry);
        }
        return visible.reversed();
    }

    void hideBefore(long nanos) {
        cursorNanos = Math.max(cursorNanos, nanos);
    }

    /// Hides all that has occurred so far, because it cannot be a result of what is done now.
    void hideAll(long nowNanos) {
        firstVisible = count;
        // The logs of real processes round their times down.
        hideBefore(nowNanos - TimeUnit.MILLISECONDS.toNanos(1));
    }

    boolean isRoutine(Occurrence occurrence) {
        return routineByName.computeIfAbsent(
                occurrence.name(),
                name ->
                        name.equals(ProtocolEvents.LOG)
                                || MessageType.find(name)
                                        .filter(MessageType::isRoutine)
                                        .isPresent());
    }

    private boolean isNotable(Entry entry) {
        return entry.isTaken || !isRoutine(entry.occurrence);
    }

    /// Returns the last occurrences. Routine ones are left out unless they met a step, or are
    /// relevant and recent.
    List<Occurrence> trace(Predicate<Occurrence> isRelevant) {
        List<Occurrence> last =
                entries.reversed().stream()
                        .filter(entry ->
                                isNotable(entry)
                                        || (entry.occurrence.nanos() >= cursorNanos
                                                && isRelevant.test(entry.occurrence)))
                        .limit(MAX_TRACE_LENGTH)
                        .map(entry -> entry.occurrence)
                        .toList();
        return last.reversed().stream()
                .sorted(Comparator.comparingLong(Occurrence::nanos))
                .toList();
    }
}
