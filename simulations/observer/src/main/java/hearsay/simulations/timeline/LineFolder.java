package hearsay.simulations.timeline;

import hearsay.simulations.text.Durations;
import hearsay.simulations.timeline.State.Display;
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

/// Folds the changes of a timeline into lines, in four steps:
///
/// 1. Subjects that change alike at about the same time share a clause.
/// 2. So do the same opinions of several peers.
/// 3. A clause that keeps recurring is told once, with its count.
/// 4. The clauses that the same subjects have in quick succession share a line.
final class LineFolder {

    private static final long SECOND_NANOS = 1_000_000_000;

    /// News takes about this long to reach all nodes.
    private static final long ALIKE_NANOS = 2 * SECOND_NANOS;

    private static final Set<State> SPREADING =
            Set.of(State.REFUSING, State.TILT, State.SWITCHED, State.SETBACK);
    private static final long SIMULTANEOUS_NANOS = SECOND_NANOS / 10;

    private static final int MIN_LOOP_COUNT = 3;
    private static final int MAX_CLAUSES = 3;

    private final Timeline timeline;

    /// The changes that a reader would miss most: a node's new role, a long disruption of a master,
    /// and a disruption that does not end.
    private final Set<Change> notable =
            Collections.newSetFromMap(new IdentityHashMap<>()); // never iterated

    private LineFolder(Timeline timeline) {
        this.timeline = timeline;
        Map<String, String> masters = new HashMap<>(); // never iterated; "" for a master
        Set<String> restarted = new HashSet<>(); // never iterated
        for (Change change : timeline.changes()) {
            long nanos = change.untilNanos() - change.nanos();
            if (change.state() == State.DOWN) restarted.add(change.subject());
            if (change.state().aspect == State.Aspect.ROLE) {
                if (change.state() == State.INITIAL_MASTER && nanos < SECOND_NANOS) continue;
                String master = change.state() == State.REPLICA ? change.peer() : "";
                String former = masters.put(change.subject(), master);
                // A node that returns after a failover is expected to follow the new master.
                if (!restarted.remove(change.subject()) && former != null && !former.equals(master))
                    notable.add(change);
            } else if (change.state().display == Display.TIMED
                    && change.state().aspect != State.Aspect.NONE) {
                boolean isOfMaster = "".equals(masters.get(change.subject()));
                if (change.untilNanos() == Change.OPEN || (isOfMaster && nanos > ALIKE_NANOS))
                    notable.add(change);
            }
        }
    }

    static List<Line> fold(Timeline timeline) {
        var folder = new LineFolder(timeline);
        List<Clause> clauses =
                timeline.duringScenario().stream()
                        .filter(change -> change.state().display != Display.END)
                        .map(change -> folder.new Clause(change))
                        .toList();
        clauses = merge(clauses, clause -> List.of(clause.kind(), clause.peers));
        clauses =
                merge(
                        clauses,
                        clause ->
                                List.of(
                                        clause.kind(),
                                        clause.subjects,
                                        clause.isOpinion() ? List.of() : clause.peers));
        return folder.join(foldLoops(clauses));
    }

    private static List<Clause> merge(List<Clause> clauses, Function<Clause, List<?>> keyOf) {
        List<Clause> merged = new ArrayList<>();
        Map<List<?>, List<Clause>> recentByKey = new HashMap<>(); // never iterated
        for (Clause clause : clauses) {
            // The key is copied as text, because a clause's sets grow.
            List<?> key = keyOf.apply(clause).stream().map(String::valueOf).toList();
            List<Clause> recent = recentByKey.computeIfAbsent(key, _ -> new ArrayList<>());
            recent.removeIf(earlier -> clause.first.nanos() - earlier.lastNanos > ALIKE_NANOS);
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
                            List.of(clause.kind(), clause.subjects, clause.peers),
                            _ -> new ArrayList<>())
                    .add(clause);
        for (List<Clause> same : byKey.values()) {
            // The state in which a loop ends has its own line.
            if (same.getLast().first.untilNanos() == Change.OPEN) same.removeLast();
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
                if (clause.weight() > 0) latest.put(clause.subjects, line);
            }
            line.add(clause);
        }
        return lines.stream().map(this::toLine).toList();
    }

    private Line toLine(List<Clause> clauses) {
        Clause first = clauses.getFirst();
        List<String> texts = clauses.stream().map(Clause::describe).toList();
        String earlier = String.join(", ", texts.subList(0, texts.size() - 1));
        return new Line(
                first.first.nanos() - timeline.startNanos(),
                NodeList.of(first.subjects),
                earlier.isEmpty() ? texts.getLast() : earlier + " and " + texts.getLast(),
                first.first.reply().lines().toList(),
                clauses.stream().mapToInt(clause -> clause.changeCount).sum(),
                clauses.stream().mapToInt(Clause::weight).max().orElseThrow(),
                clauses.stream().anyMatch(clause -> clause.isNotable));
    }

    /// Changes that are told by one predicate.
    private final class Clause {
        final Change first;
        final SortedSet<String> subjects = new TreeSet<>();
        final SortedSet<String> peers = new TreeSet<>();
        int changeCount = 1;
        int repetitions = 1;
        long lastNanos;
        long shortestNanos;
        long longestNanos;
        boolean isOpen;
        boolean isNotable;

        Clause(Change change) {
            first = change;
            isNotable = notable.contains(change);
            subjects.add(change.subject());
            peers.add(change.peer());
            lastNanos = change.nanos();
            boolean isUnended = change.untilNanos() == Change.OPEN;
            isOpen =
                    isUnended
                            || (change.state() == State.FAILING
                                    && change.untilNanos() >= timeline.endNanos());
            longestNanos =
                    Math.max(
                            0,
                            (isUnended ? timeline.endNanos() : change.untilNanos())
                                    - change.nanos());
            shortestNanos = longestNanos;
        }

        List<Object> kind() {
            return List.of(first.state(), first.text(), first.reply(), isMomentary());
        }

        boolean isOpinion() {
            return first.state().aspect == State.Aspect.OPINION;
        }

        boolean isTimed() {
            return first.state().display == Display.TIMED;
        }

        /// Returns whether the state is a usual step on the way to another, and was soon over.
        boolean isMomentary() {
            return switch (first.state()) {
                case INITIAL_MASTER, LOADING, LINK_DOWN, WAITING, SYNCING ->
                        first.untilNanos() - first.nanos() < SECOND_NANOS;
                default -> false;
            };
        }

        int weight() {
            if (isMomentary()) return 0;
            boolean isStuck = first.state() == State.SETBACK && repetitions > 1;
            State.Weight weight = isStuck ? State.Weight.MAJOR : first.state().weight;
            return (isNotable ? State.Weight.KEY : weight).ordinal() + 1;
        }

        boolean isAlike(Clause later) {
            boolean lastsAlike =
                    !isTimed()
                            || (isOpen == later.isOpen
                                    && Math.abs(longestNanos - later.longestNanos) <= ALIKE_NANOS);
            boolean isRepetition =
                    subjects.containsAll(later.subjects) && peers.containsAll(later.peers);
            // Other changes share a line only if they are simultaneous, so that their order stays
            // true.
            boolean spreads = isOpinion() || SPREADING.contains(first.state());
            return (spreads || later.first.nanos() - first.nanos() <= SIMULTANEOUS_NANOS)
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
                    && first.nanos() - line.getFirst().first.nanos() < SECOND_NANOS;
        }

        /// The other texts are quoted from the event log, and need not be predicates.
        private boolean canShareLine() {
            return weight() > 0
                    && repetitions == 1
                    && !first.subject().isEmpty()
                    && first.state().aspect != State.Aspect.NONE
                    && first.state().aspect != State.Aspect.FAULT;
        }

        String describe() {
            String text =
                    first.peer().isEmpty()
                            ? first.text()
                            : first.text().replace(Change.PEER, NodeList.of(peers));
            if (first.state() == State.INITIAL_MASTER && isMomentary())
                text = "ran as a master for its first " + Durations.formatNanos(longestNanos);
            // The text may be cut, and the time matters more than a quoted error.
            int remark = text.indexOf(" (");
            if (isTimed() && first.state() == State.LINK_DOWN && remark > 0)
                text = text.substring(0, remark) + describeDuration() + text.substring(remark);
            else if (isTimed()) text += describeDuration();
            if (repetitions == 1) return text;
            return "%s (%s times until %s)"
                    .formatted(
                            text,
                            repetitions,
                            Durations.formatSeconds((lastNanos - timeline.startNanos()) / 1e9, 1));
        }

        private String describeDuration() {
            if (isOpen && repetitions == 1) return " until the end";
            String longest = Durations.formatNanos(longestNanos);
            return (longest.equals(Durations.formatNanos(shortestNanos)) ? " for " : " for up to ")
                    + longest;
        }
    }
}
