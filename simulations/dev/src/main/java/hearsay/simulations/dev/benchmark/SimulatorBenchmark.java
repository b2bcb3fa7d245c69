package hearsay.simulations.dev.benchmark;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.Outcome;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.RetryPolicy;
import hearsay.simulations.console.Table;
import hearsay.simulations.simulator.judge.invariant.InvariantMonitor;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.load.workload.SimulatedEventLoop;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Measures the simulator's speed for idle clusters of 6 to 2,000 nodes, for a cluster under load,
/// and for one with invariant checks.
///
/// Time is the simulation thread's own CPU time, which excludes other load on the machine. It also
/// excludes the JIT compiler and GC threads, so a world's first seconds are left out.
final class SimulatorBenchmark {

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final int CLIENT_COUNT = 5;
    private static final int OPERATIONS_PER_SECOND = 500;
    private static final int KEY_COUNT = 1_000;
    private static final byte[] INCR = "INCR".getBytes(StandardCharsets.US_ASCII);

    /// Warm-up time for the replicas to sync and for every pair of nodes to exchange packets.
    private static final long WARM_UP_NANOS = 20 * NANOS_PER_SECOND;

    /// Warm-up time for clusters of a thousand nodes or more. All pairs connect in the first second
    /// and then ping again together half a node timeout later, and that burst takes several rounds
    /// to spread out.
    private static final long LARGE_WARM_UP_NANOS = 60 * NANOS_PER_SECOND;

    private final ThreadMXBean threadBean = ManagementFactory.getThreadMXBean();
    private final Consumer<String> progress;
    private final Table table =
            new Table(
                    "nodes",
                    "operations/s",
                    "virtual s",
                    "virtual s per s",
                    "start, ms",
                    "events/s",
                    "deliveries/s",
                    "heap, MB",
                    "heartbeats");

    SimulatorBenchmark(Consumer<String> progress) {
        this.progress = progress;
    }

    String title() {
        return "virtual seconds per second of one core; T = 15 s; events and deliveries per virtual second";
    }

    /// @param maxNodes maximum number of nodes
    Table measure(int maxNodes) {
        long emptyNanos = measureEmptyWorld();
        measureRow(3, 0, 2_000, false);
        measureRow(3, OPERATIONS_PER_SECOND, 600, false);
        for (int masterCount : new int[] {15, 50, 150, 500, 1_000}) {
            if (masterCount * 2 <= maxNodes)
                measureRow(
                        masterCount,
                        0,
                        masterCount <= 50 ? 200 : masterCount < 500 ? 60 : 20,
                        false);
            if (masterCount == 500 && masterCount * 2 <= maxNodes)
                measureRow(masterCount, 0, 20, true);
        }
        table.addRow("0 (empty world)", "0", "", "", formatMillis(emptyNanos), "", "", "", "");
        return table;
    }

    /// Returns the CPU nanoseconds needed to create an empty world, after a few thousand iterations
    /// of JIT warm-up.
    private long measureEmptyWorld() {
        progress.accept("worlds without nodes");
        long startCpuNanos = 0;
        int warmUpRuns = 3_000;
        int measuredRuns = 100;
        for (int i = 0; i < warmUpRuns + measuredRuns; i++) {
            if (i == warmUpRuns) startCpuNanos = threadBean.getCurrentThreadCpuTime();
            new Simulation(i).close();
        }
        return (threadBean.getCurrentThreadCpuTime() - startCpuNanos) / measuredRuns;
    }

    private void measureRow(int masterCount, int rate, int seconds, boolean withInvariants) {
        progress.accept(
                2 * masterCount
                        + " nodes, "
                        + rate
                        + " operations a second"
                        + (withInvariants ? ", with all invariants" : ""));
        // Small worlds need extra runs to warm up the JIT compiler.
        int warmUpRuns = masterCount <= 3 ? 5 : masterCount <= 50 ? 1 : 0;
        for (int i = 0; i < warmUpRuns; i++) run(masterCount, rate, seconds, withInvariants, false);
        run(masterCount, rate, seconds, withInvariants, true);
    }

    private void run(
            int masterCount, int rate, int seconds, boolean withInvariants, boolean addToTable) {
        long startCpuNanos = threadBean.getCurrentThreadCpuTime();
        try (var world = new World(WorldPlan.of(masterCount, 1, Duration.ofSeconds(15)), 1)) {
            long startupNanos = threadBean.getCurrentThreadCpuTime() - startCpuNanos;
            if (withInvariants) attachInvariants(world);
            world.runFor(masterCount < 500 ? WARM_UP_NANOS : LARGE_WARM_UP_NANOS);
            var load = new Load(world);
            if (rate > 0) load.start(rate);
            world.runFor(NANOS_PER_SECOND);
            long eventsBefore = world.eventQueue().executedCount();
            long deliveriesBefore = world.network().deliveryCount();
            load.replyCount = 0;
            startCpuNanos = threadBean.getCurrentThreadCpuTime();
            world.runFor(seconds * NANOS_PER_SECOND);
            double cpuSeconds =
                    (threadBean.getCurrentThreadCpuTime() - startCpuNanos)
                            / (double) NANOS_PER_SECOND;
            if (!addToTable) return;
            table.addRow(
                    2 * masterCount + (withInvariants ? ", with invariants" : ""),
                    Long.toString(load.replyCount / seconds),
                    Integer.toString(seconds),
                    String.format(
                            Locale.ROOT,
                            seconds / cpuSeconds < 100 ? "%.1f" : "%.0f",
                            seconds / cpuSeconds),
                    formatMillis(startupNanos),
                    Long.toString((world.eventQueue().executedCount() - eventsBefore) / seconds),
                    Long.toString((world.network().deliveryCount() - deliveriesBefore) / seconds),
                    Long.toString(usedMebibytes()),
                    world.plan().heartbeatMode().toString());
        }
    }

    /// Attaches all cluster invariants, as a scenario that checks them would.
    private static void attachInvariants(World world) {
        var invariants =
                Invariants.names().stream()
                        .filter(name -> Invariants.appliesTo(name, false))
                        .filter(Invariants::isOnByDefault)
                        .toList();
        var monitor = InvariantMonitor.of(world, invariants, WARM_UP_NANOS);
        world.network().setTap(monitor.tap());
    }

    private static String formatMillis(long nanos) {
        return String.format(Locale.ROOT, "%.1f", nanos / 1e6);
    }

    private static long usedMebibytes() {
        System.gc();
        var memory = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        return memory.getUsed() >> 20;
    }

    /// Clients that increment counter keys on a fixed schedule.
    private static final class Load implements Outcome {

        private final World world;
        private long replyCount;

        Load(World world) {
            this.world = world;
        }

        void start(int rate) {
            var seeds =
                    world.hosts().stream()
                            .map(host -> new Endpoint(host.ip(), host.port()))
                            .toList();
            for (int i = 1; i <= CLIENT_COUNT; i++) {
                var rng = world.simulation().nextRandom();
                var station = world.network().attach("10.255.0." + i);
                var ports = new Ports(station.links(), new SimulatedEventLoop(world.eventQueue()));
                ClusterClient.open(
                                seeds, ConnectionSettings.DEFAULT, RetryPolicy.DEFAULT, rng, ports)
                        .thenAccept(client ->
                                sendNext(client, rng, NANOS_PER_SECOND * CLIENT_COUNT / rate));
            }
        }

        private void sendNext(ClusterClient client, RandomGenerator rng, long intervalNanos) {
            var key = "counter-" + rng.nextInt(KEY_COUNT);
            client.send(this, RequestOptions.NONE, INCR, key.getBytes(StandardCharsets.US_ASCII));
            var _ =
                    world.eventQueue()
                            .after(intervalNanos, () -> sendNext(client, rng, intervalNanos));
        }

        @Override
        public void answered(Connection from, Reply reply) {
            if (!(reply instanceof Reply.Failure)) replyCount++;
        }

        @Override
        public void failed(RequestFailed failure) {}
    }
}
