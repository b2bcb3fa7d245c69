package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The metrics of a world with declared data or Kubernetes. A duration is absent if nothing of its
/// kind has begun.
public final class PlatformMetrics {

    private static final double NANOS_PER_MILLI = 1e6;

    private PlatformMetrics() {}

    public static List<Metric> of(World world, ServiceHistory service) {
        var platform = world.plan().platform();
        if (!platform.hasDataOrKubernetes()) return List.of();
        Timeline timeline = service.whole();
        var end = RunEnd.of(timeline, service.shards().healedNanos(), world.nanos());
        var syncs = new SyncMetrics(world, timeline, end);
        List<Metric> all = new ArrayList<>(syncs.counts());
        if (platform.data().filter(data -> data.size() > 0).isPresent())
            all.add(MetricId.EMPTIED_SHARDS.of(countEmptiedShards(world)));
        if (platform.kubernetes().isPresent()) all.addAll(ofPods(timeline));
        timeline.all(State.Stalled.class).stream()
                .filter(stall -> stall.state().cause() == Cause.FORK)
                .mapToLong(stall -> stall.state().plannedNanos())
                .max()
                .ifPresent(nanos -> all.add(MetricId.LONGEST_FORK.of(nanos / NANOS_PER_MILLI)));
        all.addAll(syncs.durations());
        longestOf(Cause.ROLLING_UPDATE, timeline, end)
                .map(MetricId.ROLLING_UPDATE::of)
                .ifPresent(all::add);
        longestOf(Cause.DRAIN, timeline, end).map(MetricId.DRAIN::of).ifPresent(all::add);
        return all;
    }

    private static List<Metric> ofPods(Timeline timeline) {
        var unready = timeline.all(State.Unready.class);
        long mostUnready =
                unready.stream()
                        .mapToLong(span ->
                                unready.stream()
                                        .filter(other ->
                                                other.isActiveAt(span.fromNanos())
                                                        || other.fromNanos() == span.fromNanos())
                                        .count())
                        .max()
                        .orElse(0);
        return List.of(
                MetricId.PROBE_KILLS.of(timeline.all(State.ProbeKill.class).size()),
                MetricId.GRACE_PERIOD_KILLS.of(timeline.all(State.GracePeriodOver.class).size()),
                MetricId.CONTAINER_RESTARTS.of(timeline.all(State.ContainerRestarted.class).size()),
                MetricId.REFUSED_EVICTIONS.of(timeline.all(State.EvictionRefused.class).size()),
                MetricId.MOST_PODS_UNAVAILABLE.of(mostUnready));
    }

    private static Optional<Reading> longestOf(Cause kind, Timeline timeline, RunEnd end) {
        var longest = new LongestDuration("a " + kind, end);
        for (var rollout : timeline.all(State.Rollout.class)) {
            if (rollout.state().cause() != kind) continue;
            if (rollout.untilNanos() == Span.OPEN)
                longest.addUnfinished(rollout.fromNanos(), end.nanos());
            else longest.addFinished(rollout.fromNanos(), rollout.untilNanos());
        }
        return longest.reading();
    }

    /// Counts the shards whose slots an empty master serves, or whose nodes are all empty.
    private static long countEmptiedShards(World world) {
        Map<Integer, List<Host>> shards = new TreeMap<>();
        for (var host : world.hosts())
            shards.computeIfAbsent(world.plan().shardIndexOf(host.port()), _ -> new ArrayList<>())
                    .add(host);
        return shards.values().stream().filter(PlatformMetrics::isEmptied).count();
    }

    private static boolean isEmptied(List<Host> shard) {
        if (shard.stream().anyMatch(Host::isFlushed)) return false;
        if (shard.stream().anyMatch(Host::hasExportedAllSlots)
                && shard.stream().noneMatch(PlatformMetrics::isServingMaster)) return false;
        boolean hasMasterWithData =
                shard.stream().anyMatch(host -> isServingMaster(host) && !isEmpty(host));
        return shard.stream().allMatch(PlatformMetrics::isEmpty)
                || (!hasMasterWithData
                        && shard.stream().anyMatch(host -> isServingMaster(host) && isEmpty(host)));
    }

    private static boolean isServingMaster(Host host) {
        var components = host.components();
        var member = host.member();
        return components != null
                && components.replication().isMaster()
                && (member == null || !member.mySlots().isEmpty());
    }

    private static boolean isEmpty(Host host) {
        var components = host.components();
        return components != null
                && !components.storage().isLoading()
                && components.server().environment().machine().declaredData().bytes() == 0;
    }
}
