package hearsay.simulations.timeline;

import hearsay.simulations.timeline.State.Aspect;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The changes so far, with the current state of each subject.
final class States {

    /// @param about tells apart the states of one aspect that can hold together
    private record Key(Aspect aspect, String about) {}

    private final List<Change> changes = new ArrayList<>();

    /// The indexes of the current changes, by subject. The order of iteration has no effect.
    private final Map<String, Map<Key, Integer>> current = new HashMap<>();

    /// The index of the change that each change has ended.
    private final Map<Integer, Integer> predecessors = new HashMap<>(); // never iterated

    private final BitSet retracted = new BitSet();

    List<Change> changes() {
        return IntStream.range(0, changes.size())
                .filter(index -> !retracted.get(index))
                .mapToObj(changes::get)
                .toList();
    }

    /// Adds a change, unless its subject is in that state already.
    void enter(long nanos, String subject, State state, String peer, String text) {
        if (state.aspect == Aspect.NONE) {
            add(new Change(nanos, nanos, subject, state, peer, text, ""));
            return;
        }
        var key = new Key(state.aspect, isPerPeer(state.aspect) ? peer : "");
        Integer index = of(subject).get(key);
        if (index == null && state.display == State.Display.END && state != State.SERVING) return;
        if (index != null) {
            Change former = changes.get(index);
            if (former.state() == state && former.peer().equals(peer)) return;
            changes.set(index, former.endedAt(nanos));
            predecessors.put(changes.size(), index);
        }
        of(subject).put(key, changes.size());
        add(new Change(nanos, Change.OPEN, subject, state, peer, text, ""));
    }

    void add(Change change) {
        changes.add(change);
    }

    /// Withdraws a current state that has proved wrong, so that the one before it still holds.
    void retract(String subject, State state) {
        var key = new Key(state.aspect, "");
        Integer index = of(subject).get(key);
        if (index == null || changes.get(index).state() != state) return;
        Integer former = predecessors.get(index);
        if (former == null) return;
        retracted.set(index);
        changes.set(former, changes.get(former).endedAt(Change.OPEN));
        of(subject).put(key, former);
    }

    /// Ends all states of a subject, as the exit of its process does.
    void endAll(long nanos, String subject) {
        for (int index : of(subject).values())
            changes.set(index, changes.get(index).endedAt(nanos));
        of(subject).clear();
    }

    Optional<Change> find(String subject, Aspect aspect) {
        return Optional.ofNullable(of(subject).get(new Key(aspect, ""))).map(changes::get);
    }

    boolean isIn(String subject, State state) {
        return find(subject, state.aspect).filter(change -> change.state() == state).isPresent();
    }

    /// Changes the text of a current state, when more is known about it.
    void reword(String subject, State state, UnaryOperator<String> wording) {
        Integer index = of(subject).get(new Key(state.aspect, ""));
        if (index == null || changes.get(index).state() != state) return;
        changes.set(index, changes.get(index).withText(wording.apply(changes.get(index).text())));
    }

    private Map<Key, Integer> of(String subject) {
        return current.computeIfAbsent(subject, _ -> new HashMap<>());
    }

    private static boolean isPerPeer(Aspect aspect) {
        return aspect == Aspect.OPINION || aspect == Aspect.SLOT || aspect == Aspect.FAULT;
    }
}
