package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Failover;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.DoubleStream;

/// Measures the failovers and elections of a run.
public final class FailoverMetrics {

    private static final double NANOS_PER_MILLI = 1e6;

    private FailoverMetrics() {}

    public static List<Metric> of(ServiceHistory service, History history) {
        Timeline timeline = service.timeline();
        ShardHistory shards = service.shards();
        List<Double> durations = durationsMillis(shards);
        double longest = durations.isEmpty() ? Double.NaN : Collections.max(durations);
        List<Metric> metrics = new ArrayList<>();
        metrics.add(MetricId.FAILOVER.of(readTime(longest, shards)));
        metrics.add(MetricId.TIME_TO_FIRST_WRITE.of(readFirstWrite(service, history)));
        if (durations.size() > 1)
            metrics.add(MetricId.FIRST_FAILOVER.of(readTime(durations.getFirst(), shards)));
        metrics.add(MetricId.FAILOVERS.of(shards.failovers().size()));
        metrics.add(
                MetricId.NEEDLESS_FAILOVERS.of(
                        shards.failovers().stream().filter(Failover::isNeedless).count()));
        metrics.add(
                MetricId.ELECTIONS.of(
                        timeline.all(State.Candidate.class).size()
                                + timeline.all(State.Leads.class).size()));
        metrics.add(MetricId.REFUSED_VOTES.of(timeline.all(State.VoteRefused.class).size()));
        return metrics;
    }

    /// Returns the duration of each failover whose start is known, in order.
    public static List<Double> durationsMillis(ShardHistory shards) {
        return shards.failovers().stream()
                .flatMapToLong(failover -> failover.durationNanos().stream())
                .mapToObj(nanos -> nanos / NANOS_PER_MILLI)
                .toList();
    }

    /// A failover that was measured says nothing about one that was due and did not come.
    ///
    /// @param millis NaN if there is no such time
    private static Reading readTime(double millis, ShardHistory shards) {
        if (shards.findMissedFailover().isPresent()) return Reading.never(millis);
        double awayMillis =
                shards.longestWithoutFailover().map(shards::nanosOf).orElse(0L) / NANOS_PER_MILLI;
        String away =
                "a master was away for %s without a failover"
                        .formatted(Durations.formatMillis(awayMillis));
        if (shards.failovers().isEmpty()) return Reading.notNeeded(awayMillis, away);
        if (Double.isNaN(millis)) return Reading.unmeasured();
        if (shards.failovers().stream().anyMatch(each -> each.failedNanos().isEmpty()))
            return Reading.atLeast(millis, "the event log does not show when a failover began");
        return Reading.between(millis, millis, Math.max(millis, awayMillis), away);
    }

    private static Reading readFirstWrite(ServiceHistory service, History history) {
        double[] times =
                service.shards().failovers().stream()
                        .filter(each -> each.failedNanos().isPresent())
                        .mapToDouble(
                                failover -> firstWriteMillis(failover, service.shards(), history))
                        .toArray();
        double millis = DoubleStream.of(times).filter(Double::isFinite).max().orElse(Double.NaN);
        boolean neverCame =
                DoubleStream.of(times).anyMatch(Double::isNaN)
                        && service.ranges().stream()
                                .anyMatch(range -> range.downtime().longest().isNever());
        return neverCame ? Reading.never(millis) : readTime(millis, service.shards());
    }

    /// A former master can acknowledge writes before it is promoted again.
    private static double firstWriteMillis(
            Failover failover, ShardHistory shards, History history) {
        long failedNanos = failover.failedNanos().orElseThrow();
        long earliest = ShardHistory.OPEN;
        for (int i = 0; i < history.requests().size(); i++) {
            long completed = history.requests().completedNanos(i);
            if (completed < failedNanos || completed >= earliest) continue;
            Operation write = history.requests().get(i).operation();
            if (write.call().writes()
                    && write.isOk()
                    && write.node().equals(failover.successor())
                    && shards.isMasterAt(write.node(), completed)) earliest = completed;
        }
        return earliest == ShardHistory.OPEN
                ? Double.NaN
                : (earliest - failedNanos) / NANOS_PER_MILLI;
    }
}
