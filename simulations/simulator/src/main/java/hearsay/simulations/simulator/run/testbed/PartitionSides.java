package hearsay.simulations.simulator.run.testbed;

import hearsay.simulations.faults.testbed.Cut;
import hearsay.simulations.simulator.world.ManagedService;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.NetworkRoute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The two sides of a partition, and the nodes that are on neither.
///
/// Any address that is not a node counts as a client. A client is assigned to a side when it first
/// sends.
final class PartitionSides {

    // A node that is on both sides has both bits.
    private static final int NEITHER = 0;
    private static final int ISOLATED = 1;
    private static final int OTHERS = 2;

    private final Cut cut;
    private final List<String> isolatedIps;
    private final Map<String, Integer> sides = new LinkedHashMap<>();
    private int clientCount;

    PartitionSides(World world, Cut cut) {
        this.cut = cut;
        isolatedIps = cut.isolated().stream().map(port -> world.host(port).ip()).toList();
        for (var host : world.processes()) sides.put(host.ip(), NEITHER);
        for (String ip : isolatedIps) sides.put(ip, ISOLATED);
        for (int port : cut.others())
            sides.merge(world.host(port).ip(), OTHERS, (side, added) -> side | added);
        // The service is on the side of the nodes that are not targeted, unless both sides are
        // named.
        if (world.managedService() != null)
            sides.put(ManagedService.MONITOR_IP, cut.isLink() ? NEITHER : OTHERS);
    }

    /// Returns the route that the partition blocks.
    NetworkRoute route() {
        return switch (cut.shape()) {
            case ISOLATE, HALVES, BRIDGE ->
                    (from, to) -> areOpposite(side(from), side(to)) && !from.equals(to);
            case MUTE -> (from, to) -> isOn(ISOLATED, from) && isOn(OTHERS, to) && !from.equals(to);
            case DEAF -> (from, to) -> isOn(OTHERS, from) && isOn(ISOLATED, to) && !from.equals(to);
            case RING -> NetworkRoute.acrossRing(isolatedIps);
        };
    }

    private static boolean areOpposite(int a, int b) {
        return a != NEITHER && b != NEITHER && (a | b) == (ISOLATED | OTHERS);
    }

    private boolean isOn(int side, String ip) {
        return (side(ip) & side) != 0;
    }

    private int side(String ip) {
        return sides.computeIfAbsent(ip, _ -> sideOfClient(clientCount++));
    }

    private int sideOfClient(int number) {
        return switch (cut.clients()) {
            case EVERYWHERE -> NEITHER;
            case WITH_TARGETS -> ISOLATED;
            case WITH_OTHERS -> OTHERS;
            case BOTH_SIDES -> number % 2 == 0 ? ISOLATED : OTHERS;
        };
    }
}
