package hearsay.simulations.launcher.reshard;

import static hearsay.simulations.launcher.reshard.TopologyBuilder.healthy;
import static hearsay.simulations.launcher.reshard.TopologyBuilder.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class RollbackPlanTest {

    @Test
    void each_slot_continues_from_its_own_state() {
        var cluster =
                healthy()
                        .master("a", "0 5-5460")
                        .master("b", "1-4 5461-10922")
                        .openSlot("a", 0, ">", "b")
                        .openSlot("b", 0, "<", "a")
                        .openSlot("a", 1, ">", "b")
                        .openSlot("a", 3, "<", "b")
                        .openSlot("a", 4, "<", "b")
                        .openSlot("b", 4, ">", "a")
                        .openSlot("b", 5, ">", "a");
        var held = List.of(held(0), held(1), held(2), held(3), held(4), held(5), held(6));

        var plan = RollbackPlan.of(held, cluster.build());

        assertThat(plan.unclosed()).containsExactly(held(1), back(5));
        assertThat(plan.forward()).containsExactly(held(0));
        assertThat(plan.back()).containsExactly(back(0), back(1), back(2), back(3), back(4));
    }

    @Test
    void refuses_a_cluster_that_something_else_has_changed() {
        assertRefused(healthy().replica("a", "d").master("d", "0-5460"), "no longer between");
        assertRefused(healthy().replica("a", "b").master("b", "0-10922"), "no longer between");
        assertRefused(healthy().master("b", "0 5461-10922"), "no longer between");
        assertRefused(healthy().openSlot("a", 0, ">", "c"), "no longer between");
        assertRefused(healthy().openSlot("a", 9, ">", "b"), "Slot 9 was opened by another");
        assertRefused(healthy().unresponsive("b"), "does not answer");
    }

    @Test
    void refuses_to_take_the_last_slot_of_a_source() {
        assertRefused(
                healthy().master("a", "0").openSlot("a", 0, ">", "b").openSlot("b", 0, "<", "a"),
                "would become a replica");
    }

    private static void assertRefused(TopologyBuilder cluster, String reason) {
        assertThatThrownBy(() -> RollbackPlan.of(List.of(held(0)), cluster.build()))
                .isInstanceOf(InvalidPlanException.class)
                .hasMessageContaining(reason);
    }

    private static SlotMove held(int slot) {
        return new SlotMove(slot, id("a"), id("b"));
    }

    private static SlotMove back(int slot) {
        return new SlotMove(slot, id("b"), id("a"));
    }
}
