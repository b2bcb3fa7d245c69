package hearsay.simulations.run.realtime;

import hearsay.node.host.FreePorts;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.SentinelProcesses;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Allocates a separate range of consecutive ports to each concurrent cluster, avoiding the ports
/// of other experiments too.
public final class PortRangeAllocator {

    private static final int MAX_PORT = 20_000;

    /// Number of ports searched when the first port is near or above the usual upper limit.
    private static final int MIN_SEARCH_RANGE = 1_000;

    private final int firstPort;
    private final int endPort;
    private int nextPort;

    public PortRangeAllocator(int firstPort) {
        this.firstPort = firstPort;
        endPort = Math.max(MAX_PORT, firstPort + MIN_SEARCH_RANGE);
        nextPort = firstPort;
    }

    /// Returns the first of `count` consecutive free ports whose cluster bus ports are also free.
    /// No port is handed out twice.
    public int allocate(int count) {
        return allocate(
                count,
                port ->
                        NodeKind.portsOf(port, false).stream()
                                .allMatch(PortRangeAllocator::tryReserve));
    }

    /// Returns the first port for the nodes of a plan, such that its Sentinels' ports are free too.
    public int allocate(WorldPlan plan) {
        if (plan.sentinelPlan().isNone()) return allocate(plan.nodeCount());
        return allocate(
                Math.max(plan.nodeCount(), plan.sentinelPlan().sentinels()),
                port -> tryReserve(port) && tryReserve(port + SentinelProcesses.PORT_OFFSET));
    }

    private static boolean tryReserve(int port) {
        return port <= 0xFFFF && FreePorts.tryReserve(port);
    }

    /// Returns the first of `count` consecutive free ports, for nodes without cluster mode, which
    /// have no bus port.
    public int allocateWithoutBuses(int count) {
        return allocate(count, PortRangeAllocator::tryReserve);
    }

    private synchronized int allocate(int count, IntPredicate isFree) {
        while (nextPort + count <= endPort) {
            int from = nextPort;
            nextPort += 10 * ((count + 9) / 10);
            if (IntStream.range(from, from + count).allMatch(isFree)) return from;
        }
        throw new CommandFailedException(
                "There are no %s free ports in a row between %s and %s: choose another --port."
                        .formatted(count, firstPort, endPort));
    }
}
