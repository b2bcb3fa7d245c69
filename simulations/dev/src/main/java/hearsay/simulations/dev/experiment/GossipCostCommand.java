package hearsay.simulations.dev.experiment;

import hearsay.gossip.bus.BusMessage;
import hearsay.node.bus.WireSize;
import hearsay.simulations.simulator.answer.ReferenceValue;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.network.Tap;
import java.util.List;
import picocli.CommandLine.Command;

/// `hearsay dev gossip-cost`: measures cluster bus traffic in an idle cluster.
@Command(
        name = "gossip-cost",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Measures the cluster bus traffic of large idle clusters.",
        description = {
            "Counts the packets and bytes that each node sends on the cluster bus, in virtual time.",
            "",
            "According to the specification, each node pings every other node within half the node timeout. In practice there"
                    + " are fewer pings, because a node skips peers that gossip reports as reachable.",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev gossip-cost --nodes 6,30"})
final class GossipCostCommand extends ClusterSizeCommand {

    private static final String PING_RATE_TITLE = "pings/s of a node";

    @Override
    String question() {
        return "How much do the nodes of an idle cluster send to each other?";
    }

    @Override
    List<Column> columns() {
        return List.of(
                Column.measured(PING_RATE_TITLE, 1),
                new Column(
                        "by the specification",
                        1,
                        PING_RATE_TITLE,
                        "the specification",
                        ReferenceValue.SPECIFICATION_URL),
                Column.measured("packets/s of a node", 1),
                Column.measured("bytes of a packet", 0),
                Column.measured("kB/s of a node", 1));
    }

    @Override
    List<Double> measure(WorldPlan plan, long seed) {
        var cost = TrafficCounter.of(plan, seed);
        double nodeSeconds = cost.seconds * plan.nodeCount();
        double timeout = plan.nodeTimeout().toMillis() / 1000.0;
        return List.of(
                cost.pingCount / nodeSeconds,
                (plan.nodeCount() - 1) / (timeout / 2),
                cost.packetCount / nodeSeconds,
                (double) Math.floorDiv(cost.byteCount, Math.max(1, cost.packetCount)),
                cost.byteCount / nodeSeconds / 1000);
    }

    /// Counts the traffic delivered during one node timeout, which is long enough for every pair of
    /// nodes to exchange heartbeats.
    static final class TrafficCounter implements Tap {

        /// Warm-up time in nanoseconds, for links to be established and the initial requests to be
        /// answered.
        private static final long WARM_UP_NANOS = 10_000_000_000L;

        double seconds;
        long pingCount;
        long packetCount;
        long byteCount;

        static TrafficCounter of(WorldPlan plan, long seed) {
            var cost = new TrafficCounter();
            try (var world = new World(plan, seed)) {
                long timeout = plan.nodeTimeout().toNanos();
                world.runFor(WARM_UP_NANOS + timeout);
                world.network().setTap(cost);
                world.runFor(timeout);
                cost.seconds = timeout / 1e9;
            }
            return cost;
        }

        @Override
        public void onDelivered(
                long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
            packetCount++;
            byteCount += WireSize.of(message);
            if (message instanceof BusMessage.Ping) pingCount++;
        }

        @Override
        public boolean needsFullPackets() {
            return true;
        }

        @Override
        public void onLost(long sentNanos, String fromIp, String toIp, BusMessage message) {}
    }
}
