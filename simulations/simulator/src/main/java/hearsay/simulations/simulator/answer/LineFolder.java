package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/// Folds the spans of a timeline into lines, in four steps:
///
/// 1. Subjects that change alike at about the same time share a clause.
/// 2. So do the same opinions of several peers.
/// 3. A clause that keeps recurring is told once, with its count.
/// 4. The clauses that the same subjects have in quick succession share a line.
final class LineFolder {

    private static final long SECOND_NANOS = 1_000_000_000;

    /// News takes about this long to reach all nodes.
    private static final long ALIKE_NANOS = 2 * SECOND_NANOS;

    private static final Set<StateKind> SPREADING =
            Set.of(StateKind.REFUSING, StateKind.TILT, StateKind.SWITCHED, StateKind.SETBACK);

    /// The kinds whose line says how long they lasted.
    private static final Set<StateKind> TIMED =
            Set.of(
                    StateKind.PAUSED,
                    StateKind.STALLED,
                    StateKind.LOADING,
                    StateKind.LINK_DOWN,
                    StateKind.WAITING,
                    StateKind.SYNCING,
                    StateKind.REFUSING,
                    StateKind.SAVE_FAILING,
                    StateKind.TILT,
                    StateKind.SLOT_OPEN,
                    StateKind.FAULT,
                    StateKind.FAILING);

    /// A short timeline leaves the lighter lines out first.
    private enum Weight {
        /// A usual step on the way to another state, which was soon over.
        MOMENTARY,
        MINOR,
        NORMAL,
        MAJOR,
        /// The run cannot be understood without it.
        KEY,
        /// The first key line of its sort, which many of another sort must not crowd out.
        FIRST
    }

    private static final long SIMULTANEOUS_NANOS = SECOND_NANOS / 10;

    private static final int MIN_LOOP_COUNT = 3;
    private static final int MAX_CLAUSES = 3;

    private final ShardHistory shards;

    /// The spans that a reader would miss most: a node's new role, a long disruption of a master,
    /// and a disruption that does not end.
    private final Set<Span<?>> notable =
            Collections.newSetFromMap(new IdentityHashMap<>()); // never iterated

    private final Set<Object> keySorts = new HashSet<>(); // never iterated

    private LineFolder(ServiceHistory service) {
        shards = service.shards();
        Map<String, String> masters = new HashMap<>(); // never iterated; "" for a master
        Set<String> restarted = new HashSet<>(); // never iterated
        for (Span<?> span : service.timeline().spans()) {
            StateKind kind = span.kind();
            if (kind == StateKind.DOWN) restarted.add(span.subject());
            if (kind.aspect == StateKind.Aspect.ROLE) {
                if (kind == StateKind.INITIAL_MASTER && span.nanos() < SECOND_NANOS) continue;
                String master = kind == StateKind.REPLICA ? span.state().peer() : "";
                String former = masters.put(span.subject(), master);
                // A node that returns after a failover is expected to follow the new master.
                if (!restarted.remove(span.subject()) && former != null && !former.equals(master))
                    notable.add(span);
            } else if (TIMED.contains(kind) && kind != StateKind.FAILING) {
                boolean isOfMaster = "".equals(masters.get(span.subject()));
                if (span.untilNanos() == Span.OPEN || (isOfMaster && span.nanos() > ALIKE_NANOS))
                    notable.add(span);
            }
        }
    }

    static List<Line> fold(ServiceHistory service) {
        var folder = new LineFolder(service);
        List<Clause> clauses =
                service.changes().stream()
                        .filter(span -> !span.kind().isEnding())
                        .map(span -> folder.new Clause(span))
                        .toList();
        clauses = merge(clauses, clause -> List.of(clause.sort(), List.copyOf(clause.peers)));
        clauses =
                merge(
                        clauses,
                        clause ->
                                List.of(
                                        clause.sort(),
                                        List.copyOf(clause.subjects),
                                        clause.isOpinion()
                                                ? List.of()
                                                : List.copyOf(clause.peers)));
        return folder.join(foldLoops(clauses));
    }

    private static List<Clause> merge(List<Clause> clauses, Function<Clause, List<?>> keyOf) {
        List<Clause> merged = new ArrayList<>();
        Map<List<?>, List<Clause>> recentByKey = new HashMap<>(); // never iterated
        for (Clause clause : clauses) {
            List<Clause> recent =
                    recentByKey.computeIfAbsent(keyOf.apply(clause), _ -> new ArrayList<>());
            recent.removeIf(earlier -> clause.first.fromNanos() - earlier.lastNanos > ALIKE_NANOS);
            Optional<Clause> alike =
                    recent.stream().filter(earlier -> earlier.isAlike(clause)).findFirst();
            if (alike.isPresent()) alike.get().absorb(clause);
            else {
                recent.add(clause);
                merged.add(clause);
            }
        }
        return merged;
    }

    private static List<Clause> foldLoops(List<Clause> clauses) {
        Map<List<?>, List<Clause>> byKey = new LinkedHashMap<>();
        for (Clause clause : clauses)
            byKey.computeIfAbsent(
                            List.of(clause.sort(), clause.subjects, clause.peers),
                            _ -> new ArrayList<>())
                    .add(clause);
        for (List<Clause> same : byKey.values()) {
            // The state in which a loop ends has its own line.
            if (same.getLast().first.untilNanos() == Span.OPEN
                    && same.getLast().kind.aspect != StateKind.Aspect.NONE) same.removeLast();
            if (same.size() < MIN_LOOP_COUNT) continue;
            Clause first = same.getFirst();
            first.repetitions = same.size();
            for (Clause repetition : same.subList(1, same.size())) {
                first.absorb(repetition);
                repetition.repetitions = 0;
            }
        }
        return clauses.stream().filter(clause -> clause.repetitions > 0).toList();
    }

    private List<Line> join(List<Clause> clauses) {
        List<List<Clause>> lines = new ArrayList<>();
        Map<SortedSet<String>, List<Clause>> latest = new HashMap<>(); // never iterated
        for (Clause clause : clauses) {
            List<Clause> line = latest.get(clause.subjects);
            if (line == null || !clause.continues(line)) {
                line = new ArrayList<>();
                lines.add(line);
                if (!clause.isMomentary()) latest.put(clause.subjects, line);
            }
            line.add(clause);
        }
        return lines.stream().map(this::toLine).toList();
    }

    private Line toLine(List<Clause> clauses) {
        Clause first = clauses.getFirst();
        return new Line(
                first.first.fromNanos() - shards.startNanos(),
                first.subjects.stream().filter(name -> !name.isEmpty()).toList(),
                clauses.stream().map(Clause::toRecord).toList(),
                clauses.stream().mapToInt(clause -> clause.changeCount).sum(),
                clauses.stream().mapToInt(clause -> weightOf(clause).ordinal()).max().orElseThrow(),
                clauses.stream().anyMatch(clause -> clause.isNotable));
    }

    private Weight weightOf(Clause clause) {
        State state = clause.first.state();
        Weight weight =
                switch (clause.kind) {
                    case DOWN, PAUSED, MASTER, ACTION, FAULT -> Weight.KEY;
                    case UP, REFUSING, SWITCHED, SLOT_OPEN, FAILING -> Weight.MAJOR;
                    case WAITING, SUSPECTS, CANDIDATE, PLATFORM -> Weight.MINOR;
                    case SETBACK -> clause.repetitions > 1 ? Weight.MAJOR : Weight.NORMAL;
                    default -> Weight.NORMAL;
                };
        if (clause.isMomentary()) return Weight.MOMENTARY;
        boolean isCause =
                weight == Weight.KEY
                        || state instanceof State.GaveUp
                        || state instanceof State.ProbeKill;
        if (isCause && keySorts.add(state instanceof State.Down ? state : state.getClass()))
            return Weight.FIRST;
        return isCause || clause.isNotable ? Weight.KEY : weight;
    }

    /// Spans that are told by one predicate.
    private final class Clause {
        final Span<?> first;
        final StateKind kind;
        final SortedSet<String> subjects = new TreeSet<>();
        final SortedSet<String> peers = new TreeSet<>();
        int changeCount = 1;
        int repetitions = 1;
        long lastNanos;
        long shortestNanos;
        long longestNanos;
        boolean isOpen;
        boolean isNotable;

        Clause(Span<?> span) {
            first = span;
            kind = span.kind();
            isNotable = notable.contains(span);
            subjects.add(span.subject());
            peers.add(span.state().peer());
            lastNanos = span.fromNanos();
            boolean isUnended = span.untilNanos() == Span.OPEN;
            isOpen =
                    isUnended
                            || (kind == StateKind.FAILING
                                    && span.untilNanos() >= shards.healedNanos());
            longestNanos =
                    Math.max(0, isUnended ? shards.healedNanos() - span.fromNanos() : span.nanos());
            shortestNanos = longestNanos;
        }

        /// Returns what two clauses must have in common to be told as one.
        List<Object> sort() {
            Object shown =
                    switch (first.state()) {
                        case State.Suspects _, State.Convicts _, State.Replica _ -> kind;
                        case State.Stalled stall -> stall.cause();
                        case State.Dropped drop -> drop.reason();
                        case State other -> other;
                    };
            return List.of(shown, isMomentary());
        }

        Line.Clause toRecord() {
            // The answer gives the length of the longest outage.
            boolean isTold =
                    first.state() instanceof State.Failing clients && clients.isLongestOutage();
            var length = new Line.Length(shortestNanos, longestNanos, isOpen && repetitions == 1);
            return new Line.Clause(
                    first.state(),
                    List.copyOf(peers),
                    Optional.of(length)
                            .filter(_ -> (TIMED.contains(kind) && !isTold) || isMomentary()),
                    repetitions,
                    lastNanos - shards.startNanos());
        }

        boolean isOpinion() {
            return kind.aspect == StateKind.Aspect.OPINION;
        }

        boolean isMomentary() {
            return switch (kind) {
                case INITIAL_MASTER, LOADING, LINK_DOWN, WAITING, SYNCING ->
                        first.nanos() < SECOND_NANOS;
                default -> false;
            };
        }

        boolean isAlike(Clause later) {
            boolean lastsAlike =
                    !TIMED.contains(kind)
                            || (isOpen == later.isOpen
                                    && Math.abs(longestNanos - later.longestNanos) <= ALIKE_NANOS);
            boolean isRepetition =
                    subjects.containsAll(later.subjects) && peers.containsAll(later.peers);
            // Other changes share a line only if they are simultaneous, so that their order stays
            // true.
            boolean spreads = isOpinion() || SPREADING.contains(kind);
            return (spreads || later.first.fromNanos() - first.fromNanos() <= SIMULTANEOUS_NANOS)
                    && lastsAlike
                    && !isRepetition;
        }

        void absorb(Clause later) {
            subjects.addAll(later.subjects);
            peers.addAll(later.peers);
            changeCount += later.changeCount;
            lastNanos = Math.max(lastNanos, later.lastNanos);
            shortestNanos = Math.min(shortestNanos, later.shortestNanos);
            longestNanos = Math.max(longestNanos, later.longestNanos);
            isOpen |= later.isOpen;
            isNotable |= later.isNotable;
        }

        boolean continues(List<Clause> line) {
            return canShareLine()
                    && line.getLast().canShareLine()
                    && line.size() < MAX_CLAUSES
                    && first.fromNanos() - line.getFirst().first.fromNanos() < SECOND_NANOS;
        }

        /// The other texts are quoted from the event log, and need not be predicates.
        private boolean canShareLine() {
            return !isMomentary()
                    && repetitions == 1
                    && !first.subject().isEmpty()
                    && kind.aspect != StateKind.Aspect.NONE
                    && kind.aspect != StateKind.Aspect.FAULT;
        }
    }
}
