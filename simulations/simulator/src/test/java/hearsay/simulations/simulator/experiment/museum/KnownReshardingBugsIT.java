package hearsay.simulations.simulator.experiment.museum;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.member.Member;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.SimulatedCli;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.network.NetworkRoute;
import hearsay.tiers.ComputeOnly;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The bug museum, resharding:")
@ComputeOnly
class KnownReshardingBugsIT {

    private static final long SECOND = 1_000_000_000L;
    private static final int SLOT = 3300; // The slot of key b, owned by 7000.

    /// redis/redis#3776, #2969: a reshard that failed midway left nodes disagreeing about the
    /// slot's owner.
    @Test
    @DisplayName("47, 48: slots that differ after a failed reshard")
    void views_agree_after_failed_reshard() {
        for (int seed = 1; seed <= 2; seed++) {
            try (var world = syncedWorld(seed)) {
                var cli = new SimulatedCli(world);
                var source = world.host(7000);
                var target = world.host(7001);
                startMigration(cli, source, target);
                target.crash(); // Before it receives SETSLOT NODE.
                world.runFor(8 * SECOND);
                target.start();
                world.runFor(8 * SECOND);
                assertThat(member(source).ownerOf(SLOT)).isEqualTo(member(source).myId());
                assertThat(owners(world)).as("seed %d", seed).hasSize(1);
            }
        }
    }

    /// redis/redis#6339: the target crashed after claiming the slot and restarted without it,
    /// leaving the slot without a master.
    @Test
    @DisplayName("48, 50: a node that dies during SETSLOT")
    void slot_keeps_an_owner_when_target_crashes_during_setslot() {
        for (boolean isPersisted : new boolean[] {false, true}) {
            for (int seed = 1; seed <= 2; seed++) {
                try (var world = new World(WorldPlan.of(3, 0, Duration.ofSeconds(2)), seed)) {
                    world.runFor(5 * SECOND);
                    var cli = new SimulatedCli(world);
                    var target = world.host(7001);
                    startMigration(cli, world.host(7000), target);
                    assertThat(node(cli, target, target)).isEqualTo("+OK");
                    while (isPersisted && isSaving(target)) world.runFor(SECOND / 10_000);
                    target.powerCut();
                    world.runFor(4 * SECOND);
                    target.start();
                    world.runFor(8 * SECOND);
                    assertThat(owners(world)).as("seed %d", seed).hasSize(1);
                    var owner = member(world.host(7000)).ownerOf(SLOT);
                    assertThat(owner).as("seed %d", seed).isNotNull();
                    if (isPersisted) assertThat(owner).isEqualTo(member(target).myId());
                }
            }
        }
    }

    /// redis/redis#12336: a node that had missed the migration sent UPDATE messages to others,
    /// returning the slot to its previous owner.
    @Test
    @DisplayName("45, 46: stale UPDATEs spreading a wrong owner")
    void stale_update_does_not_revert_slot_owner() {
        for (int seed = 1; seed <= 2; seed++) {
            try (var world = syncedWorld(seed)) {
                var cli = new SimulatedCli(world);
                var source = world.host(7000);
                var target = world.host(7001);
                var pausedNode = world.host(7002);
                pausedNode.pause();
                startMigration(cli, source, target);
                assertThat(node(cli, target, target)).isEqualTo("+OK");
                assertThat(node(cli, source, target)).isEqualTo("+OK");
                // Long enough to miss the whole migration, but too short for a failover.
                world.runFor(SECOND / 2);
                pausedNode.resume();
                for (int step = 0; step < 50; step++) {
                    world.runFor(SECOND / 10);
                    assertThat(member(source).ownerOf(SLOT)).isEqualTo(member(target).myId());
                    assertThat(member(target).ownerOf(SLOT)).isEqualTo(member(target).myId());
                }
                assertThat(owners(world)).as("seed %d", seed).hasSize(1);
            }
        }
    }

    /// redis/redis#10346: a target that received NODE without IMPORTING took no new epoch, so no
    /// node accepted its claim.
    @Test
    @DisplayName("48: SETSLOT NODE without IMPORTING")
    void views_agree_after_setslot_node_without_importing() {
        for (int seed = 1; seed <= 2; seed++) {
            try (var world = syncedWorld(seed)) {
                var cli = new SimulatedCli(world);
                var source = world.host(7000);
                var target = world.host(7001);
                assertThat(node(cli, target, target)).isEqualTo("+OK");
                assertThat(node(cli, source, target)).isEqualTo("+OK");
                world.runFor(8 * SECOND);
                assertThat(owners(world)).as("seed %d", seed).hasSize(1);
            }
        }
    }

    /// redis/redis#3442: source and target had the same epoch and each rejected the other's claim
    /// to the slot, so the migration could not be completed.
    @Test
    @DisplayName("47, 48: an epoch collision blocking a migration")
    void migration_completes_after_epoch_collision() {
        for (int seed = 1; seed <= 3; seed++) {
            try (var world = syncedWorld(seed)) {
                var cli = new SimulatedCli(world);
                var source = world.host(7000);
                var target = world.host(7001);
                startMigration(cli, source, target);
                var others = world.hosts().stream().filter(host -> host != source);
                var cut =
                        world.network()
                                .cut(
                                        NetworkRoute.between(
                                                List.of(source.ip()),
                                                others.map(Host::ip).toList()));
                // Both bump their epoch independently, to the same value.
                assertThat(cli.call(source, "CLUSTER BUMPEPOCH")).isEqualTo("+BUMPED 7");
                assertThat(node(cli, target, target)).isEqualTo("+OK");
                assertThat(member(target).myConfigEpoch()).isEqualTo(7);
                cut.end();
                world.runFor(5 * SECOND);
                var epochs = new TreeSet<Long>();
                for (int port = 7000; port <= 7002; port++) {
                    epochs.add(member(world.host(port)).myConfigEpoch());
                }
                assertThat(epochs).as("seed %d: distinct epochs", seed).hasSize(3);
                // The operator completes the migration, restarting it if the source owns the slot
                // again.
                if (member(source).mySlots().contains(SLOT)) startMigration(cli, source, target);
                assertThat(node(cli, target, target)).isEqualTo("+OK");
                node(cli, source, target);
                world.runFor(5 * SECOND);
                assertThat(owners(world)).as("seed %d", seed).hasSize(1);
                assertThat(member(source).ownerOf(SLOT)).isEqualTo(member(target).myId());
            }
        }
    }

    @Test
    void resharding_under_load_loses_and_rejects_no_writes() {
        var result = runScenario("reshard", 1);
        assertThat(countCompletedMigrations(result)).isEqualTo(2);
        assertThat(metric(result, "refused operations")).isZero();
        assertThat(metric(result, "lost acknowledged writes")).isZero();
    }

    @Test
    void invariants_hold_when_resharding_under_random_faults() {
        for (int seed = 1; seed <= 2; seed++) {
            assertThat(countCompletedMigrations(runScenario("reshard-random-faults", seed)))
                    .as("seed %d", seed)
                    .isEqualTo(2);
        }
    }

    private static long countCompletedMigrations(RunResult result) {
        return result.eventLog().entries().stream()
                .filter(entry -> entry.text().contains("have been moved here"))
                .count();
    }

    private static RunResult runScenario(String name, long seed) {
        var scenario = ScenarioCatalogue.scenario(name, new TreeMap<>());
        var result = SeedRuns.of(scenario, seed);
        for (InvariantResult verdict : result.verdicts()) {
            assertThat(verdict).as("seed %d", seed).isNotInstanceOf(InvariantResult.Violated.class);
        }
        return result;
    }

    private static double metric(RunResult result, String name) {
        return result.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(metric -> metric.value())
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is none of " + result.metrics()));
    }

    private static void startMigration(SimulatedCli cli, Host source, Host target) {
        var slot = "CLUSTER SETSLOT " + SLOT;
        assertThat(cli.call(target, slot + " IMPORTING " + member(source).myId())).isEqualTo("+OK");
        assertThat(cli.call(source, slot + " MIGRATING " + member(target).myId())).isEqualTo("+OK");
    }

    private static boolean isSaving(Host host) {
        var components = Objects.requireNonNull(host.components());
        return Objects.requireNonNull(components.membership()).isSaving();
    }

    private static String node(SimulatedCli cli, Host receiver, Host owner) {
        return cli.call(receiver, "CLUSTER SETSLOT " + SLOT + " NODE " + member(owner).myId());
    }

    /// Returns the distinct owners of the slot across all views; a single element if the nodes
    /// agree.
    private static TreeSet<String> owners(World world) {
        var owners = new TreeSet<String>();
        for (var host : world.hosts()) owners.add(String.valueOf(member(host).ownerOf(SLOT)));
        return owners;
    }

    /// Returns a world with three masters and their replicas, fully synchronized.
    private static World syncedWorld(long seed) {
        var world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), seed);
        world.runFor(12 * SECOND);
        return world;
    }

    private static Member member(Host host) {
        return Objects.requireNonNull(host.member());
    }
}
