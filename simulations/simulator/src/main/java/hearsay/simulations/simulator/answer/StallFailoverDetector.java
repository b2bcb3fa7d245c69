package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.simulator.judge.shard.LossCause;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.Optional;

/// Finds masters that were replaced because work of their own kept them from answering.
record StallFailoverDetector(WorldPlan world, ServiceHistory service) {
    /// An election that began during a stall ends within this time after it.
    private static final long ELECTION_NANOS = 2_000_000_000L;

    Optional<Alarm> find() {
        var fatal =
                service.shards().failovers().stream()
                        .flatMap(each -> findCause(each).stream())
                        .toList();
        int forks =
                (int)
                        fatal.stream()
                                .skip(1)
                                .filter(stall -> stall.state().cause() == Cause.FORK)
                                .count();
        return fatal.stream()
                .findFirst()
                .map(first ->
                        new Alarm.StallFailover(first.subject(), first.state().cause(), forks));
    }

    private Optional<Span<State.Stalled>> findCause(ShardHistory.Failover failover) {
        if (failover.cause() == LossCause.DOWN || failover.cause() == LossCause.ORDERED)
            return Optional.empty();
        return service.whole().all(failover.master(), State.Stalled.class).reversed().stream()
                .filter(stall -> stall.fromNanos() <= failover.electedNanos())
                .filter(stall ->
                        endOf(stall) - stall.fromNanos() >= world.detectionTimeout().toNanos())
                .findFirst()
                .filter(stall -> endOf(stall) >= failover.electedNanos() - ELECTION_NANOS);
    }

    /// Outside a cluster, a master that answers BUSY still counts as down.
    private long endOf(Span<?> stall) {
        long endNanos = stall.fromNanos();
        for (var vacancy : service.shards().vacancies()) {
            boolean isStall =
                    vacancy.cause() == LossCause.PAUSED
                            || (vacancy.cause() == LossCause.BUSY && !world.isCluster());
            if (isStall
                    && vacancy.master().equals(stall.subject())
                    && vacancy.fromNanos() <= endNanos)
                endNanos = Math.max(endNanos, vacancy.untilNanos());
        }
        return endNanos;
    }
}
