package hearsay.simulations.launcher.reshard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.model.SlotSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReshardPlannerTest {

    @Test
    void takes_slots_proportionally_with_remainder_from_largest() {
        var topology = TopologyBuilder.healthy().build();
        var moves = ReshardPlanner.byCount(topology, List.of(), topology.resolve("7002"), 101);
        assertThat(SlotMove.formatTable(moves, topology))
                .isEqualTo(
                        """
                        from            to              slots  which
                        127.0.0.1:7001  127.0.0.1:7002  51     5461-5511
                        127.0.0.1:7000  127.0.0.1:7002  50     0-49
                        """);
    }

    @Test
    void validates_slot_count_against_sources() {
        var topology = TopologyBuilder.healthy().build();
        ClusterNodesLine to = topology.resolve("7002");
        assertThat(ReshardPlanner.byCount(topology, List.of(), to, 10_923)).hasSize(10_923);
        assertThatThrownBy(() -> ReshardPlanner.byCount(topology, List.of(), to, 10_924))
                .hasMessage("10924 slots are too many: together the sources have only 10923.");
        assertThatThrownBy(() ->
                        ReshardPlanner.byCount(
                                topology, List.of(topology.resolve("7000")), to, 5462))
                .hasMessage("5462 slots are too many: 127.0.0.1:7000 has only 5461.");
        assertThatThrownBy(() -> ReshardPlanner.byCount(topology, List.of(), to, 0))
                .hasMessageContaining("at least 1");
    }

    @Test
    void moves_listed_slots_from_their_owners() {
        var topology = TopologyBuilder.healthy().build();
        var moves =
                ReshardPlanner.bySlots(
                        topology, List.of(), topology.resolve("7001"), SlotSet.of(0, 16_383));
        assertThat(moves)
                .containsExactly(
                        new SlotMove(0, TopologyBuilder.id("a"), TopologyBuilder.id("b")),
                        new SlotMove(16_383, TopologyBuilder.id("c"), TopologyBuilder.id("b")));
    }

    @Test
    void rejects_unknown_replica_or_source_as_target() {
        var topology = TopologyBuilder.healthy().replica("d", "a").build();
        assertThatThrownBy(() -> topology.resolve("7009"))
                .hasMessageStartingWith("'7009' matches no node; expected a port");
        assertThatThrownBy(() ->
                        ReshardPlanner.byCount(topology, List.of(), topology.resolve("7003"), 10))
                .hasMessage(
                        "127.0.0.1:7003 is a replica of 127.0.0.1:7000: only masters serve slots.");
        ClusterNodesLine a = topology.resolve("7000");
        assertThatThrownBy(() -> ReshardPlanner.byCount(topology, List.of(a), a, 10))
                .hasMessageStartingWith("127.0.0.1:7000 cannot be both source and target");
        assertThatThrownBy(() -> ReshardPlanner.bySlots(topology, List.of(), a, SlotSet.of(7)))
                .hasMessage("127.0.0.1:7000 serves slot 7 already.");
    }

    @Test
    void rejects_unowned_slots() {
        var topology = new TopologyBuilder().master("a", "0-99").master("b", "200-16383").build();
        assertThatThrownBy(() ->
                        ReshardPlanner.bySlots(
                                topology,
                                List.of(),
                                topology.resolve("7000"),
                                SlotSet.range(150, 202)))
                .hasMessageStartingWith("Slots 150-199 are served by no master");
    }

    @Test
    void rejects_reshard_while_slots_are_open() {
        var topology =
                TopologyBuilder.healthy()
                        .openSlot("a", 7, ">", "b")
                        .openSlot("b", 7, "<", "a")
                        .build();
        assertThatThrownBy(() ->
                        ReshardPlanner.byCount(topology, List.of(), topology.resolve("7002"), 10))
                .hasMessageStartingWith("Slot 7 is half moved: another reshard is running");
    }

    @Test
    void rejects_reshard_while_master_is_unresponsive() {
        var topology = TopologyBuilder.healthy().unresponsive("b").build();
        assertThatThrownBy(() ->
                        ReshardPlanner.byCount(topology, List.of(), topology.resolve("7002"), 10))
                .hasMessage("The master 127.0.0.1:7001 serves 5462 slots and does not answer.");
    }

    @Test
    void plans_exact_count_of_distinct_owned_slots() {
        var topology =
                new TopologyBuilder()
                        .master("a", "0-6")
                        .master("b", "7-9999")
                        .master("c", "10000-16382")
                        .master("d", "16383")
                        .build();
        ClusterNodesLine to = topology.resolve("7003");
        for (int count : IntStream.of(1, 2, 3, 7, 100, 1_000, 16_382, 16_383).toArray()) {
            var moves = ReshardPlanner.byCount(topology, List.of(), to, count);
            assertThat(moves.stream().map(SlotMove::slot).distinct()).hasSize(count);
            assertThat(moves)
                    .allMatch(move ->
                            topology.owner(move.slot()).orElseThrow().id().equals(move.from()));
        }
    }
}
