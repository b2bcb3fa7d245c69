package hearsay.simulations.simulator.run.step;

import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.observer.protocol.ProtocolEvents;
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
///
/// A repeated `send` is met at an unknown moment between its last two attempts:
///
/// ```
/// ROLE: slave      auth-ack     elected      state-ok elsewhere      ROLE: master
/// ─────┼──────────────┼────────────┼─────────────────┼────────────────────┼─────►
///      gap begins                  last event of the polled node          cursor
/// ```
///
/// The gap is hidden, but an `expect` may [reopen][#reopenGap] it from the last event of the polled
/// node, which is taken to have changed the reply.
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

    /// The time from a node's last failed attempt until its matching reply.
    private record Gap(int node, long fromNanos, long toNanos) {}

    private final List<Gap> gaps = new ArrayList<>();
    private final Map<String, Boolean> routineByName = new TreeMap<>();
    private List<Entry> entries = new ArrayList<>();
    private int sizeLimit = MIN_COMPACTED_SIZE;
    private long count;
    private long firstVisible;
    private long cursorNanos;

    // The values of firstVisible and cursorNanos without the repetitions of a send.
    private long firstReopenable;
    private long reopenableNanos;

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
        reopenableNanos = Math.max(reopenableNanos, nanos);
    }

    /// Hides all that has occurred so far, because it cannot be a result of what is done now.
    void hideAll(long nowNanos) {
        hideEarlierAttempts(nowNanos);
        firstReopenable = firstVisible;
        reopenableNanos = cursorNanos;
        gaps.clear();
    }

    /// Hides all that has occurred so far, unless a gap is reopened.
    void hideEarlierAttempts(long nowNanos) {
        firstVisible = count;
        // The logs of real processes round their times down.
        cursorNanos = Math.max(cursorNanos, nowNanos - TimeUnit.MILLISECONDS.toNanos(1));
    }

    void addGap(int node, long fromNanos, long toNanos) {
        gaps.add(new Gap(node, fromNanos, toNanos));
    }

    /// Returns the hidden occurrences between the last two attempts. Heartbeats are left out,
    /// because a step can wait for the next.
    List<Occurrence> inGap() {
        if (gaps.isEmpty()) return List.of();
        long fromNanos = gaps.stream().mapToLong(Gap::fromNanos).reduce(reopenableNanos, Math::max);
        return entries.stream()
                .filter(entry ->
                        entry.number >= firstReopenable && entry.occurrence.nanos() >= fromNanos)
                .filter(entry ->
                        entry.number < firstVisible || entry.occurrence.nanos() < cursorNanos)
                .map(entry -> entry.occurrence)
                .filter(each -> !each.isMessage() || !isRoutine(each))
                .toList();
    }

    /// Returns the time by which each polled node had changed its reply.
    long changedNanos() {
        return gaps.stream().mapToLong(this::lastEventNanos).reduce(reopenableNanos, Math::max);
    }

    /// A log line counts only if the node has no other event. Without either, nothing shows an
    /// earlier change than the reply itself.
    private long lastEventNanos(Gap gap) {
        return entries.stream()
                .map(entry -> entry.occurrence)
                .filter(each -> each.node() == gap.node && !each.isMessage())
                .filter(each -> each.nanos() >= gap.fromNanos && each.nanos() <= gap.toNanos)
                .max(
                        Comparator.comparing((Occurrence each) -> !isRoutine(each))
                                .thenComparingLong(Occurrence::nanos))
                .map(Occurrence::nanos)
                .orElse(gap.toNanos);
    }

    void reopenGap() {
        firstVisible = firstReopenable;
        cursorNanos = changedNanos();
        gaps.clear();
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
