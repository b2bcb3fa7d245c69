package hearsay.simulations.launcher.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.simulations.console.CommandFailedException;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Node placement across several machines")
class PlacementTest {

    @Test
    void places_each_replica_on_next_machine() {
        var placement = new Placement(new ClusterPlan(3, 1, 7000, true), machines(3));
        assertThat(ports(placement, "a")).containsExactly(7000, 7005);
        assertThat(ports(placement, "b")).containsExactly(7001, 7003);
        assertThat(ports(placement, "c")).containsExactly(7002, 7004);
        assertThat(placement.describeMachineLoss())
                .startsWith("The cluster survives the loss of any one machine");
    }

    @Test
    void separates_replicas_from_masters_and_balances_machines() {
        for (int machineCount = 2; machineCount <= 6; machineCount++)
            for (int masterCount = 1; masterCount <= 12; masterCount++)
                for (int replicaCount = 1; replicaCount < 4; replicaCount++) {
                    var plan = new ClusterPlan(masterCount, replicaCount, 7000, true);
                    var placement = new Placement(plan, machines(machineCount));
                    for (PlannedNode node : plan.nodes())
                        node.masterPort()
                                .ifPresent(master ->
                                        assertThat(placement.machineOf(node.port()))
                                                .isNotEqualTo(placement.machineOf(master)));
                    IntSummaryStatistics nodeCountStats =
                            machines(machineCount).stream()
                                    .mapToInt(machine -> placement.nodesOn(machine).size())
                                    .summaryStatistics();
                    if (masterCount % machineCount == 0)
                        assertThat(nodeCountStats.getMax() - nodeCountStats.getMin())
                                .as(
                                        "%s masters, %s replicas, %s machines",
                                        masterCount, replicaCount, machineCount)
                                .isLessThan(2);
                }
    }

    @Test
    void warns_about_machine_with_too_many_masters() {
        assertThat(
                        new Placement(new ClusterPlan(3, 1, 7000, true), machines(2))
                                .describeMachineLoss())
                .contains("a has 2 of the 3 masters", "A third machine prevents that");
        assertThat(
                        new Placement(new ClusterPlan(4, 1, 7000, true), machines(3))
                                .describeMachineLoss())
                .contains("a has 2 of the 4 masters", "An odd number of masters");
        assertThat(
                        new Placement(new ClusterPlan(30, 1, 7000, true), machines(3))
                                .describeMachineLoss())
                .startsWith("The cluster survives the loss of any one machine");
    }

    @Test
    void single_machine_allows_masters_but_not_replicas() {
        assertThatThrownBy(() -> new Placement(new ClusterPlan(3, 1, 7000, true), machines(1)))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("add another one");
        var placement = new Placement(new ClusterPlan(3, 0, 7000, true), machines(1));
        assertThat(ports(placement, "a")).containsExactly(7000, 7001, 7002);
        assertThat(placement.describeMachineLoss()).startsWith("There are no replicas");
    }

    private static List<Machine> machines(int machineCount) {
        List<Machine> machines = new ArrayList<>();
        for (int i = 0; i < machineCount; i++)
            machines.add(new Machine("abcdef".substring(i, i + 1), "10.0.0." + (i + 1)));
        return machines;
    }

    private static List<Integer> ports(Placement placement, String name) {
        return placement.usedMachines().stream()
                .filter(machine -> machine.name().equals(name))
                .flatMap(machine -> placement.nodesOn(machine).stream())
                .map(PlannedNode::port)
                .toList();
    }
}
