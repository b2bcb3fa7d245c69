package hearsay.simulations.launcher.reshard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RebalancePlannerTest {

    @Test
    void balanced_cluster_needs_no_moves() {
        assertThat(RebalancePlanner.of(TopologyBuilder.healthy().build(), Map.of(), false, 2))
                .isEmpty();
    }

    @Test
    void empty_master_gets_slots_only_on_request() {
        var topology = TopologyBuilder.healthy().master("d", "").build();
        assertThat(RebalancePlanner.of(topology, Map.of(), false, 2)).isEmpty();
        var moves = RebalancePlanner.of(topology, Map.of(), true, 2);
        assertThat(moves).hasSize(4096).allMatch(move -> move.to().equals(TopologyBuilder.id("d")));
        assertThat(slotsAfter(topology, moves)).isEqualTo(List.of(4096, 4096, 4096, 4096));
    }

    @Test
    void distributes_slots_by_weight() {
        var topology = TopologyBuilder.healthy().build();
        var doubleWeightMoves =
                RebalancePlanner.of(topology, Map.of(TopologyBuilder.id("a"), 2.0), false, 2);
        assertThat(slotsAfter(topology, doubleWeightMoves)).isEqualTo(List.of(8192, 4096, 4096));
        var zeroWeightMoves =
                RebalancePlanner.of(topology, Map.of(TopologyBuilder.id("b"), 0.0), false, 2);
        assertThat(slotsAfter(topology, zeroWeightMoves)).isEqualTo(List.of(8192, 0, 8192));
    }

    @Test
    void moves_minimum_number_of_slots() {
        var topology =
                new TopologyBuilder().master("a", "0-16000").master("b", "16001-16383").build();
        var moves = RebalancePlanner.of(topology, Map.of(), false, 2);
        assertThat(moves).hasSize(16_001 - 8_192);
        assertThat(slotsAfter(topology, moves)).isEqualTo(List.of(8192, 8192));
    }

    @Test
    void rejects_invalid_weights() {
        var topology = TopologyBuilder.healthy().master("d", "").build();
        assertThatThrownBy(() ->
                        RebalancePlanner.of(
                                topology, Map.of(TopologyBuilder.id("d"), 1.0), false, 2))
                .hasMessageContaining("only with --use-empty-masters");
        assertThatThrownBy(() ->
                        RebalancePlanner.of(
                                topology, Map.of(TopologyBuilder.id("a"), -1.0), false, 2))
                .hasMessageContaining("0 or more");
    }

    private static List<Integer> slotsAfter(MergedTopology topology, List<SlotMove> moves) {
        return topology.masters().stream()
                .map(m ->
                        m.slots().size()
                                + (int) moves.stream().filter(x -> x.to().equals(m.id())).count()
                                - (int) moves.stream().filter(x -> x.from().equals(m.id())).count())
                .toList();
    }
}
