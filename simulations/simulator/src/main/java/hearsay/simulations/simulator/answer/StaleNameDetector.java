package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.simulator.judge.shard.Downtime;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the name whose outdated answer was served longest during an outage that it can explain.
/// Names are stale after every change, which matters only if clients notice.
final class StaleNameDetector {

    /// A shorter time is lost in a failover or a pod's start.
    private static final long MIN_NANOS = 5_000_000_000L;

    /// Stale answers further apart than this belong to different changes.
    private static final long MAX_GAP_NANOS = 10_000_000_000L;

    /// @param outage the outage in which the last stale answer was given
    private record Period(
            String name,
            boolean isClientCache,
            long fromNanos,
            long untilNanos,
            Downtime.Period outage) {

        /// An outage that never ends, although the name has long been correct, has another cause.
        boolean explainsOutage() {
            return !outage.isOngoing() || outage.untilNanos() - untilNanos <= MAX_GAP_NANOS;
        }

        long nanos() {
            return untilNanos - fromNanos;
        }
    }

    private StaleNameDetector() {}

    static Optional<Alarm> find(WorldPlan world, ServiceHistory service) {
        Map<String, Period> current = new HashMap<>(); // never iterated
        List<Period> periods = new ArrayList<>();
        for (var answer : service.whole().all(State.StaleName.class)) {
            String name = answer.state().name();
            long nanos = answer.fromNanos();
            var outage = findOutage(world, service, name, nanos);
            if (outage.isEmpty()) continue;
            var last = current.get(name);
            long fromNanos =
                    last != null && nanos - last.untilNanos <= MAX_GAP_NANOS
                            ? last.fromNanos
                            : nanos;
            periods.add(
                    new Period(
                            name,
                            answer.state().cache() == Cause.CLIENT_CACHE,
                            fromNanos,
                            nanos,
                            outage.get()));
            current.put(name, periods.getLast());
        }
        return periods.stream()
                .filter(period -> period.explainsOutage() && period.nanos() >= MIN_NANOS)
                .max(Comparator.comparingLong(Period::nanos))
                .map(longest ->
                        new Alarm.StaleName(longest.name, longest.isClientCache, longest.nanos()));
    }

    /// A node's name concerns its own shard; that of a Sentinel or an endpoint concerns all.
    private static Optional<Downtime.Period> findOutage(
            WorldPlan world, ServiceHistory service, String name, long nanos) {
        Optional<Integer> shard =
                service.shards().nodes().stream()
                        .filter(node ->
                                world.platform().kubernetes().isPresent()
                                        && world.podName(Integer.parseInt(node)).equals(name))
                        .findFirst()
                        .map(node -> service.shards().shardOf(node, nanos));
        return service.ranges().stream()
                .filter(range -> shard.isEmpty() || range.owner() == shard.get())
                .flatMap(range -> range.downtime().atLeast(MIN_NANOS).stream())
                .filter(outage -> outage.fromNanos() <= nanos && nanos <= outage.untilNanos())
                .findFirst();
    }
}
