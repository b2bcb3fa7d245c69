package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.member.Member;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// 7000 has slots 0 to 5460 and a replica, 7003. An operator assigns all these slots to 7001, as at
/// the end of a resharding.
@DisplayName("A master that loses its last slot")
class LastSlotTest {

    private static final long SECOND = 1_000_000_000L;

    @Test
    @DisplayName("39: becomes a replica of the node that got it, and so does its own replica")
    void master_becomes_replica_after_losing_last_slot() {
        try (var world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1)) {
            var cli = new SimulatedCli(world);
            world.runFor(12 * SECOND);
            assertThat(cli.call(world.host(7000), "SET b 1")).isEqualTo("+OK");
            reassignSlots(world, cli, "0 5460");
            var newOwner = member(world, 7001).myId();
            for (int port : new int[] {7000, 7003}) {
                assertThat(member(world, port).isMaster()).as("%d", port).isFalse();
                assertThat(member(world, port).master()).as("%d", port).isEqualTo(newOwner);
                assertThat(cli.call(world.host(port), "INFO replication"))
                        .contains("master_port:7001", "master_link_status:up");
                assertThat(cli.call(world.host(port), "DBSIZE")).isEqualTo(":0");
            }
        }
    }

    @Test
    @DisplayName("39, 54: stays an empty master if cluster-allow-replica-migration is off")
    void slotless_master_stays_master_without_replica_migration() {
        try (var world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1)) {
            var cli = new SimulatedCli(world);
            world.runFor(12 * SECOND);
            for (var host : world.hosts()) {
                cli.call(host, "CONFIG SET cluster-allow-replica-migration no");
            }
            reassignSlots(world, cli, "0 5460");
            assertThat(member(world, 7000).isMaster()).isTrue();
            assertThat(member(world, 7000).mySlots().isEmpty()).isTrue();
            assertThat(member(world, 7003).master()).isEqualTo(member(world, 7000).myId());
        }
    }

    @Test
    @DisplayName("40: a master that loses only some slots deletes their keys")
    void deletes_keys_of_lost_slot() {
        try (var world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1)) {
            var cli = new SimulatedCli(world);
            world.runFor(12 * SECOND);
            assertThat(cli.call(world.host(7000), "SET b 1")).isEqualTo("+OK"); // slot 3300
            assertThat(cli.call(world.host(7000), "SET f 1")).isEqualTo("+OK"); // slot 3168
            reassignSlots(world, cli, "3300 3300");
            assertThat(member(world, 7000).isMaster()).isTrue();
            for (int port : new int[] {7000, 7003}) {
                assertThat(cli.call(world.host(port), "DBSIZE")).as("%d", port).isEqualTo(":1");
            }
        }
    }

    private static void reassignSlots(World world, SimulatedCli cli, String range) {
        var newOwner = world.host(7001);
        assertThat(cli.call(newOwner, "CLUSTER DELSLOTSRANGE " + range)).isEqualTo("+OK");
        assertThat(cli.call(newOwner, "CLUSTER ADDSLOTSRANGE " + range)).isEqualTo("+OK");
        assertThat(cli.call(newOwner, "CLUSTER BUMPEPOCH")).startsWith("+BUMPED");
        world.runFor(12 * SECOND);
    }

    private static Member member(World world, int port) {
        return Objects.requireNonNull(world.host(port).member());
    }
}
