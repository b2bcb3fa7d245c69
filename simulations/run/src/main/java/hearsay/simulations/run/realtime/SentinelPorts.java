package hearsay.simulations.run.realtime;

import hearsay.simulations.launcher.process.SentinelProcesses;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import java.util.stream.IntStream;

/// The ports of a scenario's Sentinels on real processes. They are at a fixed offset from the
/// nodes' ports, so that several deployments can run at once.
final class SentinelPorts {

    private SentinelPorts() {}

    static List<Integer> of(WorldPlan plan) {
        int first = plan.firstPort() + SentinelProcesses.PORT_OFFSET;
        return IntStream.range(first, first + plan.sentinelPlan().sentinels()).boxed().toList();
    }
}
