package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.member.LinkRow;
import hearsay.gossip.member.Member;
import hearsay.gossip.model.Slot;
import hearsay.simulations.simulator.world.network.Tap;
import hearsay.tiers.ComputeOnly;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Tests a cluster size at which most heartbeats are exchanged without packets and most ticks are
/// skipped.
@DisplayName("A simulated cluster of eighty nodes")
@ComputeOnly
class LargeClusterIT {

    private static final long SECOND = 1_000_000_000L;
    private static final WorldPlan PLAN = WorldPlan.of(40, 1, Duration.ofSeconds(2));

    /// Long enough for each pair of nodes to have exchanged several heartbeats.
    private static final long SETTLE_NANOS = 20 * SECOND;

    private static final class CountingTap implements Tap {
        long deliveredCount;
        long withoutGossipCount;

        @Override
        public void onDelivered(
                long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
            deliveredCount++;
            if (message instanceof BusMessage.Heartbeat heartbeat && heartbeat.gossip().isEmpty())
                withoutGossipCount++;
        }

        @Override
        public void onLost(long sentNanos, String fromIp, String toIp, BusMessage message) {}
    }

    @Test
    void tap_sees_all_heartbeats_without_changing_run() {
        var tap = new CountingTap();
        try (var untapped = new World(PLAN, 1);
                var tapped = new World(PLAN, 1)) {
            tapped.network().setTap(tap);
            long deliveriesBefore = tapped.network().deliveryCount();
            untapped.runFor(SETTLE_NANOS);
            tapped.runFor(SETTLE_NANOS);
            assertThat(tap.withoutGossipCount).isGreaterThan(tap.deliveredCount / 2);
            assertThat(tapped.network().fingerprint()).isEqualTo(untapped.network().fingerprint());
            // The remaining deliveries belong to replication streams.
            long streamDeliveries = 40 * 3 * SETTLE_NANOS / SECOND;
            assertThat(tap.deliveredCount)
                    .isGreaterThan(
                            tapped.network().deliveryCount() - deliveriesBefore - streamDeliveries);
        }
    }

    @Test
    void opens_all_links_lazily_within_first_second() {
        try (var world = new World(PLAN, 3)) {
            world.runFor(SECOND);
            for (int i = 0; i < 80; i++)
                assertThat(member(world, i).links().stream().map(LinkRow::direction))
                        .filteredOn("to"::equals)
                        .hasSize(79);
            assertThat(world.eventQueue().executedCount()).isLessThan(80 * 79);
        }
    }

    @Test
    void all_nodes_see_successor_after_master_crash() {
        try (var world = new World(PLAN, 2)) {
            world.runFor(SETTLE_NANOS);
            var failedSlots = member(world, 0).mySlots();
            world.hosts().getFirst().crash();
            world.runFor(10 * SECOND);
            var successor = member(world, 40);
            assertThat(successor.isMaster()).isTrue();
            assertThat(successor.mySlots()).isEqualTo(failedSlots);
            for (int i = 1; i < 80; i++) {
                var member = member(world, i);
                assertThat(member.isOk()).isTrue();
                assertThat(member.ownerOf(failedSlots.next(0))).isEqualTo(successor.myId());
            }
            assertThat(failedSlots.size()).isLessThan(Slot.COUNT);
        }
    }

    private static Member member(World world, int number) {
        return Objects.requireNonNull(world.hosts().get(number).member());
    }
}
