package hearsay.gossip.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterPlanTest {

    @Test
    void splits_slots_like_redis_cli() {
        assertThat(ClusterPlan.splitSlots(3))
                .containsExactly(
                        new SlotRange(0, 5460),
                        new SlotRange(5461, 10922),
                        new SlotRange(10923, 16383));
    }

    @Test
    void split_covers_every_slot_exactly_once() {
        for (int masters : new int[] {1, 2, 3, 5, 6, 7, 10, 100, 1000, 9000, 16000, 16384}) {
            List<SlotRange> ranges = ClusterPlan.splitSlots(masters);
            assertThat(ranges).hasSize(masters);
            assertThat(ranges.getFirst().first()).isZero();
            assertThat(ranges.getLast().last()).isEqualTo(Slot.COUNT - 1);
            for (int i = 1; i < masters; i++)
                assertThat(ranges.get(i).first()).isEqualTo(ranges.get(i - 1).last() + 1);
        }
    }

    @Test
    void places_masters_first_and_assigns_replicas_round_robin() {
        List<PlannedNode> nodes = new ClusterPlan(2, 2, 7000, true).nodes();
        assertThat(nodes)
                .extracting(PlannedNode::port)
                .containsExactly(7000, 7001, 7002, 7003, 7004, 7005);
        assertThat(nodes)
                .extracting(PlannedNode::masterPort)
                .containsExactly(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(7000),
                        Optional.of(7001),
                        Optional.of(7000),
                        Optional.of(7001));
        assertThat(nodes).extracting(PlannedNode::configEpoch).doesNotHaveDuplicates();
    }

    @Test
    void standalone_plan_has_no_slots() {
        assertThat(new ClusterPlan(1, 2, 7000, false).nodes())
                .allSatisfy(node -> assertThat(node.slots()).isEqualTo(SlotSet.EMPTY));
        assertThat(new ClusterPlan(2, 1, 7000, false).nodes().getLast().masterPort())
                .contains(7001);
    }

    @Test
    void rejects_invalid_plans() {
        assertThatThrownBy(() -> new ClusterPlan(0, 1, 7000, true))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new ClusterPlan(3, -1, 7000, true))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new ClusterPlan(3, 1, 65531, true))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(new ClusterPlan(3, 1, 65530, true).lastPort()).isEqualTo(65535);
    }
}
