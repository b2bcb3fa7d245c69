package hearsay.simulations.launcher.reshard;

import static hearsay.simulations.launcher.reshard.TopologyBuilder.id;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The replicas of a removed master")
class OrphanedReplicasTest {

    /// Ports start at 7000: masters a, b, c, then replicas d and e.
    private final TopologyBuilder before =
            TopologyBuilder.healthy().replica("d", "a").replica("e", "a");

    @Test
    void reassigns_replicas_to_masters_with_fewest_replicas() {
        assertThat(reassignmentsOf(before, before, Map.of())).isEqualTo(Map.of("d", "b", "e", "c"));
    }

    @Test
    void keeps_replica_that_followed_the_slots() {
        TopologyBuilder after = TopologyBuilder.healthy().replica("d", "b").replica("e", "b");
        assertThat(reassignmentsOf(before, after, Map.of())).isEmpty();
    }

    @Test
    void moves_replica_off_its_new_masters_machine() {
        TopologyBuilder after = TopologyBuilder.healthy().replica("d", "b").replica("e", "b");
        Map<Integer, String> machines =
                Map.of(7000, "one", 7001, "two", 7002, "three", 7003, "two", 7004, "three");
        assertThat(reassignmentsOf(before, after, machines)).isEqualTo(Map.of("d", "c"));
        Map<Integer, String> twoMachines =
                Map.of(7000, "one", 7001, "two", 7002, "two", 7003, "two", 7004, "two");
        assertThat(reassignmentsOf(before, after, twoMachines)).isEmpty();
    }

    /// Maps each reassigned replica to its new master, by letter.
    private static Map<String, String> reassignmentsOf(
            TopologyBuilder before, TopologyBuilder after, Map<Integer, String> machines) {
        MergedTopology topology = before.build();
        ClusterNodesLine leaving = topology.byId(id("a")).orElseThrow();
        Map<String, String> newMasters = new LinkedHashMap<>();
        OrphanedReplicas.of(topology, leaving, machines)
                .reassignments(after.build())
                .forEach((replica, master) ->
                        newMasters.put(replica.id().substring(0, 1), master.id().substring(0, 1)));
        return newMasters;
    }
}
