package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.observer.timeline.Transfers;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds rolling updates and drains that took away more than the deployment could spare, or that
/// never finished. Each alarm has its first occurrence.
final class DisruptionDetector {
    private final RunResult result;
    private final Timeline timeline;
    private final ShardHistory shards;

    DisruptionDetector(RunResult result) {
        this.result = result;
        timeline = result.service().whole();
        shards = result.shards();
    }

    List<Alarm> find() {
        var deletions =
                timeline.all(State.Deleted.class).stream()
                        .filter(span -> shards.nodes().contains(span.subject()))
                        .toList();
        return Stream.of(
                        deletions.stream().flatMap(span -> checkReadiness(span).stream()),
                        deletions.stream().flatMap(span -> checkShard(span).stream()),
                        timeline.all(State.Down.class).stream()
                                .flatMap(span -> checkMajority(span).stream()),
                        timeline.all(State.Rollout.class).stream()
                                .filter(span -> span.untilNanos() == Span.OPEN)
                                .map(this::describeUnfinished))
                .flatMap(alarms -> alarms.limit(1))
                .toList();
    }

    private Optional<Alarm> checkReadiness(Span<State.Deleted> deletion) {
        long nanos = deletion.fromNanos();
        Cause rollout = deletion.state().cause();
        if (rollout == Cause.DELETION || !shards.isMasterAt(deletion.subject(), nanos))
            return Optional.empty();
        var ready =
                shards.peersOf(deletion.subject(), nanos).stream()
                        .filter(peer -> isReady(peer, nanos))
                        .toList();
        return ready.isEmpty()
                        || ready.stream()
                                .anyMatch(peer -> new Transfers(timeline, peer).hasSyncedAt(nanos))
                ? Optional.empty()
                : Optional.of(new Alarm.ReadyTooEarly(rollout, deletion.subject(), ready));
    }

    private Optional<Alarm> checkShard(Span<State.Deleted> deletion) {
        long nanos = deletion.fromNanos();
        var peers = shards.peersOf(deletion.subject(), nanos);
        boolean isSpared =
                peers.stream()
                        .anyMatch(peer ->
                                isReady(peer, nanos)
                                        && !timeline.isAt(nanos, peer, State.Deleted.class));
        return deletion.state().cause() != Cause.DRAIN || peers.isEmpty() || isSpared
                ? Optional.empty()
                : Optional.of(new Alarm.ShardEvicted(deletion.subject(), peers));
    }

    /// Only at its exit is it known that a master has not handed over.
    private Optional<Alarm> checkMajority(Span<State.Down> exit) {
        WorldPlan world = result.scenario().world();
        long nanos = exit.fromNanos();
        var gone =
                shards.nodes().stream()
                        .filter(node ->
                                shards.isMasterAt(node, nanos)
                                        && timeline.isAt(nanos, node, State.Down.class))
                        .filter(node ->
                                timeline.at(nanos, node, State.Deleted.class)
                                        .equals(Optional.of(new State.Deleted(Cause.DRAIN))))
                        .toList();
        boolean keepsMajority =
                gone.size() < 2 || world.masters() - gone.size() > world.masters() / 2;
        return !world.isCluster() || keepsMajority
                ? Optional.empty()
                : Optional.of(new Alarm.MajorityEvicted(gone));
    }

    private Alarm describeUnfinished(Span<State.Rollout> rollout) {
        Cause kind = rollout.state().cause();
        return new Alarm.UnfinishedRollout(
                kind,
                result.nanos() - rollout.fromNanos(),
                shards.nodes().stream()
                        .filter(node -> kind == Cause.DRAIN && isProtected(node))
                        .toList(),
                shards.nodes().stream().filter(node -> !isReady(node, result.nanos())).toList());
    }

    private boolean isProtected(String node) {
        var refusals = timeline.all(node, State.EvictionRefused.class);
        return !refusals.isEmpty()
                && timeline.next(refusals.getLast().fromNanos(), node, State.Deleted.class)
                        == Span.OPEN;
    }

    private boolean isReady(String node, long nanos) {
        return timeline.all(node, State.Unready.class).stream()
                .noneMatch(span -> span.isActiveAt(nanos));
    }
}
