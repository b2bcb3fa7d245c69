package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeJvm;
import hearsay.simulations.launcher.program.NodeKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/// Tests which nodes share a JVM, and with it the bus port.
class JvmAssignmentTest {

    private static final ClusterPlan SIX_NODES = new ClusterPlan(3, 1, 7000, true);

    @Test
    void assigns_round_robin_and_separates_replicas_from_masters() {
        assertThat(ports(SIX_NODES, 2))
                .containsExactly(List.of(7000, 7002, 7004), List.of(7001, 7003, 7005));
        assertThat(ports(SIX_NODES, 3))
                .containsExactly(List.of(7000, 7005), List.of(7001, 7003), List.of(7002, 7004));
        assertThat(ports(SIX_NODES, 4))
                .containsExactly(
                        List.of(7000, 7004), List.of(7001, 7005), List.of(7002), List.of(7003));
    }

    @Test
    void single_jvm_hosts_all_nodes() {
        assertThat(ports(SIX_NODES, 1))
                .containsExactly(List.of(7000, 7001, 7002, 7003, 7004, 7005));
    }

    @Test
    void never_colocates_replica_with_master_or_leaves_jvm_empty() {
        for (int masterCount = 1; masterCount <= 5; masterCount++) {
            for (int replicaCount = 0; replicaCount <= 3; replicaCount++) {
                var plan = new ClusterPlan(masterCount, replicaCount, 7000, true);
                for (int jvmCount = 2; jvmCount <= plan.size(); jvmCount++) {
                    List<List<PlannedNode>> groups =
                            new JvmAssignment(plan, NodeKind.HEARSAY, jvmCount).groups();
                    assertThat(groups).hasSize(jvmCount);
                    assertThat(groups.stream().flatMap(List::stream))
                            .containsExactlyInAnyOrderElementsOf(plan.nodes());
                    for (int i = 0; i < jvmCount; i++) {
                        List<Integer> ports =
                                groups.get(i).stream().map(PlannedNode::port).toList();
                        assertThat(ports).isSorted().startsWith(7000 + i);
                        for (PlannedNode node : groups.get(i))
                            node.masterPort()
                                    .ifPresent(master -> assertThat(ports).doesNotContain(master));
                    }
                }
            }
        }
    }

    @Test
    void assigns_bus_port_per_node_and_akka_port_per_jvm() {
        var assignment = new JvmAssignment(SIX_NODES, NodeKind.HEARSAY, 3);
        assertThat(SIX_NODES.nodes().stream().map(assignment::busPort))
                .containsExactly(17000, 17001, 17002, 17003, 17004, 17005);
        assertThat(SIX_NODES.nodes())
                .allMatch(assignment::ownsBusPort)
                .allMatch(assignment::isShared);
    }

    @Test
    void akka_bus_shares_one_port_per_jvm() {
        var assignment = new JvmAssignment(SIX_NODES, NodeKind.HEARSAY, 3).overAkka(true);
        assertThat(SIX_NODES.nodes().stream().map(assignment::busPort))
                .containsExactly(27000, 27001, 27002, 27001, 27002, 27000);
        assertThat(SIX_NODES.nodes().stream().map(assignment::ownsBusPort))
                .containsExactly(true, true, true, false, false, false);
        assertThat(SIX_NODES.nodes()).allMatch(assignment::isShared);
    }

    @Test
    void separate_processes_use_default_bus_ports() {
        for (NodeKind kind : NodeKind.DATA_NODE_KINDS) {
            JvmAssignment assignment = JvmAssignment.onePerNode(SIX_NODES, kind);
            for (PlannedNode node : SIX_NODES.nodes()) {
                assertThat(assignment.busPort(node)).isEqualTo(node.port() + 10_000);
                assertThat(assignment.ownsBusPort(node)).isTrue();
                assertThat(assignment.isShared(node)).isFalse();
            }
        }
    }

    @Test
    void generated_nodes_conf_lists_all_bus_ports() {
        var generator =
                new JvmAssignment(SIX_NODES, NodeKind.HEARSAY, 2)
                        .nodesConfGenerator(
                                _ -> "127.0.0.1", false, RandomGenerator.of("L64X128MixRandom"));
        for (PlannedNode node : SIX_NODES.nodes()) {
            List<NodesConf.Entry> entries = generator.of(node.port()).nodes();
            assertThat(entries.stream().map(entry -> entry.address().port()))
                    .containsExactly(7000, 7001, 7002, 7003, 7004, 7005);
            assertThat(entries.stream().map(entry -> entry.address().busPort()))
                    .containsExactly(17000, 17001, 17002, 17003, 17004, 17005);
            assertThat(entries.stream().filter(NodesConf.Entry::isMyself))
                    .singleElement()
                    .satisfies(self -> assertThat(self.address().port()).isEqualTo(node.port()));
        }
    }

    @Test
    void joins_configuration_paths_with_and_option() {
        assertThat(NodeJvm.arguments(List.of(Path.of("/a"), Path.of("/b"), Path.of("/c"))))
                .containsExactly("/a", "--and", "/b", "--and", "/c");
        assertThat(NodeJvm.arguments(List.of(Path.of("/a")))).containsExactly("/a");
    }

    @Test
    void mixed_cluster_requires_one_process_per_node() {
        var mixed =
                JvmAssignment.onePerNode(SIX_NODES, NodeKind.HEARSAY)
                        .withRedisServerPorts(Set.of(7001, 7003));
        assertThat(SIX_NODES.nodes().stream().filter(s -> mixed.kindOf(s) == NodeKind.REDIS_SERVER))
                .extracting(PlannedNode::port)
                .containsExactly(7001, 7003);
        assertThatThrownBy(() -> mixed.withRedisServerPorts(Set.of(6999)))
                .hasMessageContaining("7000 to 7005");
        assertThatThrownBy(() -> mixed.overAkka(true)).hasMessageContaining("--cluster-bus");
        assertThatThrownBy(() ->
                        new JvmAssignment(SIX_NODES, NodeKind.HEARSAY, 2)
                                .withRedisServerPorts(Set.of(7001)))
                .hasMessageContaining("--jvms");
    }

    @Test
    void rejects_invalid_jvm_counts() {
        assertThatThrownBy(() -> new JvmAssignment(SIX_NODES, NodeKind.HEARSAY, 0))
                .isInstanceOf(CommandFailedException.class);
        assertThatThrownBy(() -> new JvmAssignment(SIX_NODES, NodeKind.HEARSAY, 7))
                .hasMessageContaining("--jvms 7 for 6");
        assertThatThrownBy(() -> new JvmAssignment(SIX_NODES, NodeKind.REDIS_SERVER, 2))
                .hasMessageContaining("redis-server");
        assertThat(new JvmAssignment(SIX_NODES, NodeKind.REDIS_SERVER, 6).groups()).hasSize(6);
    }

    private static List<List<Integer>> ports(ClusterPlan plan, int jvmCount) {
        return new JvmAssignment(plan, NodeKind.HEARSAY, jvmCount)
                .groups().stream()
                        .map(group -> group.stream().map(PlannedNode::port).toList())
                        .toList();
    }
}
