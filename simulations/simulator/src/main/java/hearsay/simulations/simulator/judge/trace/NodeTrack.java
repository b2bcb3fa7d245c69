package hearsay.simulations.simulator.judge.trace;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.trace.TraceWriter.Slice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A node's state over time, as nested slices of a trace track.
///
/// ```
///   |------- master -------||-- down --||------------- replica -------------|
///        |-- partitioned --|                |- paused -|  |- cluster_state:fail -|
/// ```
///
/// The nesting order is role, partitioned, paused, `cluster_state:fail`. Slices on one track must
/// not cross, so when an outer slice ends, the inner ones end with it and are reopened if they
/// still apply.
final class NodeTrack {

    private static final Set<StateKind> DRAWN =
            Set.of(
                    StateKind.DOWN,
                    StateKind.REPLICA,
                    StateKind.PAUSED,
                    StateKind.STALLED,
                    StateKind.REFUSING);

    /// A slice that has not ended.
    private record Open(String name, long fromNanos) {}

    private final int track;
    private final List<Slice> slices = new ArrayList<>();
    private final List<Open> openSlices = new ArrayList<>();

    private NodeTrack(int track) {
        this.track = track;
    }

    /// Returns the slices of a node, outer slices before inner ones.
    static List<Slice> slicesOf(Timeline timeline, String node, int track, long untilNanos) {
        var partitions =
                timeline.all(State.Impaired.class).stream()
                        .filter(span ->
                                span.state().reach() == State.Reach.PARTITION
                                        && span.state().targets().contains(node));
        List<Span<?>> spans =
                Stream.concat(
                                timeline.of(node).stream()
                                        .filter(span -> DRAWN.contains(span.kind())),
                                partitions)
                        .toList();
        var builder = new NodeTrack(track);
        builder.update(List.of(), 0);
        spans.stream()
                .flatMap(span -> Stream.of(span.fromNanos(), span.untilNanos()))
                .filter(nanos -> nanos >= 0 && nanos < untilNanos)
                .sorted()
                .distinct()
                .forEach(nanos ->
                        builder.update(
                                spans.stream()
                                        .filter(span -> span.isActiveAt(nanos))
                                        .map(Span::kind)
                                        .toList(),
                                nanos));
        builder.close(0, untilNanos);
        builder.slices.sort(
                Comparator.comparingLong(Slice::fromNanos)
                        .thenComparing(Comparator.comparingLong(Slice::toNanos).reversed()));
        return builder.slices;
    }

    private void update(List<StateKind> active, long nanos) {
        List<String> names = new ArrayList<>();
        names.add(
                active.contains(StateKind.DOWN)
                        ? "down"
                        : active.contains(StateKind.REPLICA) ? "replica" : "master");
        if (active.contains(StateKind.FAULT)) names.add("partitioned");
        if (active.contains(StateKind.PAUSED) || active.contains(StateKind.STALLED))
            names.add("paused");
        if (active.contains(StateKind.REFUSING)) names.add("cluster_state:fail");
        int commonDepth = 0;
        while (commonDepth < Math.min(names.size(), openSlices.size())
                && names.get(commonDepth).equals(openSlices.get(commonDepth).name())) commonDepth++;
        close(commonDepth, nanos);
        for (String name : names.subList(commonDepth, names.size()))
            openSlices.add(new Open(name, nanos));
    }

    /// Closes the open slices at this depth and deeper.
    private void close(int depth, long nanos) {
        while (openSlices.size() > depth) {
            Open last = openSlices.removeLast();
            if (nanos > last.fromNanos())
                slices.add(new Slice(track, last.name(), last.fromNanos(), nanos));
        }
    }
}
