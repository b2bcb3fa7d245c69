package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.sentinel.member.Report.MasterAddress;
import hearsay.sentinel.model.Milestone;
import hearsay.tiers.Randomized;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A master monitored by Sentinels, in virtual time")
@Randomized
class SentinelWorldTest {

    private static final long SECOND = 1_000_000_000;
    private static final int SEED_COUNT = Integer.getInteger("hearsay.watched.seeds", 2);

    private static final WorldPlan THREE_SENTINELS =
            WorldPlan.ofSentinels(2, SentinelPlan.of(3, Duration.ofSeconds(2)));

    @Test
    @DisplayName("D7.61: Sentinels discover all nodes and each other from INFO and hellos alone")
    void sentinels_discover_replicas_and_each_other() {
        try (var world = new World(THREE_SENTINELS, 1)) {
            world.runFor(15 * SECOND);
            for (var host : world.sentinels()) {
                var settings = sentinel(host).settings().monitored().getFirst();
                assertThat(settings.knownReplicas()).hasSize(2);
                assertThat(settings.knownSentinels()).hasSize(2);
            }
        }
    }

    @Test
    @DisplayName("D7.64-75: the master crashes, is replaced by a replica, and returns as a replica")
    void sentinels_replace_crashed_master() {
        try (var world = new World(THREE_SENTINELS, 2)) {
            world.runFor(15 * SECOND);
            world.host(7000).crash();
            world.runFor(15 * SECOND);
            int port = agreedMasterPort(world);
            assertThat(port).isIn(7001, 7002);
            assertThat(components(world.host(port)).replication().isMaster()).isTrue();
            assertThat(components(world.host(port == 7001 ? 7002 : 7001)).replication().isMaster())
                    .isFalse();
            world.host(7000).start();
            world.runFor(40 * SECOND);
            assertThat(components(world.host(7000)).replication().isMaster()).isFalse();
            assertThat(agreedMasterPort(world)).isEqualTo(port);
            assertInvariants(world);
        }
    }

    @Test
    @DisplayName("the same seed produces the same history")
    void milestones_are_deterministic_per_seed() {
        assertThat(milestones(7)).isEqualTo(milestones(7)).isNotEqualTo(milestones(8));
    }

    private static List<World.MilestoneRecord> milestones(long seed) {
        try (var world = new World(THREE_SENTINELS, seed)) {
            world.runFor(15 * SECOND);
            world.host(7000).crash();
            world.runFor(15 * SECOND);
            assertThat(world.reached()).isNotEmpty();
            return List.copyOf(world.reached());
        }
    }

    @Test
    @DisplayName("D7.67, 79: a vote survives a power cut")
    void sentinel_vote_survives_power_cut() {
        try (var world = new World(THREE_SENTINELS, 3)) {
            world.runFor(15 * SECOND);
            world.host(7000).powerCut();
            while (world.reached().isEmpty()) world.runFor(SECOND / 100);
            for (var host : world.sentinels()) host.powerCut();
            for (var reached : List.copyOf(world.reached())) {
                if (!(reached.milestone() instanceof Milestone.Voted voted)) continue;
                var host = world.host(Integer.parseInt(reached.sentinel()));
                if (!host.isUp()) host.start();
                world.runFor(SECOND);
                var monitored = sentinel(host).settings().monitored().getFirst();
                assertThat(monitored.leaderEpoch()).isGreaterThanOrEqualTo(voted.epoch());
            }
            for (var host : world.sentinels()) host.start();
            world.runFor(90 * SECOND);
            assertThat(agreedMasterPort(world)).isIn(7001, 7002);
            assertInvariants(world);
        }
    }

    @Test
    @DisplayName(
            "five nodes, five Sentinels, random faults: one leader per epoch; in the end, one master")
    void sentinels_agree_on_one_master_after_random_faults() {
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var plan = WorldPlan.ofSentinels(4, SentinelPlan.of(5, Duration.ofSeconds(2)));
            try (var world = new World(plan, seed)) {
                world.runFor(15 * SECOND);
                injectRandomFaults(world, new SplittableRandom(seed));
                assertInvariants(world);
                for (var host : allProcesses(world)) {
                    host.resume();
                    host.start();
                }
                int waitedSeconds = 0;
                do {
                    world.runFor(5 * SECOND);
                    assertThat(waitedSeconds += 5).as("seed " + seed).isLessThan(200);
                } while (!hasConverged(world));
                assertInvariants(world);
            }
        }
    }

    private static void injectRandomFaults(World world, SplittableRandom random) {
        for (int i = 0; i < 15; i++) {
            var hosts = allProcesses(world);
            var host = hosts.get(random.nextInt(hosts.size()));
            switch (random.nextInt(5)) {
                case 0 -> host.crash();
                case 1 -> host.powerCut();
                case 2 -> host.pause();
                case 3 -> host.resume();
                default -> host.start();
            }
            world.runFor(random.nextLong(8 * SECOND));
        }
    }

    private static List<Host> allProcesses(World world) {
        var processes = new ArrayList<>(world.hosts());
        processes.addAll(world.sentinels());
        return processes;
    }

    private static boolean hasConverged(World world) {
        int port = agreedMasterPort(world);
        if (port == 0) return false;
        for (var host : world.hosts()) {
            if (components(host).replication().isMaster() != (host.port() == port)) return false;
        }
        return true;
    }

    /// Returns the master port that all running Sentinels report, or 0 if they disagree.
    private static int agreedMasterPort(World world) {
        int port = 0;
        for (var host : world.sentinels()) {
            var core = host.sentinel();
            if (core == null) continue;
            var address = core.masterAddress(SentinelPlan.MASTER_NAME);
            int reportedPort = address instanceof MasterAddress(_, int masterPort) ? masterPort : 0;
            if (port != 0 && port != reportedPort) return 0;
            port = reportedPort;
        }
        return port;
    }

    /// Asserts at most one elected leader per epoch, with a majority of votes, and one vote per
    /// Sentinel and epoch.
    private static void assertInvariants(World world) {
        var leaders = new TreeMap<Long, String>();
        var votes = new TreeMap<String, String>();
        for (var reached : world.reached()) {
            switch (reached.milestone()) {
                case Milestone.Elected elected -> {
                    var previousLeader = leaders.putIfAbsent(elected.epoch(), reached.sentinel());
                    assertThat(previousLeader).isIn(null, reached.sentinel());
                    assertThat(elected.votes()).isGreaterThan(elected.voters() / 2);
                }
                case Milestone.Voted voted -> {
                    var key = reached.sentinel() + " in " + voted.epoch();
                    assertThat(votes.putIfAbsent(key, voted.leader()))
                            .as("vote of " + key)
                            .isIn(null, voted.leader());
                }
                default -> {}
            }
        }
    }

    private static hearsay.sentinel.member.Sentinel sentinel(Host host) {
        return java.util.Objects.requireNonNull(host.sentinel());
    }

    private static hearsay.node.parts.NodeComponents components(Host host) {
        return java.util.Objects.requireNonNull(host.components());
    }
}
