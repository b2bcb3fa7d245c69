package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeSelector;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests how a NODE argument is resolved and what is displayed when a cluster loses a master.
class NodeSelectorTest {

    private static final String BEFORE_FAILOVER =
            """
            aaaa1 127.0.0.1:7000@17000 master - 0 0 1 connected 0-8191
            aaaa2 127.0.0.1:7001@17001 master - 0 0 2 connected 8192-16383 [8192->-aaaa1]
            bbbb1 127.0.0.1:7002@17002 slave aaaa1 0 0 1 connected
            bbbb2 127.0.0.1:7003@17003 slave aaaa2 0 0 2 connected
            cccc1 127.0.0.1:7004@17004 slave aaaa1 0 0 1 connected
            """;

    private static final String AFTER_FAILOVER =
            """
            aaaa1 127.0.0.1:7000@17000 master,fail - 0 0 1 disconnected
            aaaa2 127.0.0.1:7001@17001 master - 0 0 2 connected 8192-16383
            bbbb1 127.0.0.1:7002@17002 master - 0 0 3 connected 0-8191
            bbbb2 127.0.0.1:7003@17003 slave aaaa2 0 0 2 connected
            cccc1 127.0.0.1:7004@17004 slave bbbb1 0 0 3 connected
            """;

    @Test
    void selects_nodes_by_port_id_and_role() {
        ClusterOverview cluster = overviewOf(BEFORE_FAILOVER, 0);
        assertThat(ports(cluster, "7003")).containsExactly(7003);
        assertThat(ports(cluster, "bbbb2")).containsExactly(7003);
        assertThat(ports(cluster, "CC")).containsExactly(7004);
        assertThat(ports(cluster, "master of slot 8191")).containsExactly(7000);
        assertThat(ports(cluster, "master of slot 8192")).containsExactly(7001);
        assertThat(ports(cluster, "master of key foo")).containsExactly(7001); // slot 12182
        assertThat(ports(cluster, "first replica of slot 0")).containsExactly(7002);
        assertThat(ports(cluster, "replicas of slot 0")).containsExactly(7002, 7004);
        assertThat(ports(cluster, "all masters")).containsExactly(7000, 7001);
        assertThat(ports(cluster, "all replicas")).containsExactly(7002, 7003, 7004);
        assertThat(ports(cluster, "all")).hasSize(5);
    }

    @Test
    void parses_unquoted_and_consecutive_targets() {
        var selector = new NodeSelector(overviewOf(BEFORE_FAILOVER, 0));

        assertThat(
                        selector.resolveSides(
                                List.of("master of slot 0 and its replicas 7003".split(" "))))
                .containsExactly(new TreeSet<>(List.of(7000, 7002, 7003, 7004)));
        assertThat(
                        selector.resolveSides(
                                List.of("7000,7003,", "from", "master", "of", "key", "foo")))
                .map(List::copyOf)
                .containsExactly(List.of(7000, 7003), List.of(7001));
        assertThat(selector.resolve(List.of("master of key {foo}a", "7004")))
                .map(row -> row.member().port())
                .containsExactly(7001, 7004);
        assertThatThrownBy(() -> selector.resolveSides(List.of("7000", "from")))
                .hasMessageContaining("needs a target before it and after it");
        assertThatThrownBy(() -> selector.resolveSides(List.of("all masters", "from", "7000")))
                .hasMessage("7000 cannot be on both sides.");
        assertThatThrownBy(() -> selector.resolve(List.of("any 3 masters")))
                .hasMessageContaining("more nodes than the 2 that are running");
        assertThatThrownBy(() -> selector.resolveOne(List.of("all masters")))
                .hasMessageContaining("matches 2 nodes; expected exactly one");
    }

    @Test
    void selects_promoted_replica_as_master_after_failover() {
        ClusterOverview cluster = overviewOf(AFTER_FAILOVER, 7000);
        assertThat(ports(cluster, "master of slot 0")).containsExactly(7002);
        assertThat(ports(cluster, "first replica of slot 0")).containsExactly(7004);
        assertThat(ports(cluster, "aaaa1")).containsExactly(7000);
    }

    @Test
    void unknown_target_error_lists_all_nodes() {
        ClusterOverview cluster = overviewOf(BEFORE_FAILOVER, 0);
        for (String name :
                List.of(
                        "7009",
                        "",
                        "dd",
                        "aaaa",
                        "master of slot 16384",
                        "master of x",
                        "first replica of slot ",
                        "master of slot -1"))
            assertThatThrownBy(() -> new NodeSelector(cluster).resolve(List.of(name)))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining("7004");
        assertThatThrownBy(() ->
                        new NodeSelector(
                                        overviewOf(
                                                BEFORE_FAILOVER.replace(
                                                        "slave aaaa2", "slave aaaa1"),
                                                0))
                                .resolve(List.of("first replica of slot 9000")))
                .hasMessageContaining("7001 has no replica");
    }

    @Test
    void table_shows_role_and_health_of_each_node() {
        assertThat(overviewOf(AFTER_FAILOVER, 7000).table().toString())
                .isEqualTo(
                        """
                        port  pid  role             slots       id     health  lag
                        7000  -    master           -           aaaa1  down    -
                        7001  2    master           8192-16383  aaaa2  up      -
                        7002  3    master           0-8191      bbbb1  up      -
                        7003  4    replica of 7001  -           bbbb2  up      7 B
                        7004  5    replica of 7002  -           cccc1  up      7 B
                        """);
        assertThat(overviewOf(BEFORE_FAILOVER, 0).isHealthy()).isTrue();
        assertThat(overviewOf(AFTER_FAILOVER, 7000).isHealthy()).isFalse();
    }

    @Test
    void resolves_paused_node_from_peer_reports() {
        List<NodeStatus> statuses = new ArrayList<>(statusesOf(BEFORE_FAILOVER, 0));
        NodeStatus first = statuses.getFirst();
        statuses.set(
                0, new NodeStatus(first.member(), Condition.PAUSED, Optional.empty(), List.of()));
        ClusterOverview cluster = ClusterOverview.of(statuses);
        assertThat(cluster.rows().getFirst().health()).isEqualTo("paused");
        assertThat(ports(cluster, "master of slot 0")).containsExactly(7000);
    }

    @Test
    void falls_back_to_nodes_conf_when_no_node_answers() {
        List<NodeStatus> statuses =
                statusesOf(BEFORE_FAILOVER, 0).stream()
                        .map(s ->
                                new NodeStatus(
                                        s.member(),
                                        Condition.GONE,
                                        Optional.empty(),
                                        s.report().orElseThrow().nodes()))
                        .toList();
        assertThat(ports(ClusterOverview.of(statuses), "replicas of slot 0"))
                .containsExactly(7002, 7004);
    }

    @Test
    void groups_targets_by_jvm_and_lists_colocated_nodes() {
        // 7000 and 7003 share a JVM, 7001 and 7002 share another, and 7004 has its own.
        Map<Integer, Long> pids = new LinkedHashMap<>();
        List<Long> pidByIndex = List.of(11L, 12L, 12L, 11L, 13L);
        for (int i = 0; i < pidByIndex.size(); i++) pids.put(7000 + i, pidByIndex.get(i));
        ClusterOverview cluster =
                ClusterOverview.of(
                        statusesOf(BEFORE_FAILOVER, 0).stream()
                                .map(s ->
                                        new NodeStatus(
                                                withPid(s.member(), pids),
                                                s.condition(),
                                                s.report(),
                                                s.savedNodes()))
                                .toList());
        assertThat(describeTargets(cluster, "7003"))
                .containsExactly(
                        "7003 (replica of 7001, pid 11), and in the same JVM 7000 (master)");
        assertThat(describeTargets(cluster, "7004"))
                .containsExactly("7004 (replica of 7000, pid 13)");
        assertThat(describeTargets(cluster, "all")).hasSize(3);
        assertThat(LaunchedMember.onePerProcess(cluster.rows().stream().map(Row::member).toList()))
                .extracting(LaunchedMember::port)
                .containsExactly(7000, 7001, 7004);
    }

    private static LaunchedMember withPid(LaunchedMember member, Map<Integer, Long> pids) {
        long pid = pids.getOrDefault(member.port(), 0L);
        return new LaunchedMember(member.host(), member.port(), member.kind(), pid, 0);
    }

    private static List<String> describeTargets(ClusterOverview cluster, String name) {
        return TargetProcess.of(new NodeSelector(cluster).resolve(List.of(name)), cluster).stream()
                .map(TargetProcess::describe)
                .toList();
    }

    private static List<Integer> ports(ClusterOverview cluster, String name) {
        return new NodeSelector(cluster)
                .resolve(List.of(name)).stream().map(row -> row.member().port()).toList();
    }

    private static ClusterOverview overviewOf(String clusterNodes, int deadPort) {
        return ClusterOverview.of(statusesOf(clusterNodes, deadPort));
    }

    /// Returns the status of every node, all reporting the same topology.
    private static List<NodeStatus> statusesOf(String clusterNodes, int deadPort) {
        List<NodeStatus> statuses = new ArrayList<>();
        for (ClusterNodesLine line : ClusterNodesLine.parseAll(clusterNodes)) {
            int port = line.port();
            String ownView = clusterNodes.replace("@1" + port + " ", "@1" + port + " myself,");
            Map<String, String> replication = new LinkedHashMap<>();
            replication.put("role", line.isMaster() ? "master" : "slave");
            replication.put("master_link_status", "up");
            replication.put("master_repl_offset", "107");
            replication.put("slave_repl_offset", "100");
            var member = new LaunchedMember("127.0.0.1", port, NodeKind.HEARSAY, port - 6999, 0);
            statuses.add(
                    port == deadPort
                            ? new NodeStatus(member, Condition.GONE, Optional.empty(), List.of())
                            : new NodeStatus(
                                    member,
                                    Condition.RUNNING,
                                    Optional.of(
                                            new NodeReport(
                                                    ClusterNodesLine.parseAll(ownView),
                                                    "ok",
                                                    replication,
                                                    6)),
                                    List.of()));
        }
        return statuses;
    }
}
