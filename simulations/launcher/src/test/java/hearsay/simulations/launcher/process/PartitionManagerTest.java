package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.packets.DirectedLink;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Partitions between launched nodes")
class PartitionManagerTest {

    @Test
    void describes_mutual_and_one_way_cuts() {
        var cuts = DirectedLink.between(List.of(7000, 7003), List.of(7001, 7002), false);
        cuts.add(new DirectedLink(7001, 7002));

        assertThat(PartitionManager.describe(cuts))
                .containsExactly(
                        "7000, 7003 and 7001, 7002 do not reach each other.",
                        "Messages from 7001 do not reach 7002.");
        assertThat(PartitionManager.describe(new TreeSet<>())).isEmpty();
    }
}
