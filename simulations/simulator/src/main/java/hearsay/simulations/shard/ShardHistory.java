package hearsay.simulations.shard;

import hearsay.simulations.console.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The masters that have served each shard in a run, and the times without one.
///
/// A shard is known by the first slot that it had at the start, which is 0 without cluster mode.
///
/// @param failovers in the order of time
/// @param endNanos when the faults ended
public record ShardHistory(
        List<Tenure> tenures, List<Failover> failovers, List<Vacancy> vacancies, long endNanos) {

    /// The end of something that has not ended.
    public static final long OPEN = Long.MAX_VALUE;

    /// The time for which one node was the master of a shard.
    public record Tenure(
            int shard,
            String master,
            long fromNanos,
            long untilNanos,
            Optional<LossCause> endedBy) {

        JsonObject toJson() {
            return new JsonObject()
                    .put("shard", shard)
                    .put("master", master)
                    .put("fromNanos", fromNanos)
                    .put("untilNanos", untilNanos == OPEN ? null : untilNanos)
                    .put("endedBy", endedBy.map(LossCause::label).orElse(null));
        }
    }

    /// @param failedNanos when its cause began; empty if the event log does not show that
    public record Failover(
            int shard,
            String master,
            String successor,
            LossCause cause,
            OptionalLong failedNanos,
            long electedNanos) {

        public OptionalLong durationNanos() {
            return failedNanos.stream().map(nanos -> electedNanos - nanos).findFirst();
        }

        public boolean isNeedless() {
            return cause != LossCause.DOWN && cause != LossCause.ORDERED;
        }

        JsonObject toJson() {
            return new JsonObject()
                    .put("shard", shard)
                    .put("master", master)
                    .put("successor", successor)
                    .put("cause", cause.label())
                    .put("failedNanos", failedNanos.isPresent() ? failedNanos.getAsLong() : null)
                    .put("electedNanos", electedNanos);
        }
    }

    /// A time in which a shard's master could not serve, for one reason. Several may overlap.
    ///
    /// @param isReplaced whether it ended in a failover, or led to one
    public record Vacancy(
            int shard,
            String master,
            LossCause cause,
            long fromNanos,
            long untilNanos,
            boolean isReplaced) {}

    /// Returns the longest time for which a master was lost and not replaced.
    public Optional<Vacancy> longestWithoutFailover() {
        return vacancies.stream()
                .filter(each ->
                        each.cause != LossCause.CLUSTER_DOWN
                                && each.cause != LossCause.ORDERED
                                && each.fromNanos < endNanos
                                && !each.isReplaced)
                .max(Comparator.comparingLong(this::nanosOf));
    }

    /// Returns the length of a vacancy up to the end of the faults.
    public long nanosOf(Vacancy vacancy) {
        return Math.min(vacancy.untilNanos, endNanos) - vacancy.fromNanos;
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("masters", tenures.stream().map(Tenure::toJson).toList())
                .put("failovers", failovers.stream().map(Failover::toJson).toList());
    }
}
