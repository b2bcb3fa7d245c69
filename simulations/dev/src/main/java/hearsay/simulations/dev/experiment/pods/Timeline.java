package hearsay.simulations.dev.experiment.pods;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The pods' states from the disruption on, sampled every [#STEP_MILLIS]. Real and simulated runs
/// are judged by the same questions to it.
record Timeline(List<Moment> moments) {

    static final int STEP_MILLIS = 100;

    /// @param pods by ordinal; the pods `s` and `s + 3` form shard `s`
    record Moment(long millis, List<PodView> pods) {

        PodView pod(int ordinal) {
            return pods.get(ordinal);
        }

        boolean shardHas(int shard, Predicate<PodView> condition) {
            return condition.test(pod(shard)) || condition.test(pod(shard + PodSpec.SHARD_COUNT));
        }

        long shardsWith(Predicate<PodView> condition) {
            return IntStream.range(0, PodSpec.SHARD_COUNT)
                    .filter(shard -> shardHas(shard, condition))
                    .count();
        }

        boolean isWritable() {
            return shardsWith(PodView::acceptsWrites) == PodSpec.SHARD_COUNT;
        }

        boolean isHealthy() {
            return isWritable() && pods.stream().allMatch(PodView::isHealthy);
        }
    }

    Moment last() {
        return moments.getLast();
    }

    OptionalLong first(Predicate<Moment> condition) {
        return moments.stream().filter(condition).mapToLong(Moment::millis).findFirst();
    }

    /// Returns the time from which the condition holds until the end.
    OptionalLong since(Predicate<Moment> condition) {
        return moments.reversed().stream().takeWhile(condition).mapToLong(Moment::millis).min();
    }
}
