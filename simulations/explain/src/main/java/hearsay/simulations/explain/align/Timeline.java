package hearsay.simulations.explain.align;

import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The events of all logs on one clock, and the nodes that they are about. Every query returns
/// events in the order of time, and takes logarithmic time to find the first.
public final class Timeline {

    private static final Comparator<Event> BY_TIME = Comparator.comparingLong(Event::millis);

    private final List<NodeLog> logs;
    private final Map<NodeLog, Alignment> alignments;
    private final Nodes nodes = new Nodes();
    private final List<Event> events = new ArrayList<>();
    private final Map<Signal, List<Event>> bySignal = new EnumMap<>(Signal.class);
    private final Map<NodeLog, List<Event>> byLog = new HashMap<>(); // never iterated
    private final Map<Key, List<Event>> byLogAndSignal = new HashMap<>(); // never iterated

    private record Key(NodeLog log, Signal signal) {}

    private Timeline(List<NodeLog> logs) {
        this.logs = logs;
        alignments = ClockAligner.align(logs);
        for (NodeLog log : logs) events.addAll(log.events());
        events.sort(BY_TIME);
        for (Event event : events) {
            bySignal.computeIfAbsent(event.signal(), _ -> new ArrayList<>()).add(event);
            byLog.computeIfAbsent(event.log(), _ -> new ArrayList<>()).add(event);
            byLogAndSignal
                    .computeIfAbsent(new Key(event.log(), event.signal()), _ -> new ArrayList<>())
                    .add(event);
        }
    }

    /// Aligns the clocks of the logs, and identifies their nodes.
    public static Timeline of(List<NodeLog> logs) {
        var timeline = new Timeline(logs);
        new NodeIdentifier(timeline).identifyAll();
        return timeline;
    }

    public List<NodeLog> logs() {
        return logs;
    }

    public Nodes nodes() {
        return nodes;
    }

    public Alignment alignmentOf(NodeLog log) {
        return Objects.requireNonNull(alignments.get(log));
    }

    /// Returns whether the order of two logs' events is known, if they are over a second apart.
    public boolean areAligned(NodeLog first, NodeLog second) {
        Alignment one = alignmentOf(first);
        Alignment other = alignmentOf(second);
        return first.equals(second)
                || (one.group() == other.group() && one.isSure() && other.isSure());
    }

    /// Returns the node that has written an event.
    public Node writerOf(Event event) {
        return nodes.of(event.log());
    }

    /// Returns the node that the first value of an event names.
    public Node subjectOf(Event event) {
        return nodes.of(event.value(0));
    }

    public Stream<Event> all(Signal... signals) {
        return between(Long.MIN_VALUE, Long.MAX_VALUE, signals);
    }

    /// Returns the events of a period, which includes both ends; those of all signals if none is
    /// given.
    public Stream<Event> between(long fromMillis, long toMillis, Signal... signals) {
        if (signals.length == 0) return slice(events, fromMillis, toMillis).stream();
        return merge(
                Stream.of(signals).map(signal -> bySignal.getOrDefault(signal, List.of())),
                fromMillis,
                toMillis);
    }

    /// Like [#between], in one log.
    public Stream<Event> in(NodeLog log, long fromMillis, long toMillis, Signal... signals) {
        if (signals.length == 0) return slice(eventsOf(log), fromMillis, toMillis).stream();
        return merge(Stream.of(signals).map(signal -> eventsOf(log, signal)), fromMillis, toMillis);
    }

    /// Returns a log's last event up to a time, of any signal if none is given.
    public Optional<Event> lastIn(NodeLog log, long toMillis, Signal... signals) {
        Stream<List<Event>> lists =
                signals.length == 0
                        ? Stream.of(eventsOf(log))
                        : Stream.of(signals).map(signal -> eventsOf(log, signal));
        return lists.map(list -> slice(list, Long.MIN_VALUE, toMillis))
                .filter(list -> !list.isEmpty())
                .map(List::getLast)
                .max(BY_TIME.thenComparingLong(event -> event.line().position()));
    }

    /// Returns a log's first event from a time on, of any signal if none is given.
    public Optional<Event> firstIn(NodeLog log, long fromMillis, Signal... signals) {
        Stream<List<Event>> lists =
                signals.length == 0
                        ? Stream.of(eventsOf(log))
                        : Stream.of(signals).map(signal -> eventsOf(log, signal));
        return lists.flatMap(list -> slice(list, fromMillis, Long.MAX_VALUE).stream().limit(1))
                .min(BY_TIME.thenComparingLong(event -> event.line().position()));
    }

    /// Returns the master to which a replica had last connected before an event of its log, or else
    /// the one to which it reconnects at once.
    public Optional<Node> masterAt(Event event) {
        Optional<Event> before = lastIn(event.log(), event.millis() - 1, Signal.CONNECTING);
        if (before.isPresent() || !event.is(Signal.MASTER_LOST, Signal.MASTER_SILENT))
            return before.map(this::subjectOf);
        return firstIn(event.log(), event.millis(), Signal.CONNECTING)
                .filter(next -> next.millis() - event.millis() <= 1500)
                .map(this::subjectOf);
    }

    private List<Event> eventsOf(NodeLog log) {
        return byLog.getOrDefault(log, List.of());
    }

    private List<Event> eventsOf(NodeLog log, Signal signal) {
        return byLogAndSignal.getOrDefault(new Key(log, signal), List.of());
    }

    private static Stream<Event> merge(Stream<List<Event>> lists, long fromMillis, long toMillis) {
        List<List<Event>> slices =
                lists.map(list -> slice(list, fromMillis, toMillis))
                        .filter(list -> !list.isEmpty())
                        .toList();
        return slices.size() == 1
                ? slices.getFirst().stream()
                : slices.stream().flatMap(List::stream).sorted(BY_TIME);
    }

    private static List<Event> slice(List<Event> sorted, long fromMillis, long toMillis) {
        int from = countBefore(sorted, fromMillis);
        int to = toMillis == Long.MAX_VALUE ? sorted.size() : countBefore(sorted, toMillis + 1);
        return sorted.subList(from, Math.max(from, to));
    }

    private static int countBefore(List<Event> sorted, long millis) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted.get(middle).millis() < millis) low = middle + 1;
            else high = middle;
        }
        return low;
    }
}
