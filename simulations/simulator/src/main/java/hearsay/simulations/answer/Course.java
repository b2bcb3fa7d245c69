package hearsay.simulations.answer;

import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.shard.ShardHistory;
import hearsay.simulations.text.Durations;
import hearsay.simulations.timeline.Change;
import hearsay.simulations.timeline.Line;
import hearsay.simulations.timeline.State;
import hearsay.simulations.timeline.Timeline;
import hearsay.simulations.timeline.TimelineText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The course of events in a run, short enough to keep for thousands of runs.
///
/// @param headline a sentence on the main event; "" if the state of no node changed
/// @param kind the same text for all runs that went alike, such as `1 failover and 1 full sync`
public record Course(String headline, String kind, TimelineText timeline) {
    /// More lines than a glance takes in need `--all`.
    public static final int MAX_ROWS = 12;

    static Course of(RunResult result) {
        Timeline timeline = result.timeline();
        List<Change> changes = timeline.duringScenario();
        var text = TimelineText.of(timeline).shortened(MAX_ROWS, _ -> 1);
        return new Course(headlineOf(result.shards(), changes, text), kindOf(changes), text);
    }

    private static String headlineOf(ShardHistory shards, List<Change> changes, TimelineText text) {
        if (shards.failovers().size() > 1)
            return "Masters were replaced %s times.".formatted(shards.failovers().size());
        for (var failover : shards.failovers()) {
            long nanos = failover.durationNanos().orElse(0);
            return "%s replaced %s%s."
                    .formatted(
                            failover.successor(),
                            failover.master(),
                            nanos > 0 ? " after " + Durations.formatNanos(nanos) : "");
        }

        for (Line line : text.lines())
            if (line.isNotable() && !line.subjects().isEmpty())
                return line.sentence().replaceFirst(" \\(.{20,}", "") + ".";
        List<Change> syncs =
                changes.stream()
                        .filter(each ->
                                each.state() == State.FULLY_SYNCED
                                        || each.state() == State.PARTIALLY_SYNCED)
                        .toList();
        if (syncs.size() == 1)
            return syncs.getFirst().subject()
                    + " "
                    + syncs.getFirst().describe()
                    + ", and no master was replaced.";
        return text.lines().stream()
                .filter(line -> !line.subjects().isEmpty() && line.reply().isEmpty())
                .max(Comparator.comparingInt(Line::weight))
                .map(line -> line.sentence() + ".")
                .orElse("");
    }

    private static String kindOf(List<Change> changes) {
        List<String> parts = new ArrayList<>();
        long promotions = count(changes, State.MASTER);
        parts.add(promotions == 0 ? "no promotion" : counted(promotions, "promotion"));
        long full = count(changes, State.SYNCING);
        if (full > 0) parts.add(counted(full, "full sync"));
        long partial = count(changes, State.PARTIALLY_SYNCED);
        if (partial > 0) parts.add(counted(partial, "partial sync"));
        return Mechanism.list(parts);
    }

    private static long count(List<Change> changes, State state) {
        return changes.stream().filter(change -> change.state() == state).count();
    }

    static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
