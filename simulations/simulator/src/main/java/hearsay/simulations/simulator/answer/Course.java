package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Failover;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The course of events in a run, short enough to keep for thousands of runs.
///
/// @param firstFailover the first of `failoverCount`
/// @param mainLine the line of the main event in a run without a failover; empty if the state of no
///   node changed
public record Course(
        int failoverCount,
        Optional<Failover> firstFailover,
        Optional<Line> mainLine,
        Counts counts,
        TimelineText timeline) {
    /// More lines than a glance takes in need `--all`.
    public static final int MAX_ROWS = 12;

    /// Runs with equal counts went alike.
    public record Counts(long promotions, long fullSyncs, long partialSyncs) {
        String describe() {
            List<String> parts = new ArrayList<>();
            parts.add(promotions == 0 ? "no promotion" : Words.counted(promotions, "promotion"));
            if (fullSyncs > 0) parts.add(Words.counted(fullSyncs, "full sync"));
            if (partialSyncs > 0) parts.add(Words.counted(partialSyncs, "partial sync"));
            return Words.list(parts);
        }
    }

    static Course of(RunResult result) {
        List<Span<?>> changes = result.service().changes();
        List<Failover> failovers = result.shards().failovers();
        var text = TimelineText.of(result).shortened(MAX_ROWS, _ -> 1);
        return new Course(
                failovers.size(),
                failovers.stream().findFirst(),
                findMainLine(changes, text.lines()),
                new Counts(
                        count(changes, StateKind.MASTER),
                        count(changes, StateKind.SYNCING),
                        count(changes, StateKind.PARTIALLY_SYNCED)),
                text);
    }

    private static Optional<Line> findMainLine(List<Span<?>> changes, List<Line> shown) {
        List<Line> lines =
                shown.stream()
                        .filter(line ->
                                !line.subjects().isEmpty()
                                        || line.clauses().getFirst().state()
                                                instanceof State.Failing)
                        .toList();
        List<Span<?>> syncs = changes.stream().filter(span -> isSync(span.state())).toList();
        return lines.stream()
                .filter(Line::isNotable)
                .findFirst()
                .or(() ->
                        syncs.size() == 1
                                ? Optional.of(lineOf(syncs.getFirst()))
                                : Optional.empty())
                .or(() ->
                        lines.stream()
                                .filter(line -> line.reply().isEmpty())
                                .max(Comparator.comparingInt(Line::weight)));
    }

    private static boolean isSync(State state) {
        return state instanceof State.FullySynced || state instanceof State.PartiallySynced;
    }

    private static Line lineOf(Span<?> span) {
        var clause =
                new Line.Clause(span.state(), List.of(span.state().peer()), Optional.empty(), 1, 0);
        return new Line(0, List.of(span.subject()), List.of(clause), 1, 1, false);
    }

    private static long count(List<Span<?>> changes, StateKind kind) {
        return changes.stream().filter(span -> span.kind() == kind).count();
    }

    /// Returns a sentence on the main event; "" if there was none.
    String headline() {
        if (failoverCount > 1) return "Masters were replaced %s times.".formatted(failoverCount);
        if (firstFailover.isPresent()) {
            long nanos = firstFailover.get().durationNanos().orElse(0);
            return "%s replaced %s%s."
                    .formatted(
                            firstFailover.get().successor(),
                            firstFailover.get().master(),
                            nanos > 0 ? " after " + Durations.formatNanos(nanos) : "");
        }
        return mainLine.map(line ->
                        StateText.of(line, false)
                                + (isSync(line.clauses().getFirst().state())
                                        ? ", and no master was replaced."
                                        : "."))
                .orElse("");
    }
}
