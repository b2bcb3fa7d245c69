package hearsay.simulations.dev.experiment;

import hearsay.gossip.member.Member;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.status.ClusterStatus;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Crashes several masters of a simulated cluster at once and measures the recovery.
///
/// FAIL needs one node that holds failure reports from a majority of the masters, none older than
/// two node timeouts. A master reports only in its own heartbeats, and in a large cluster most
/// pairs of nodes exchange none in that time, because gossip refreshes their pong times. The quorum
/// is reached by a node about which no fresh gossip happens to circulate, so that nearly all nodes
/// ping it at once. If almost half of the masters are dead, "nearly all" is not enough: the cluster
/// waits for luck, or for a node that stalls until everyone has pinged it.
final class MassFailureRecovery {

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /// Warm-up time for the replicas to sync and for every pair of nodes to exchange packets.
    private static final long WARM_UP_NANOS = 20 * NANOS_PER_SECOND;

    private static final long POLL_NANOS = NANOS_PER_SECOND / 10;
    private static final long POLLS_PER_COUNT = 10;
    private static final long POLLS_PER_REPORT = 100;

    /// Number of node timeouts to wait for recovery. A replica that has not heard from its master
    /// for 11 node timeouts plus 10 seconds starts no more elections
    /// (`cluster-replica-validity-factor`), so nothing changes after that.
    private static final int TIMEOUTS_TO_WAIT = 12;

    private static final long EXTRA_WAIT_NANOS = 20 * NANOS_PER_SECOND;

    private final int deadCount;
    private final WorldPlan plan;
    private final long seed;
    private final Duration stall;
    private long recoveryNanos = -1;
    private long suspectedNanos;

    /// Whether any dead master has been flagged FAIL.
    private boolean isDetected;

    /// The most masters that one node has known to suspect a dead master at the same time.
    private int maxReportCount;

    /// @param cluster a cluster with one replica per master
    /// @param stall how long one surviving master pauses once all nodes suspect the dead ones; may
    ///   be zero
    MassFailureRecovery(
            WorldPlan cluster, int deadCount, ServerVersion version, long seed, Duration stall) {
        this.deadCount = deadCount;
        this.seed = seed;
        this.stall = stall;
        plan = cluster.withDirective("hearsay-version", version.id());
    }

    /// @param progress receives a progress message every ten virtual seconds
    void run(Consumer<String> progress) {
        progress.accept("%s nodes start".formatted(plan.nodeCount()));
        try (var world = new World(plan, seed)) {
            world.runFor(WARM_UP_NANOS);
            var masters = new ArrayList<>(world.hosts().subList(0, plan.masters()));
            var random = world.simulation().nextRandom();
            var control = NodeControl.of(new SimulatedTestbed(world));
            var dead = new ArrayList<NodeId>();
            for (int i = 0; i < deadCount; i++) {
                var host = masters.remove(random.nextInt(masters.size()));
                dead.add(Objects.requireNonNull(clusterOf(host)).id());
                control.kill(host.port());
            }
            if (!stall.isZero()) scheduleStall(world, control, masters.getFirst().port());
            long crashNanos = world.nanos();
            awaitRecovery(world, dead, progress);
            suspectedNanos = firstSuspicionNanos(world, crashNanos) - crashNanos;
            progress.accept(recoveryNanos < 0 ? describeOutage(world) : describeRecovery());
        }
    }

    /// A node pings a dead master within half a node timeout, and suspects it one timeout later.
    private void scheduleStall(World world, NodeControl control, int port) {
        long startNanos = plan.nodeTimeout().toNanos() * 3 / 2;
        world.eventQueue().after(startNanos, () -> control.pause(port));
        world.eventQueue().after(startNanos + stall.toNanos(), () -> control.resume(port));
    }

    private void awaitRecovery(World world, List<NodeId> dead, Consumer<String> progress) {
        long crashNanos = world.nanos();
        long deadlineNanos =
                crashNanos + TIMEOUTS_TO_WAIT * plan.nodeTimeout().toNanos() + EXTRA_WAIT_NANOS;
        for (long pollCount = 1; recoveryNanos < 0 && world.nanos() < deadlineNanos; pollCount++) {
            world.runFor(POLL_NANOS);
            int servedCount = servedSlotCount(world);
            long elapsedNanos = world.nanos() - crashNanos;
            if (servedCount == Slot.COUNT && allNodesOk(world)) recoveryNanos = elapsedNanos;
            if (!isDetected && pollCount % POLLS_PER_COUNT == 0) observeDetection(world, dead);
            if (recoveryNanos >= 0 || pollCount % POLLS_PER_REPORT == 0)
                progress.accept(
                        "after %s s %s of %s slots are served"
                                .formatted(
                                        formatSeconds(elapsedNanos / 1e9),
                                        servedCount,
                                        Slot.COUNT));
        }
    }

    /// Counts the reports about one dead master. A heartbeat reports all of them together.
    private void observeDetection(World world, List<NodeId> dead) {
        for (Host host : world.hosts()) {
            Member member = host.member();
            if (member == null) continue;
            isDetected |= dead.stream().anyMatch(member::isFailed);
            int count = member.countFailureReports(dead.getFirst().hex(), host.clock().millis());
            maxReportCount = Math.max(maxReportCount, member.isMaster() ? count + 1 : count);
        }
    }

    private String describeRecovery() {
        return "recovered %s s after the first suspicion"
                .formatted(formatSeconds(secondsSinceSuspicion()));
    }

    private String describeOutage(World world) {
        String outage = (Slot.COUNT - servedSlotCount(world)) + " slots stay without a master";
        // The reports of a real server are not counted.
        if (plan.servers().hasRealServers()) return outage;
        String cause =
                isDetected
                        ? "no replica is still eligible for election"
                        : ("no master was flagged FAIL, which needs reports from %s masters within"
                                        + " %s s; one node had %s at most")
                                .formatted(
                                        plan.masters() / 2 + 1,
                                        formatSeconds(2 * plan.nodeTimeout().toMillis() / 1e3),
                                        maxReportCount);
        return outage + ": " + cause;
    }

    long seed() {
        return seed;
    }

    private static long firstSuspicionNanos(World world, long sinceNanos) {
        for (var entry : world.eventLog().entries())
            if (entry.nanos() >= sinceNanos && entry.is(EventNames.SUSPECTS)) return entry.nanos();
        return sinceNanos;
    }

    /// Returns the number of slots whose master is alive.
    private static int servedSlotCount(World world) {
        int servedCount = 0;
        for (Host host : world.hosts()) {
            var view = clusterOf(host);
            if (view != null && view.isMaster()) servedCount += view.slots().size();
        }
        return servedCount;
    }

    private static boolean allNodesOk(World world) {
        for (Host host : world.hosts()) {
            var view = clusterOf(host);
            if (view != null && !view.isOk()) return false;
        }
        return true;
    }

    private static @Nullable ClusterStatus clusterOf(Host host) {
        var status = host.status();
        return status == null ? null : status.cluster();
    }

    /// Returns the time until every slot was served and all nodes knew it, or infinity if that
    /// never happened.
    double recoverySeconds() {
        return recoveryNanos < 0 ? Double.POSITIVE_INFINITY : recoveryNanos / 1e9;
    }

    /// Returns the recovery time counted from when any node first suspected a dead master.
    double secondsSinceSuspicion() {
        return recoverySeconds() - suspectedNanos / 1e9;
    }

    static String formatSeconds(double seconds) {
        return Double.isInfinite(seconds) ? "never" : Durations.formatDecimal(seconds, 1);
    }
}
