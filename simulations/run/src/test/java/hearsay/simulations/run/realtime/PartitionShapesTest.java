package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.fault.Fault.Partition.Clients;
import hearsay.simulations.faults.fault.Fault.Partition.Shape;
import hearsay.simulations.faults.testbed.Cut;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.PartitionManager;
import java.util.List;
import java.util.SortedSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Partition shapes on real processes")
class PartitionShapesTest {

    private static final List<Integer> ALL_PORTS = List.of(1, 2, 3, 4, 5, 6);

    private static SortedSet<DirectedLink> links(
            Shape shape, List<Integer> isolated, List<Integer> others) {
        return DirectedLink.on(
                new Cut(shape, isolated, others, Clients.EVERYWHERE, false).route(), ALL_PORTS);
    }

    private static List<String> describeCuts(Shape shape) {
        return PartitionManager.describe(links(shape, List.of(2, 3), List.of(1, 4, 5, 6)));
    }

    @Test
    void cuts_off_targets_in_both_directions_or_one() {
        assertThat(describeCuts(Shape.ISOLATE))
                .containsExactly("2, 3 and 1, 4, 5, 6 do not reach each other.");
        assertThat(describeCuts(Shape.MUTE))
                .containsExactly("Messages from 2, 3 do not reach 1, 4, 5, 6.");
        assertThat(describeCuts(Shape.DEAF))
                .containsExactly("Messages from 1, 4, 5, 6 do not reach 2, 3.");
    }

    @Test
    void link_partition_cuts_only_the_two_sides() {
        assertThat(PartitionManager.describe(links(Shape.ISOLATE, List.of(2, 3), List.of(5))))
                .containsExactly("5 and 2, 3 do not reach each other.");
    }

    @Test
    void ring_leaves_each_node_two_neighbours() {
        var cuts = links(Shape.RING, ALL_PORTS, List.of());

        for (int port : ALL_PORTS)
            assertThat(cuts.stream().filter(cut -> cut.from() == port)).hasSize(3);
        assertThat(cuts).noneMatch(cut -> cut.from() == 1 && (cut.to() == 2 || cut.to() == 6));
    }

    @Test
    void bridge_node_reaches_both_halves() {
        var cuts = links(Shape.BRIDGE, List.of(1, 3), List.of(4, 5, 6));

        assertThat(cuts).isNotEmpty().noneMatch(cut -> cut.from() == 2 || cut.to() == 2);
    }
}
