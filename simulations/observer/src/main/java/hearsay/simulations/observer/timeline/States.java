package hearsay.simulations.observer.timeline;

import hearsay.simulations.observer.timeline.StateKind.Aspect;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The spans so far, with those that are still open for each subject.
final class States {
    private final List<Span<?>> spans = new ArrayList<>();

    /// The indexes of the open spans, by subject and key. The order of iteration has no effect.
    private final Map<String, Map<Object, Integer>> current = new HashMap<>();

    /// The index of the span that each span has ended.
    private final Map<Integer, Integer> predecessors = new HashMap<>(); // never iterated

    private final BitSet retracted = new BitSet();

    List<Span<?>> spans() {
        return IntStream.range(0, spans.size())
                .filter(index -> !retracted.get(index))
                .<Span<?>>mapToObj(spans::get)
                .toList();
    }

    /// Begins a state, or adds a single event.
    void enter(long nanos, String subject, State state) {
        Aspect aspect = StateKind.of(state).aspect;
        if (aspect == Aspect.NONE) add(new Span<>(nanos, nanos, subject, state));
        else enter(nanos, subject, aspect == Aspect.OPINION ? state.peer() : aspect, state);
    }

    /// Begins a state in place of the one with the same key, unless they are equal.
    void enter(long nanos, String subject, Object key, State state) {
        Integer index = of(subject).get(key);
        if (index == null && StateKind.of(state).isEnding() && !(state instanceof State.Serving))
            return;
        if (index != null) {
            if (spans.get(index).state().equals(state)) return;
            end(nanos, subject, key);
            predecessors.put(spans.size(), index);
        }
        of(subject).put(key, spans.size());
        add(new Span<>(nanos, Span.OPEN, subject, state));
    }

    void add(Span<?> span) {
        spans.add(span);
    }

    void end(long nanos, String subject, Object key) {
        Integer index = of(subject).remove(key);
        if (index != null) spans.set(index, spans.get(index).endedAt(nanos));
    }

    /// Ends the states of a subject, except those with certain keys.
    void endAllBut(long nanos, String subject, Set<?> keys) {
        for (Object key : List.copyOf(of(subject).keySet()))
            if (!keys.contains(key)) end(nanos, subject, key);
    }

    /// Withdraws an open state that has proved wrong, so that the one before it still holds.
    void retract(String subject, Aspect aspect) {
        Integer index = of(subject).get(aspect);
        Integer former = predecessors.get(index);
        if (index == null || former == null) return;
        retracted.set(index);
        spans.set(former, spans.get(former).endedAt(Span.OPEN));
        of(subject).put(aspect, former);
    }

    /// Replaces an open state, when more is known about it.
    void amend(String subject, State state) {
        int index = Objects.requireNonNull(of(subject).get(StateKind.of(state).aspect));
        spans.set(index, new Span<>(spans.get(index).fromNanos(), Span.OPEN, subject, state));
    }

    @Nullable State get(String subject, Aspect aspect) {
        Integer index = of(subject).get(aspect);
        return index == null ? null : spans.get(index).state();
    }

    private Map<Object, Integer> of(String subject) {
        return current.computeIfAbsent(subject, _ -> new HashMap<>());
    }
}
