package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.history.LostWrites;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.judge.shard.LossCause;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.run.RunResult;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A master that kept acknowledging writes although it had been replaced or was about to be.
///
/// @param wasPartitioned whether it was cut off; otherwise the writes came after its replacement
/// @param acknowledgedAll whether it acknowledged all of the lost writes
record StaleMaster(String node, boolean wasPartitioned, long writes, boolean acknowledgedAll) {

    /// Finds a stale master that acknowledged at least half of the lost writes.
    static Optional<StaleMaster> of(RunResult result) {
        ShardHistory shards = result.shards();
        long lostCount = (long) MetricId.LOST_WRITES.find(result.metrics()).orElse(0);
        if (lostCount == 0 || shards.failovers().isEmpty()) return Optional.empty();
        List<Operation> lostWrites = LostWrites.of(result.history());
        return shards.failovers().stream()
                .map(failover -> of(failover, shards, lostWrites, lostCount, result.scale()))
                .filter(master -> 2 * master.writes >= lostCount)
                .max(Comparator.comparingLong(StaleMaster::writes));
    }

    private static StaleMaster of(
            ShardHistory.Failover failover,
            ShardHistory shards,
            List<Operation> lostWrites,
            long lostCount,
            int scale) {
        String node = failover.master();
        boolean wasCutOff = failover.cause() == LossCause.CUT_OFF;
        long electedNanos = failover.electedNanos();
        long fromNanos = wasCutOff ? failover.failedNanos().orElse(electedNanos) : electedNanos;
        long nextTenureNanos =
                shards.tenures().stream()
                        .filter(each ->
                                each.master().equals(node) && each.fromNanos() > electedNanos)
                        .mapToLong(ShardHistory.Tenure::fromNanos)
                        .min()
                        .orElse(ShardHistory.OPEN);
        long count =
                lostWrites.stream()
                        .filter(write -> write.node().equals(node))
                        .mapToLong(Operation::completedNanos)
                        .filter(nanos -> fromNanos <= nanos && nanos < nextTenureNanos)
                        .count();
        return new StaleMaster(node, wasCutOff, count * scale, count * scale == lostCount);
    }

    String describe() {
        return "%s acknowledged %s after it had been %s."
                .formatted(
                        node,
                        acknowledgedAll
                                ? "the lost writes"
                                : "at least " + Unit.COUNT.format(writes) + " of the lost writes",
                        wasPartitioned ? "cut off" : "replaced");
    }
}
