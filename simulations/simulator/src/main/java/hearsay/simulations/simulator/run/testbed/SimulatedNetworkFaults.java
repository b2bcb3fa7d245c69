package hearsay.simulations.simulator.run.testbed;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.testbed.Cut;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Network;
import hearsay.simulations.faults.testbed.NoHits;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.ActiveNetworkFault;
import hearsay.simulations.simulator.world.network.NetworkRoute;
import hearsay.simulations.simulator.world.network.TrafficCount.Kind;
import java.util.List;

/// Applies network faults to the machines of a simulated world.
public record SimulatedNetworkFaults(World world) implements Network {

    @Override
    public Effect cut(Cut cut) {
        return effectOf(Kind.BLOCKED, world.network().cut(new PartitionSides(world, cut).route()));
    }

    @Override
    public Effect hold(Target target) {
        return effectOf(Kind.BLOCKED, world.network().hold(route(target)));
    }

    @Override
    public Effect impair(Target target, LinkCondition condition) {
        var network = world.network();
        var route = route(target);
        return effectOf(
                kindOfHits(condition),
                switch (condition) {
                    case LinkCondition.Delay(var latency) ->
                            network.change(route, link -> link.withLatency(latency));
                    case LinkCondition.Loss(var probability) ->
                            network.change(route, link -> link.withLoss(probability));
                    case LinkCondition.Bandwidth(var limit) ->
                            network.change(route, link -> link.withBandwidth(limit));
                    case LinkCondition.Duplication(var probability) ->
                            network.change(route, link -> link.withDuplication(probability));
                    case LinkCondition.Reordering(var probability, var late) ->
                            network.change(route, link -> link.withReordering(probability, late));
                    case LinkCondition.Drop(
                                    var type,
                                    var probability,
                                    var count,
                                    var isFromTargets) ->
                            network.drop(
                                    route(target, isFromTargets),
                                    List.of(type),
                                    probability,
                                    count);
                });
    }

    @Override
    public Effect reset(Target target) {
        int count = world.network().reset(route(target));
        return Effect.done(() -> count, "its nodes had no connection");
    }

    @Override
    public Effect holdMessages(Target target, Fault.HoldMessages fault) {
        return world.wiretap().hold(target, fault).toEffect();
    }

    @Override
    public int releaseMessages(Route route, int count) {
        return world.wiretap().release(route, count);
    }

    private static Kind kindOfHits(LinkCondition condition) {
        return switch (condition) {
            case LinkCondition.Delay _ -> Kind.CARRIED;
            case LinkCondition.Bandwidth _ -> Kind.CARRIED;
            case LinkCondition.Loss _ -> Kind.LOST;
            case LinkCondition.Duplication _ -> Kind.DUPLICATED;
            case LinkCondition.Reordering _ -> Kind.REORDERED;
            case LinkCondition.Drop _ -> Kind.DROPPED;
        };
    }

    private static Effect effectOf(Kind hit, ActiveNetworkFault fault) {
        return new Effect(
                fault::end,
                () -> fault.traffic().of(hit),
                hit == Kind.BLOCKED ? NoHits.NO_CONNECTION : "it hit no traffic");
    }

    private NetworkRoute route(Target target) {
        return target.isEverywhere()
                ? NetworkRoute.EVERYWHERE
                : route(target, true).or(route(target, false));
    }

    private NetworkRoute route(Target target, boolean isFromTargets) {
        if (target.isEverywhere()) return NetworkRoute.EVERYWHERE;
        var ips = ipsOf(target.ports());
        var others = ipsOf(target.others());
        if (target.isLink())
            return isFromTargets
                    ? NetworkRoute.oneWay(ips, others)
                    : NetworkRoute.oneWay(others, ips);
        return isFromTargets ? NetworkRoute.from(ips) : NetworkRoute.to(ips);
    }

    private List<String> ipsOf(List<Integer> ports) {
        return ports.stream().map(port -> world.host(port).ip()).toList();
    }
}
