package hearsay.simulations.shard;

import hearsay.node.server.Conditions.Condition;
import hearsay.simulations.nemesis.FaultScheduler;
import hearsay.simulations.nemesis.FaultScheduler.Attempt;
import hearsay.simulations.shard.ServiceEffect.HitsRequests;
import hearsay.simulations.shard.ServiceEffect.Isolates;
import hearsay.simulations.shard.ServiceEffect.Plain;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;

/// The obstacles to a node's service that the event log does not show. They follow from the
/// injected faults, and from the state of modelled nodes.
final class NodeObstacles {

    record Obstacle(LossCause cause, long fromNanos, long untilNanos) {}

    private final WorldPlan world;
    private final FaultScheduler faults;
    private final List<Attempt> attempts;
    private final List<Host> hosts;

    /// @param hosts in port order; empty for real processes
    NodeObstacles(WorldPlan world, FaultScheduler faults, List<Host> hosts) {
        this.world = world;
        this.faults = faults;
        this.hosts = hosts;
        attempts = faults.attempts();
    }

    List<Obstacle> of(int port) {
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
