package hearsay.simulations.simulator.judge.shard;

import hearsay.node.server.Conditions.Condition;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.nemesis.FaultScheduler.Attempt;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.shard.ServiceEffect.HitsRequests;
import hearsay.simulations.simulator.judge.shard.ServiceEffect.Isolates;
import hearsay.simulations.simulator.judge.shard.ServiceEffect.Plain;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// The obstacles to a node's service. They follow from its spans, from the injected faults, and
/// from the state of modelled nodes.
final class NodeObstacles {

    record Obstacle(LossCause cause, long fromNanos, long untilNanos) {
        static final Comparator<Obstacle> BY_TIME =
                Comparator.comparingLong(Obstacle::fromNanos)
                        .thenComparingLong(Obstacle::untilNanos);

        Obstacle(LossCause cause, Span<?> span) {
            this(cause, span.fromNanos(), span.untilNanos());
        }
    }

    private final Timeline timeline;
    private final WorldPlan world;
    private final FaultScheduler faults;
    private final List<Attempt> attempts;
    private final List<Host> hosts;

    /// @param hosts in port order; empty for real processes
    NodeObstacles(Timeline timeline, WorldPlan world, FaultScheduler faults, List<Host> hosts) {
        this.timeline = timeline;
        this.world = world;
        this.faults = faults;
        this.hosts = hosts;
        attempts = faults.attempts();
    }

    /// Returns the times in which the node's own state kept it from serving.
    List<Obstacle> ofProcess(String node, BiPredicate<String, Long> wasMaster) {
        List<Obstacle> found = new ArrayList<>();
        for (Span<?> span : timeline.of(node)) {
            long from = span.fromNanos();
            switch (span.state()) {
                case State.Down _, State.Loading _ -> found.add(new Obstacle(LossCause.DOWN, span));
                case State.Paused _, State.Stalled _ ->
                        found.add(
                                new Obstacle(
                                        isFinalSave(span) ? LossCause.DOWN : LossCause.PAUSED,
                                        span));
                case State.Refusing _ -> found.add(new Obstacle(LossCause.CLUSTER_DOWN, span));
                case State.HandingOver _ -> found.add(new Obstacle(LossCause.ORDERED, span));
                // A restarted master waits, because it may have been replaced.
                case State.Up _ when world.isCluster() && from >= 0 ->
                        found.add(
                                new Obstacle(
                                        LossCause.CLUSTER_DOWN,
                                        from,
                                        Math.min(
                                                span.untilNanos(),
                                                timeline.next(from, node, State.Serving.class))));
                // The slots still belong to the former ID, which never answers again.
                case State.NewIdentity _ when wasMaster.test(node, from) ->
                        found.add(new Obstacle(LossCause.DOWN, span));
                case State.Created pod when isLostToSentinels(pod) ->
                        found.add(
                                new Obstacle(
                                        LossCause.UNREACHABLE,
                                        from,
                                        timeline.next(from, node, State.Replica.class)));
                default -> {}
            }
        }
        found.sort(Obstacle.BY_TIME);
        return found;
    }

    /// A node does not return from the stall for its last save.
    private boolean isFinalSave(Span<?> stall) {
        return timeline.all(stall.subject(), State.Saved.class).stream()
                .anyMatch(save -> save.state().isFinal() && save.fromNanos() == stall.fromNanos());
    }

    /// Sentinels learn a node's new IP address only from its master, when it has become a replica.
    private boolean isLostToSentinels(State.Created pod) {
        return world.sentinelPlan().sentinels() > 0
                && pod.isNewAddress()
                && !world.platform().kubernetes().orElseThrow().announcesHostnames();
    }

    /// Returns the faults of the network that were aimed at a node. It may have served despite
    /// them.
    List<Obstacle> ofLinks(String node, BiPredicate<String, Long> wasMaster) {
        List<Obstacle> found = new ArrayList<>();
        for (Span<?> span : timeline.of("")) {
            if (span.state() instanceof State.Action action && action.targets().contains(node))
                found.add(new Obstacle(LossCause.IMPAIRED, span.fromNanos(), Span.OPEN));
            if (span.state() instanceof State.Impaired fault && fault.targets().contains(node)) {
                boolean isCutOff =
                        fault.reach() == State.Reach.PARTITION
                                && canBeDetected(
                                        fault.others(),
                                        other -> wasMaster.test(other, span.fromNanos()));
                found.add(new Obstacle(isCutOff ? LossCause.CUT_OFF : LossCause.IMPAIRED, span));
            }
        }
        return found;
    }

    List<Obstacle> partitionsOfOthers(String node) {
        return timeline.all("", State.Impaired.class).stream()
                .filter(span ->
                        span.state().reach() == State.Reach.PARTITION
                                && !span.state().targets().contains(node))
                .map(span -> new Obstacle(LossCause.IMPAIRED, span))
                .toList();
    }

    /// Returns whether a partition takes its targets from enough nodes to have them declared
    /// failed.
    private boolean canBeDetected(List<Integer> others, Predicate<String> isMaster) {
        if (others.isEmpty()) return true;
        if (world.isCluster())
            return others.stream().map(String::valueOf).filter(isMaster).count()
                    > world.masters() / 2;
        return others.stream()
                        .filter(port -> port < world.firstPort() || port > world.lastPort())
                        .count()
                >= world.sentinelPlan().quorum();
    }

    /// Returns the obstacles that the event log does not show.
    List<Obstacle> unlogged(int port) {
        List<Obstacle> found = new ArrayList<>();
        for (Attempt attempt : attempts)
            if (keepsClientsFrom(port, attempt)) {
                boolean isCutOff =
                        ServiceEffect.of(attempt) instanceof Isolates && isTarget(port, attempt);
                found.add(
                        new Obstacle(
                                isCutOff ? LossCause.CUT_OFF : LossCause.UNREACHABLE,
                                attempt.nanos(),
                                faults.endNanosOf(attempt)));
            }
        // Nothing tells the clients of a standalone master about its successor.
        if (world.isStandalone() && port != world.firstPort())
            found.add(new Obstacle(LossCause.UNREACHABLE, 0, ShardHistory.OPEN));
        if (hosts.isEmpty()) return found;
        var refusals = hosts.get(port - world.firstPort()).refusals();
        for (var stall : refusals.stalls())
            found.add(new Obstacle(LossCause.STALLED, stall.fromNanos(), stall.untilNanos()));
        for (var refusal : refusals.all())
            found.add(
                    new Obstacle(
                            causeOf(refusal.condition()),
                            refusal.fromNanos(),
                            refusal.untilNanos()));
        return found;
    }

    /// Returns whether a fault without an end has taken a master from its peers by some time. A
    /// partition does so too if it is aimed at the side of the successor.
    boolean isLostForGood(int port, int successor, long nanos) {
        return attempts.stream()
                .filter(each ->
                        each.nanos() <= nanos && faults.endNanosOf(each) == ShardHistory.OPEN)
                .filter(each -> !each.injection().target().isLink())
                .anyMatch(each -> {
                    var effect = ServiceEffect.of(each);
                    if (effect instanceof Isolates)
                        return isTarget(port, each) || isTarget(successor, each);
                    return isTarget(port, each)
                            && (effect == Plain.HANGS || effect == Plain.DROPS_ALL_PACKETS);
                });
    }

    /// Returns whether a fault keeps all packets from a node at some time.
    boolean dropsAllPackets(int port, long nanos) {
        return attempts.stream()
                .filter(each -> each.nanos() <= nanos && nanos < faults.endNanosOf(each))
                .filter(each -> isTarget(port, each) && !each.injection().target().isLink())
                .anyMatch(each -> ServiceEffect.of(each) == Plain.DROPS_ALL_PACKETS);
    }

    private boolean keepsClientsFrom(int port, Attempt attempt) {
        var target = attempt.injection().target();
        var effect = ServiceEffect.of(attempt);
        boolean isTarget = isTarget(port, attempt);
        if (effect instanceof HitsRequests hits) return isTarget && hits.failsEveryCommand();
        if (effect instanceof Isolates(var clients))
            return switch (clients) {
                case WITH_OTHERS -> isTarget;
                case WITH_TARGETS -> isOnOtherSide(port, attempt);
                case EVERYWHERE, BOTH_SIDES -> false;
            };
        // Among real processes, the packets of clients bypass the faults of the network.
        return isTarget
                && !target.isLink()
                && effect == Plain.DROPS_ALL_PACKETS
                && !hosts.isEmpty();
    }

    private static boolean isTarget(int port, Attempt attempt) {
        return attempt.injection().target().ports().contains(port);
    }

    private static boolean isOnOtherSide(int port, Attempt attempt) {
        var target = attempt.injection().target();
        return !isTarget(port, attempt) && (!target.isLink() || target.others().contains(port));
    }

    private static LossCause causeOf(Condition condition) {
        return switch (condition) {
            case TOO_FEW_REPLICAS -> LossCause.NOREPLICAS;
            case MEMORY_LIMITED -> LossCause.OOM;
            case DISK_ERROR -> LossCause.MISCONF;
            case READ_ONLY -> LossCause.READONLY;
            case LOADING -> LossCause.LOADING;
            case BUSY -> LossCause.BUSY;
            case ALL_PAUSED, WRITES_PAUSED -> LossCause.WRITES_PAUSED;
            default -> throw new IllegalArgumentException(condition + " refuses no writes");
        };
    }
}
