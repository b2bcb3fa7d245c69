package hearsay.simulations.observer.timeline;

import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.NodeNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// The history of a run or of a live cluster, as spans in the order of their starts. It is the only
/// reading of the event log that metrics, answers and pages use.
public final class Timeline {
    private final List<Span<?>> spans;
    private final SortedMap<String, List<Span<?>>> bySubject = new TreeMap<>();
    private final Map<Class<?>, List<Span<?>>> byType = new HashMap<>(); // never iterated

    private Timeline(Stream<Span<?>> unordered) {
        spans = unordered.sorted(Comparator.comparingLong(Span::fromNanos)).toList();
        for (Span<?> span : spans) {
            bySubject.computeIfAbsent(span.subject(), _ -> new ArrayList<>()).add(span);
            byType.computeIfAbsent(span.state().getClass(), _ -> new ArrayList<>()).add(span);
        }
    }

    public static Timeline of(EventLog log) {
        return of(log.entries(), log.names());
    }

    public static Timeline of(List<EventLogEntry> entries, NodeNames names) {
        return new Timeline(StateReader.read(entries, names).stream());
    }

    /// Adds spans that the event log does not show.
    public Timeline plus(List<Span<?>> others) {
        return new Timeline(Stream.concat(spans.stream(), others.stream()));
    }

    /// Returns the history as it was before some time.
    public Timeline before(LongPredicate isTooLate) {
        return new Timeline(
                spans.stream()
                        .takeWhile(span -> !isTooLate.test(span.fromNanos()))
                        .map(span ->
                                isTooLate.test(span.untilNanos())
                                        ? span.endedAt(Span.OPEN)
                                        : span));
    }

    public List<Span<?>> spans() {
        return spans;
    }

    /// Returns the spans that a reader sees, from some time on.
    public List<Span<?>> listedSince(long nanos) {
        return spans.stream()
                .filter(span -> span.fromNanos() >= nanos && span.kind() != StateKind.UNLISTED)
                .toList();
    }

    /// Returns the subjects that have a span, ordered by name.
    public List<String> subjects() {
        return List.copyOf(bySubject.keySet());
    }

    public List<Span<?>> of(String subject) {
        return Collections.unmodifiableList(bySubject.getOrDefault(subject, List.of()));
    }

    public <S extends State> List<Span<S>> all(Class<S> type) {
        return select(byType.getOrDefault(type, List.of()), type);
    }

    public <S extends State> List<Span<S>> all(String subject, Class<S> type) {
        return select(of(subject), type);
    }

    /// Returns the first state of a type that [touches][Span#touches] a time.
    public <S extends State> Optional<S> at(long nanos, String subject, Class<S> type) {
        return all(subject, type).stream()
                .filter(span -> span.touches(nanos))
                .findFirst()
                .map(Span::state);
    }

    public boolean isAt(long nanos, String subject, Class<? extends State> type) {
        return at(nanos, subject, type).isPresent();
    }

    /// Returns when a subject first enters a state at or after some time; [Span#OPEN] if it never
    /// does.
    public long next(long nanos, String subject, Class<? extends State> type) {
        return all(subject, type).stream()
                .mapToLong(Span::fromNanos)
                .filter(from -> from >= nanos)
                .findFirst()
                .orElse(Span.OPEN);
    }

    /// Returns when the process that runs at some time has started; 0 if it has run since the
    /// setup.
    public long startedNanos(long nanos, String node) {
        return all(node, State.Up.class).stream()
                .mapToLong(Span::fromNanos)
                .filter(from -> from <= nanos)
                .reduce(0, Math::max);
    }

    @SuppressWarnings("unchecked")
    private static <S extends State> List<Span<S>> select(List<Span<?>> some, Class<S> type) {
        return some.stream()
                .filter(span -> type.isInstance(span.state()))
                .map(span -> (Span<S>) span)
                .toList();
    }
}
