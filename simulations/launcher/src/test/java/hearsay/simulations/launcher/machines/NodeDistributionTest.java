package hearsay.simulations.launcher.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A cluster that runs on several machines")
class NodeDistributionTest {

    private static final List<Machine> MACHINES =
            Stream.of("a", "b", "c").map(name -> new Machine(name, "10.0.0.1")).toList();

    @Test
    void places_master_on_machine_with_fewest_masters() {
        var distribution =
                distributionOf(
                        master(7000, "a", "0-9"),
                        master(7001, "b", "10-99"),
                        replica(7002, "c", 7000),
                        replica(7003, "c", 7001));
        assertThat(distribution.machineForMaster(MACHINES).name()).isEqualTo("c");
        assertThat(distribution.machineForMaster(MACHINES.subList(0, 2)).name()).isEqualTo("a");
    }

    @Test
    void places_replica_away_from_master_and_siblings() {
        Row master = master(7000, "a", "0-9");
        var distribution =
                distributionOf(
                        master,
                        replica(7001, "b", 7000),
                        master(7002, "c", "10-99"),
                        master(7003, "c", "100-199"));
        assertThat(distribution.machineForReplica(master, MACHINES).name()).isEqualTo("c");
        assertThat(distribution.machineForReplica(master, MACHINES.subList(0, 2)).name())
                .isEqualTo("b");
        assertThatThrownBy(() -> distribution.machineForReplica(master, MACHINES.subList(0, 1)))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageStartingWith("Only host a responds, and it runs the master");
    }

    @Test
    void reports_colocated_replica_unless_another_is_remote() {
        Row colocated = replica(7002, "a", 7000);
        assertThat(distributionOf(master(7000, "a", "0-9"), colocated).colocatedReplicas())
                .containsExactly(colocated);
        assertThat(
                        distributionOf(
                                        master(7000, "a", "0-9"),
                                        colocated,
                                        replica(7003, "b", 7000))
                                .colocatedReplicas())
                .isEmpty();
    }

    private static NodeDistribution distributionOf(Row... rows) {
        return new NodeDistribution(new ClusterOverview(List.of(rows)));
    }

    private static Row master(int port, String machine, String slots) {
        return row(port, machine, "master -", slots, 0);
    }

    private static Row replica(int port, String machine, int master) {
        return row(port, machine, "slave id-of-" + master, "", master);
    }

    private static Row row(int port, String machine, String role, String slots, int master) {
        String line =
                "id-of-%1$s 10.0.0.1:%1$s@1%1$s %2$s 0 0 1 connected %3$s"
                        .formatted(port, role, slots);
        return new Row(
                new LaunchedMember(machine, "10.0.0.1", port, NodeKind.HEARSAY, 0, -port),
                Condition.RUNNING,
                Optional.empty(),
                ClusterNodesLine.parseAll(line).stream().findFirst(),
                master,
                List.of(),
                -1);
    }
}
