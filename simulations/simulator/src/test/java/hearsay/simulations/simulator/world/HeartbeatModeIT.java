package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import hearsay.gossip.member.Member;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Compares the exact and fast heartbeat modes on the same seeds.
@ComputeOnly
class HeartbeatModeIT {

    private static final long MILLI = 1_000_000;
    private static final long TIMEOUT_NANOS = 15_000 * MILLI;
    private static final int SEED_COUNT = Integer.getInteger("hearsay.heartbeats.seeds", 3);
    private static final int MASTER_COUNT = Integer.getInteger("hearsay.heartbeats.masters", 50);

    /// Number of masters that fail in each run, one after the other.
    private static final int CRASH_COUNT = 7;

    private static final Pattern PINGS_SENT_PATTERN = Pattern.compile("messages_ping_sent:(\\d+)");

    /// @param pingsPerSecond the ping rate of the idle cluster before the crash
    /// @param spreadMillis the time until half of the nodes know of a change that is not broadcast
    private record Trial(
            double pingsPerSecond, double spreadMillis, double failMillis, double failoverMillis) {}

    @Test
    void fast_is_the_default_from_eighty_nodes_and_is_reported() {
        var timeout = Duration.ofSeconds(2);
        assertThat(WorldPlan.of(39, 1, timeout).heartbeatMode()).isEqualTo(HeartbeatMode.EXACT);
        assertThat(WorldPlan.of(40, 1, timeout).heartbeatMode()).isEqualTo(HeartbeatMode.FAST);
        try (var exact = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1);
                var fast =
                        new World(
                                WorldPlan.of(3, 1, Duration.ofSeconds(2))
                                        .withHeartbeats(HeartbeatMode.FAST),
                                1)) {
            assertThat(exact.doubts()).map(Doubt::text).doesNotContain(HeartbeatMode.FAST_NOTICE);
            assertThat(fast.doubts()).map(Doubt::text).contains(HeartbeatMode.FAST_NOTICE);
        }
    }

    @Test
    @Soak
    void median_metrics_agree_between_modes() {
        var exact = runTrials(HeartbeatMode.EXACT);
        var fast = runTrials(HeartbeatMode.FAST);
        List<ToDoubleFunction<Trial>> metrics =
                List.of(
                        Trial::pingsPerSecond,
                        Trial::spreadMillis,
                        Trial::failMillis,
                        Trial::failoverMillis);
        for (var metric : metrics)
            assertThat(median(fast, metric)).isCloseTo(median(exact, metric), withinPercentage(5));
    }

    private static List<Trial> runTrials(HeartbeatMode mode) {
        var plan =
                WorldPlan.of(MASTER_COUNT, 1, Duration.ofNanos(TIMEOUT_NANOS))
                        .withDirective("cluster-allow-replica-migration", "no")
                        .withHeartbeats(mode);
        var trials = new ArrayList<Trial>();
        for (long seed = 1; seed <= SEED_COUNT; seed++) {
            try (var world = new World(plan, seed)) {
                world.runFor(TIMEOUT_NANOS);
                var nemesis = SimulatedTestbed.schedulerFor(world);
                for (int shard = 0; shard < CRASH_COUNT; shard++)
                    trials.add(runTrial(world, nemesis, shard));
            }
        }
        return trials;
    }

    private static Trial runTrial(World world, FaultScheduler nemesis, int shard) {
        long pingsBefore = pingsSent(world);
        world.runFor(TIMEOUT_NANOS / 2);
        double pingsPerSecond = (pingsSent(world) - pingsBefore) * 2e9 / TIMEOUT_NANOS;

        double spreadMillis = spreadMillis(world, nemesis, shard);

        var master = world.hosts().get(shard);
        var replica = world.hosts().get(MASTER_COUNT + shard);
        var masterId = member(master).myId().hex();
        long crashNanos = world.nanos();
        master.crash();
        await(world, () -> nodeLine(replica, masterId).contains("master,fail "));
        double failMillis = (double) (world.nanos() - crashNanos) / MILLI;
        await(world, () -> member(replica).isMaster());
        double failoverMillis = (double) (world.nanos() - crashNanos) / MILLI;

        master.start();
        world.runFor(TIMEOUT_NANOS);
        return new Trial(pingsPerSecond, spreadMillis, failMillis, failoverMillis);
    }

    /// Measures how long gossip takes to spread a replica's change of master, which Redis does not
    /// broadcast.
    private static double spreadMillis(World world, FaultScheduler nemesis, int trial) {
        var replica = world.hosts().get(MASTER_COUNT + CRASH_COUNT + trial);
        var masterId = member(world.hosts().get(MASTER_COUNT - 1 - trial)).myId().hex();
        var replicaId = member(replica).myId().hex();
        nemesis.begin(
                List.of(
                        new ScheduledFault(
                                new When.At(Duration.ZERO),
                                new Fault.Order("CLUSTER REPLICATE " + masterId),
                                new TargetSelector.Port(replica.port()),
                                Optional.empty())));
        long start = world.nanos();
        var unaware = new ArrayList<>(world.hosts());
        await(
                world,
                () -> {
                    unaware.removeIf(host ->
                            member(host).replicas(masterId, false).stream()
                                    .anyMatch(line -> line.startsWith(replicaId)));
                    return unaware.size() <= MASTER_COUNT;
                });
        return (double) (world.nanos() - start) / MILLI;
    }

    private static void await(World world, BooleanSupplier condition) {
        long deadline = world.nanos() + 10 * TIMEOUT_NANOS;
        while (!condition.getAsBoolean()) {
            assertThat(world.nanos()).isLessThan(deadline);
            world.runFor(50 * MILLI);
        }
    }

    /// Returns the line about a node in a host's CLUSTER NODES.
    private static String nodeLine(Host host, String id) {
        return member(host)
                .nodes(false)
                .lines()
                .filter(line -> line.startsWith(id))
                .findFirst()
                .orElseThrow();
    }

    /// Returns the total number of pings sent by the hosts that never restart.
    private static long pingsSent(World world) {
        long pings = 0;
        for (var host : world.hosts().subList(CRASH_COUNT, world.hosts().size())) {
            var count = PINGS_SENT_PATTERN.matcher(member(host).info());
            if (count.find()) pings += Long.parseLong(count.group(1));
        }
        return pings;
    }

    private static Member member(Host host) {
        return Objects.requireNonNull(host.member());
    }

    private static double median(List<Trial> trials, ToDoubleFunction<Trial> metric) {
        return trials.stream().mapToDouble(metric).sorted().toArray()[trials.size() / 2];
    }
}
