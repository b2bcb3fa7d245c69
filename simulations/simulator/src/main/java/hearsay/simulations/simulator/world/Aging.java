package hearsay.simulations.simulator.world;

import java.util.random.RandomGenerator;

/// Draws the phases and ages that a [WorldAge] asks for.
///
/// Short timers get their phases from staggered starts and a wait before the scenario, which works
/// for any server. Ages for which a wait would be slow are set directly.
///
/// @param writesPerSecond the writes that each shard has had before the scenario
public record Aging(WorldAge age, double writesPerSecond) {
    public static final Aging YOUNG = new Aging(WorldAge.YOUNG, 0);

    private static final long SECOND_NANOS = 1_000_000_000;

    /// The cron period of a node. Even in a young world, nodes do not tick in lockstep.
    private static final long CRON_NANOS = SECOND_NANOS / 10;

    /// The period of a Sentinel's INFO and of a master's PING to its replicas. It is a multiple of
    /// all other fixed periods.
    private static final long CYCLE_NANOS = 10 * SECOND_NANOS;

    /// Bounds the wait in a world with very long timeouts, which costs CPU time.
    private static final long MAX_CYCLE_NANOS = 120 * SECOND_NANOS;

    /// A server initializes itself in its first turn, and runs its first cron after 1 ms.
    private static final long FIRST_TURN_NANOS = 1_000;

    private static final double MAX_SNAPSHOT_AGE_SECONDS = 86_400;

    /// Returns the time over which the starts of the nodes are spread. Within a second, they get
    /// all phases of the replication cron. No node may be suspected because it starts late.
    long nodeSpreadNanos(WorldPlan plan) {
        long limitNanos = spreadsNodes(plan) ? SECOND_NANOS : CRON_NANOS;
        return Math.clamp(plan.detectionTimeout().toNanos() / 2, CRON_NANOS, limitNanos);
    }

    long sentinelSpreadNanos() {
        return isDrawn() ? CYCLE_NANOS : CRON_NANOS;
    }

    /// Moves a ready world to the moment at which its scenario starts.
    void advance(World world) {
        WorldPlan plan = world.plan();
        if (!isDrawn() && !spreadsNodes(plan)) return;
        RandomGenerator rng = world.simulation().nextRandom();
        world.runFor(rng.nextLong(isDrawn() ? cycleNanos(plan) : SECOND_NANOS));
        var dns = world.dns();
        if (isDrawn() && dns != null) dns.fillCache(rng);
    }

    /// Starts a node for the first time. A real server takes the time of its start for that of its
    /// last snapshot, so its clock is behind until it has started.
    void start(Host host, World world, RandomGenerator rng) {
        long ageNanos =
                world.plan().programOf(host.port()).isPresent()
                        ? drawSnapshotAge(host, world.plan(), rng)
                        : 0;
        if (ageNanos > 0) host.clock().jump(-ageNanos);
        host.start();
        if (ageNanos == 0) return;
        var _ = world.eventQueue().after(FIRST_TURN_NANOS, () -> host.clock().jump(ageNanos));
    }

    /// Backdates the last snapshot of each modelled node.
    void ageSnapshots(World world) {
        if (!isDrawn()) return;
        RandomGenerator rng = world.simulation().nextRandom();
        for (Host host : world.hosts()) {
            var components = host.components();
            if (components == null) continue;
            long ageMillis = drawSnapshotAge(host, world.plan(), rng) / 1_000_000;
            components
                    .storage()
                    .snapshots()
                    .backdate(ageMillis, (long) (ageMillis * writesPerSecond / 1000));
        }
    }

    private boolean isDrawn() {
        return age == WorldAge.DRAWN;
    }

    /// With `min-replicas-to-write`, a young world has these phases too, because they decide for
    /// how long a master without replicas accepts writes. Fast heartbeats need all nodes to start
    /// at once.
    private boolean spreadsNodes(WorldPlan plan) {
        return (isDrawn() || plan.requiresReplicas()) && plan.heartbeatMode() != HeartbeatMode.FAST;
    }

    /// A cluster node pings each peer after half a node timeout.
    private static long cycleNanos(WorldPlan plan) {
        long longest = plan.longestSeconds("repl-ping-replica-period", 10).toNanos();
        if (plan.isCluster()) longest = Math.max(longest, plan.nodeTimeout().toNanos() / 2);
        return Math.clamp(longest, CYCLE_NANOS, MAX_CYCLE_NANOS);
    }

    /// Under a steady load, a node saves at the pace of the save point that it reaches first.
    private long drawSnapshotAge(Host host, WorldPlan plan, RandomGenerator rng) {
        if (!isDrawn() || writesPerSecond == 0) return 0;
        double periodSeconds =
                plan.savePointsOf(host.port()).stream()
                        .mapToDouble(point ->
                                Math.max(point.seconds(), point.changes() / writesPerSecond))
                        .min()
                        .orElse(0);
        return (long)
                (rng.nextDouble()
                        * Math.min(periodSeconds, MAX_SNAPSHOT_AGE_SECONDS)
                        * SECOND_NANOS);
    }
}
