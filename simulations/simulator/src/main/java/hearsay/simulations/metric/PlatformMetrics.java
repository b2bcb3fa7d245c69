package hearsay.simulations.metric;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.shard.ServiceHistory;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The metrics of a world with declared data or Kubernetes. A duration is absent if nothing of its
/// kind has begun.
public final class PlatformMetrics {

    private static final double NANOS_PER_MILLI = 1e6;

    private final Map<MetricId, Double> values = new LinkedHashMap<>();
    private final Set<String> unready = new HashSet<>(); // never iterated

    private PlatformMetrics() {}

    public static List<Metric> of(World world, ServiceHistory service) {
        var platform = world.plan().platform();
        if (!platform.hasDataOrKubernetes()) return List.of();
        var metrics = new PlatformMetrics();
        if (platform.data().filter(data -> data.size() > 0).isPresent())
            metrics.values.put(MetricId.EMPTIED_SHARDS, (double) countEmptiedShards(world));
        if (platform.kubernetes().isPresent())
            for (var id :
                    List.of(
                            MetricId.PROBE_KILLS,
                            MetricId.GRACE_PERIOD_KILLS,
                            MetricId.CONTAINER_RESTARTS,
                            MetricId.REFUSED_EVICTIONS,
                            MetricId.MOST_PODS_UNAVAILABLE)) metrics.values.put(id, 0.0);
        var entries = world.eventLog().entries();
        entries.forEach(metrics::onEntry);
        var end = RunEnd.of(entries, service.shards().healedNanos(), world.nanos());
        var syncs = new SyncMetrics(world, service.whole(), end);
        List<Metric> all = new ArrayList<>(syncs.counts());
        metrics.values.forEach((id, value) -> all.add(id.of(value)));
        all.addAll(syncs.durations());
        var rollouts = Rollout.of(entries);
        longestOf(Cause.ROLLING_UPDATE, rollouts, end)
                .map(MetricId.ROLLING_UPDATE::of)
                .ifPresent(all::add);
        longestOf(Cause.DRAIN, rollouts, end).map(MetricId.DRAIN::of).ifPresent(all::add);
        return all;
    }

    private void onEntry(EventLogEntry entry) {
        String node = entry.source();
        switch (entry.type()) {
            case WorldEvent.PAUSE -> {
                if (entry.has(PlatformEvents.CAUSE, Cause.FORK))
                    recordDuration(
                            MetricId.LONGEST_FORK,
                            entry.detail(PlatformEvents.NANOS, Long.class)
                                    .orElseThrow());
            }
            case PlatformEvents.PROBE_KILL -> count(MetricId.PROBE_KILLS);
            case PlatformEvents.GRACE_PERIOD_OVER -> count(MetricId.GRACE_PERIOD_KILLS);
            case PlatformEvents.CONTAINER_RESTARTED -> count(MetricId.CONTAINER_RESTARTS);
            case PlatformEvents.EVICTION_REFUSED -> count(MetricId.REFUSED_EVICTIONS);
            case PlatformEvents.POD_READY -> unready.remove(node);
            case PlatformEvents.POD_UNREADY -> {
                unready.add(node);
                values.merge(MetricId.MOST_PODS_UNAVAILABLE, (double) unready.size(), Math::max);
            }
            default -> {}
        }
    }

    private static Optional<Reading> longestOf(Cause kind, List<Rollout> rollouts, RunEnd end) {
        var longest = new LongestDuration("a " + kind, end);
        for (var rollout : rollouts) {
            if (rollout.kind() != kind) continue;
            if (rollout.endNanos().isPresent())
                longest.addFinished(rollout.startNanos(), rollout.endNanos().getAsLong());
            else longest.addUnfinished(rollout.startNanos(), end.nanos());
        }
        return longest.reading();
    }

    private void count(MetricId id) {
        values.merge(id, 1.0, Double::sum);
    }

    private void recordDuration(MetricId id, long nanos) {
        values.merge(id, nanos / NANOS_PER_MILLI, Math::max);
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
