package hearsay.simulations.simulator.experiment.museum;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.member.Member;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.SimulatedCli;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.time.Duration;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The bug museum, failover:")
@Randomized
@ComputeOnly
class KnownFailoverBugsIT {

    private static final long SECOND = 1_000_000_000L;
    private static final int SEED_COUNT = Integer.getInteger("hearsay.seeds", 1);

    /// redis/redis#5081: a replica that was told to follow the new master, and never reached it
    /// before it also died, computed its data age from the Unix epoch.
    @Test
    @DisplayName("33: data age overflow stops the second failover")
    void second_failover_succeeds_before_replica_has_synced() {
        var scenario =
                """
                about = "The heir dies before its sibling has its data."
                world { replicas = 2, node-timeout = 2s }
                lasts = 60s
                workloads = [{ kind = counters, rate = 200 }]
                faults = [
                  { at = 10s, crash = master of slot 0, for = 45s }
                  { on = follows, nth = 1, crash = master of slot 0, for = 35s }
                ]
                """;
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            var result = runScenario(scenario, seed);
            var elections =
                    result.eventLog().entries().stream()
                            .filter(entry -> entry.type().equals(EventNames.ELECTED))
                            .toList();
            assertThat(elections).as("seed %d", seed).hasSizeGreaterThanOrEqualTo(2);
            assertThat(elections.get(1).source()).isNotEqualTo(elections.get(0).source());
            assertThat(elections.get(1).nanos() - elections.get(0).nanos())
                    .as("time between elections, seed %d", seed)
                    .isLessThan(8 * SECOND);
        }
    }

    /// redis/redis#9618: clients that were paused for the failover stayed paused for the full 10 s,
    /// although the failover had long completed.
    @Test
    @DisplayName("41: clients left paused after a manual failover")
    void manual_failover_unpauses_clients() {
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            try (var world = syncedWorld(seed)) {
                var cli = new SimulatedCli(world);
                var master = world.host(7000);
                var replica = world.host(7003);
                assertThat(cli.call(replica, "CLUSTER FAILOVER")).isEqualTo("+OK");
                runUntil(world, () -> server(master).pause().isActive());
                long pausedNanos = world.nanos();
                var reply = cli.call(master, "SET b 1");
                assertThat(reply).isEqualTo("-MOVED 3300 " + replica.ip() + ":7003");
                assertThat(world.nanos() - pausedNanos).isLessThan(SECOND);
                assertThat(server(master).pause().isActive()).isFalse();
                assertThat(cli.call(replica, "SET b 1")).isEqualTo("+OK");
            }
        }
    }

    /// Clients must also be unpaused if the failover is aborted because the replica is lost or the
    /// master is reset.
    @Test
    @DisplayName("41, 52: clients left paused after an aborted manual failover")
    void aborted_manual_failover_unpauses_clients() {
        try (var world = syncedWorld(1)) {
            var cli = new SimulatedCli(world);
            var master = world.host(7000);
            cli.call(world.host(7003), "CLUSTER FAILOVER");
            runUntil(world, () -> server(master).pause().isActive());
            assertThat(cli.call(master, "CLUSTER RESET")).isEqualTo("+OK");
            world.runFor(SECOND / 10); // The reset is saved first.
            assertThat(server(master).pause().isActive()).isFalse();
        }
        try (var world = syncedWorld(2)) {
            var cli = new SimulatedCli(world);
            var master = world.host(7000);
            cli.call(world.host(7003), "CLUSTER FAILOVER");
            runUntil(world, () -> server(master).pause().isActive());
            world.host(7003).powerCut();
            world.runFor(5 * SECOND + SECOND / 5);
            assertThat(server(master).pause().isActive()).isFalse();
            assertThat(cli.call(master, "SET b 1")).isEqualTo("+OK");
        }
    }

    /// redis/redis#4335: the old master saw different epochs than all other nodes.
    @Test
    @DisplayName("37, 41, 43: epochs left unequal by a manual failover")
    void epochs_agree_after_manual_failover() {
        for (var kind : new String[] {"", " FORCE", " TAKEOVER"}) {
            for (int seed = 1; seed <= SEED_COUNT; seed++) {
                try (var world = syncedWorld(seed)) {
                    var cli = new SimulatedCli(world);
                    var replica = world.host(7003);
                    assertThat(cli.call(replica, "CLUSTER FAILOVER" + kind)).isEqualTo("+OK");
                    world.runFor(5 * SECOND);
                    assertThat(member(replica).isMaster()).isTrue();
                    assertThat(epochViews(world)).as("%s, seed %d", kind, seed).hasSize(1);
                    assertThat(member(replica).myConfigEpoch())
                            .isEqualTo(member(world.host(7001)).currentEpoch());
                }
            }
        }
    }

    /// redis/redis#10798: a restarted replica loaded its master's epoch, the highest in the
    /// cluster, from nodes.conf. Its TAKEOVER then took no new epoch, and no node accepted its
    /// claim.
    @Test
    @DisplayName("41, 50: a takeover by a restarted replica goes unnoticed")
    void takeover_by_restarted_replica_bumps_epoch() {
        // In an epoch collision the node with the smaller ID eventually yields, so the outcome
        // depends on the seed.
        for (int seed = 1; seed <= 2 * SEED_COUNT; seed++) {
            try (var world = syncedWorld(seed)) {
                var cli = new SimulatedCli(world);
                // Give the master of 7005 the highest epoch.
                assertThat(cli.call(world.host(7002), "CLUSTER BUMPEPOCH")).isEqualTo("+BUMPED 7");
                world.runFor(3 * SECOND);
                var replica = world.host(7005);
                replica.crash();
                replica.start();
                world.runFor(8 * SECOND);
                assertThat(cli.call(replica, "CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");
                world.runFor(SECOND);
                assertThat(member(replica).myConfigEpoch()).as("seed %d", seed).isEqualTo(8);
                for (var host : world.hosts()) {
                    assertThat(member(host).ownerOf(16383)).isEqualTo(member(replica).myId());
                }
            }
        }
    }

    /// valkey-io/valkey#1018: the candidates for several dead masters request votes in the same
    /// epoch and none gets a majority, repeatedly, until their data is too old. As in Redis, a vote
    /// may be split here, but both candidates are elected long before that.
    @Test
    @DisplayName("34, 36, 38: the replicas of two failed masters split the vote")
    void split_votes_still_elect_both_replicas() {
        var scenario =
                """
                about = "Two masters die at once, and their replicas hear of it at the same moment."
                world { masters = 5, node-timeout = 2s, network { latency = 20ms..40ms } }
                lasts = 60s
                workloads = [{ kind = counters, rate = 200 }]
                faults = [{ at = 10s, crash = minority of the masters, for = 45s }]
                """;
        // The seeds that split a vote change with any change in messaging, so search until one
        // does.
        boolean sawSplitVote = false;
        for (int seed = 1; seed <= 4 * SEED_COUNT || !sawSplitVote && seed <= 100; seed++) {
            var result = runScenario(scenario, seed);
            assertThat(metric(result, "failovers")).as("seed %d", seed).isEqualTo(2);
            assertThat(metric(result, "outage")).as("seed %d", seed).isLessThan(25_000);
            sawSplitVote |= metric(result, "elections") > 2;
        }
        assertThat(sawSplitVote).as("a vote was split").isTrue();
    }

    /// redis/redis#13048: when connections were refused immediately, no PING was ever pending, so
    /// no node suspected the dead one.
    @Test
    @DisplayName("25, 27: late FAIL after refused connections")
    void refused_connections_lead_to_timely_fail() {
        for (int seed = 1; seed <= 2 * SEED_COUNT; seed++) {
            try (var world = syncedWorld(seed)) {
                world.host(7000).crash();
                long crashNanos = world.nanos();
                runUntil(world, () -> allMarkMasterFailed(world));
                // With node timeout T: T / 2 until a PING is due, T without a reply, plus the
                // gossip delay.
                assertThat(world.nanos() - crashNanos).as("seed %d", seed).isLessThan(4 * SECOND);
            }
        }
    }

    private static boolean allMarkMasterFailed(World world) {
        for (var host : world.hosts()) {
            if (host.isUp() && !member(host).nodes(false).contains("master,fail ")) return false;
        }
        return true;
    }

    /// Returns a world with three masters and their replicas, fully synchronized.
    private static World syncedWorld(long seed) {
        var world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), seed);
        world.runFor(12 * SECOND);
        return world;
    }

    private static void runUntil(World world, java.util.function.BooleanSupplier condition) {
        long end = world.nanos() + 20 * SECOND;
        while (!condition.getAsBoolean()) {
            assertThat(world.nanos()).isLessThan(end);
            world.runFor(SECOND / 1000);
        }
    }

    /// Returns the distinct views of all epochs; a single element if all nodes agree.
    private static TreeSet<String> epochViews(World world) {
        var views = new TreeSet<String>();
        for (var host : world.hosts()) {
            var epochs = new TreeMap<String, String>();
            for (var line : member(host).nodes(false).lines().toList()) {
                var fields = line.split(" ", -1);
                epochs.put(fields[0], fields[6]);
            }
            views.add(member(host).currentEpoch() + " " + epochs);
        }
        return views;
    }

    private static RunResult runScenario(String text, long seed) {
        var result = SeedRuns.of(QuickScenario.read(text, "here", new TreeMap<>()), seed);
        for (InvariantResult verdict : result.verdicts()) {
            assertThat(verdict).as("seed %d", seed).isNotInstanceOf(InvariantResult.Violated.class);
        }
        return result;
    }

    private static double metric(RunResult result, String name) {
        return result.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(Metric::value)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is none of " + result.metrics()));
    }

    private static Member member(Host host) {
        return Objects.requireNonNull(host.member());
    }

    private static hearsay.node.server.Server server(Host host) {
        return Objects.requireNonNull(host.components()).server();
    }
}
