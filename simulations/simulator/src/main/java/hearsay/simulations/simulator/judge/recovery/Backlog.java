package hearsay.simulations.simulator.judge.recovery;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.text.Durations;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/// The commands that waited for the nodes of a run.
///
/// @param peak the most commands that waited at one node
/// @param millis the time under load for which some node had a standing queue
/// @param remains whether one still had it when the load ended
public record Backlog(long peak, long millis, boolean remains) {
    /// @param end the tick in which the load ended
    public static Backlog of(List<ShardLoad> shards, int end) {
        var ticks = new BitSet();
        long peak = 0;
        for (ShardLoad shard : shards) {
            ticks.or(shard.backlogTicks(end));
            peak = Math.max(peak, shard.backlog().max(0, end + 1));
        }
        return new Backlog(
                peak, RecoveryJudge.millis(ticks.cardinality()), end > 0 && ticks.get(end - 1));
    }

    public String describe() {
        if (millis == 0) return "no backlog lasts a second.";
        return String.format(
                Locale.ROOT,
                remains
                        ? "the backlog is still there after %s, when the load ends, and reaches %,d commands."
                        : "the backlog lasts %s, and reaches %,d commands.",
                Durations.formatMillis(millis),
                peak);
    }

    JsonObject toJson() {
        return new JsonObject().put("peak", peak).put("millis", millis).put("remains", remains);
    }
}
