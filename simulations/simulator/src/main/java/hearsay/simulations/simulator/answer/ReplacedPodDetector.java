package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.observer.timeline.Transfers;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the consequences of a pod that returns with another address or without its volume.
final class ReplacedPodDetector {
    /// A node that has run for less at the end may yet be found.
    private static final long MIN_UPTIME_NANOS = 10_000_000_000L;

    private final WorldPlan world;
    private final Timeline timeline;
    private final ShardHistory shards;
    private final long endNanos;

    /// The new pods of masters and replicas, the latest first.
    private final List<Span<State.Created>> pods;

    ReplacedPodDetector(RunResult result) {
        world = result.scenario().world();
        timeline = result.service().whole();
        shards = result.shards();
        endNanos = result.nanos();
        pods =
                timeline.all(State.Created.class).reversed().stream()
                        .filter(pod -> shards.nodes().contains(pod.subject()))
                        .toList();
    }

    List<Alarm> find() {
        List<Alarm> found = new ArrayList<>();
        List<String> lost = shards.nodes().stream().filter(this::isLost).toList();
        if (!lost.isEmpty()) found.add(new Alarm.StaleAddresses(lost));
        if (!world.isCluster()) {
            var syncs = timeline.all(State.FullySynced.class);
            syncs.stream().flatMap(sync -> checkShards(sync).stream()).limit(1).forEach(found::add);
            syncs.stream()
                    .filter(sync -> checkShards(sync).isEmpty())
                    .flatMap(sync -> checkVolumes(sync).stream())
                    .limit(1)
                    .forEach(found::add);
            return found;
        }
        // In a cluster, node IDs keep the data apart. A reuse does harm only until the node is
        // found.
        lost.stream()
                .flatMap(
                        node -> pods.stream().filter(pod -> pod.state().formerOwner().equals(node)))
                .findFirst()
                .ifPresent(pod ->
                        found.add(
                                new Alarm.AddressReused(
                                        pod.subject(),
                                        pod.state().formerOwner(),
                                        Optional.empty())));
        var strangers =
                shards.nodes().stream()
                        .filter(node ->
                                lastEmptied(node, endNanos).isPresent()
                                        && !new Transfers(timeline, node).hasSyncedAt(endNanos))
                        .toList();
        if (!strangers.isEmpty()) found.add(new Alarm.ReturnedEmpty(strangers, ""));
        return found;
    }

    private Optional<Alarm> checkShards(Span<State.FullySynced> sync) {
        long nanos = sync.fromNanos();
        String master = sourceOf(sync);
        int shard = shards.shardOf(sync.subject(), nanos);
        if (shards.shardOf(master, nanos) == shard) return Optional.empty();
        return podsUntil(nanos)
                .filter(pod -> !pod.state().formerOwner().isEmpty())
                .filter(pod ->
                        shards.shardOf(pod.subject(), nanos) == shard
                                || shards.shardOf(pod.state().formerOwner(), nanos) == shard)
                .findFirst()
                .map(pod ->
                        new Alarm.AddressReused(
                                pod.subject(),
                                pod.state().formerOwner(),
                                Optional.of(new Alarm.Copy(sync.subject(), master))));
    }

    private Optional<Alarm> checkVolumes(Span<State.FullySynced> sync) {
        String master = sourceOf(sync);
        return isEmpty(master, sync.fromNanos()) && !isEmpty(sync.subject(), sync.fromNanos())
                ? Optional.of(new Alarm.ReturnedEmpty(List.of(master), sync.subject()))
                : Optional.empty();
    }

    /// A replica names its master by an address, which may be another node's by now.
    private String sourceOf(Span<State.FullySynced> sync) {
        String host =
                timeline.at(sync.fromNanos(), sync.subject(), State.Replica.class)
                        .map(State.Replica::host)
                        .orElse("");
        return podsUntil(sync.fromNanos())
                .filter(pod -> pod.state().address().equals(host))
                .findFirst()
                .map(Span::subject)
                .orElse(sync.state().peer());
    }

    /// Returns whether a node got an empty volume, and had not synced before some time.
    private boolean isEmpty(String node, long nanos) {
        return lastEmptied(node, nanos)
                .filter(since -> timeline.next(since, node, State.FullySynced.class) >= nanos)
                .isPresent();
    }

    private Optional<Long> lastEmptied(String node, long nanos) {
        return podsUntil(nanos)
                .filter(pod -> pod.subject().equals(node) && pod.state().isEmpty())
                .findFirst()
                .map(Span::fromNanos);
    }

    private Stream<Span<State.Created>> podsUntil(long nanos) {
        return pods.stream().filter(pod -> pod.fromNanos() <= nanos);
    }

    /// Returns whether a node runs at a new address that no other node is known to have learned.
    private boolean isLost(String node) {
        var moved =
                pods.stream()
                        .filter(pod -> pod.subject().equals(node) && pod.state().isNewAddress())
                        .findFirst();
        if (moved.isEmpty()
                || timeline.isAt(endNanos, node, State.Down.class)
                || timeline.isAt(endNanos, node, State.Loading.class)
                || endNanos - timeline.startedNanos(endNanos, node) < MIN_UPTIME_NANOS)
            return false;
        // Without its nodes.conf a node is a stranger, whatever its address.
        if (world.isCluster())
            return world.nodeCount() > 1
                    && lastEmptied(node, endNanos).isEmpty()
                    && timeline.all(State.AddressLearned.class).stream()
                            .noneMatch(news ->
                                    news.state().peer().equals(node)
                                            && news.fromNanos() >= moved.get().fromNanos());
        var transfers = new Transfers(timeline, node);
        return !transfers.hasSyncedAt(endNanos)
                && transfers.lastFullSyncNanos(endNanos).isEmpty()
                && !world.platform().kubernetes().orElseThrow().announcesHostnames();
    }
}
