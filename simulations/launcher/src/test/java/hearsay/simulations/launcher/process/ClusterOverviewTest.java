package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterOverviewTest {

    @Test
    void replica_is_in_sync_when_offsets_match() {
        assertThat(overview(100, 100).isInSync()).isTrue();
        assertThat(overview(100, 86).isInSync()).isFalse();
    }

    @Test
    void replica_ahead_of_master_is_not_in_sync() {
        assertThat(overview(100, 114).isInSync()).isFalse();
    }

    @Test
    void health_names_the_node_that_suspects() {
        String nodes =
                """
                %s 127.0.0.1:7000@17000 master - 0 0 1 connected 0-99
                %s 127.0.0.1:7001@17001 master - 0 0 2 connected 100-16383
                """
                        .formatted(id(7000), id(7001));
        String suspicious = nodes.replace("17000 master", "17000 master,fail?");

        var overview =
                ClusterOverview.of(
                        List.of(
                                status(7000, nodes, "master", 0),
                                status(7001, suspicious, "master", 0)));

        assertThat(overview.rows())
                .map(ClusterOverview.Row::health)
                .containsExactly("up, but others suspect it", "up");
        assertThat(overview.rows())
                .map(ClusterOverview.Row::describeHealth)
                .containsExactly("up, but suspected by 7001", "up");
    }

    @Test
    void dead_standalone_node_has_unknown_role() {
        var dead =
                new NodeStatus(
                        member(7001, NodeKind.HEARSAY),
                        Condition.GONE,
                        Optional.empty(),
                        List.of());

        assertThat(ClusterOverview.of(List.of(standalone(7000), dead)).table().toString())
                .containsPattern("7001 +- +unknown");
    }

    @Test
    void reports_conflicting_masters_only_with_sentinels() {
        NodeKind kind =
                Stream.of(NodeKind.values()).filter(NodeKind::isSentinel).findFirst().orElseThrow();
        var sentinel =
                new NodeStatus(member(26_379, kind), Condition.GONE, Optional.empty(), List.of());

        assertThat(
                        ClusterOverview.of(List.of(standalone(7000), standalone(7001), sentinel))
                                .conflictingMasters())
                .containsExactly(7000, 7001);
        assertThat(
                        ClusterOverview.of(List.of(standalone(7000), standalone(7001)))
                                .conflictingMasters())
                .isEmpty();
    }

    private static NodeStatus standalone(int port) {
        return status(port, "", "master", 0);
    }

    private static LaunchedMember member(int port, NodeKind kind) {
        return new LaunchedMember("127.0.0.1", port, kind, port, 0);
    }

    private static ClusterOverview overview(long masterOffset, long replicaOffset) {
        String nodes =
                """
                %1$s 127.0.0.1:7000@17000 master - 0 0 1 connected 0-16383
                %2$s 127.0.0.1:7001@17001 slave %1$s 0 0 1 connected
                """
                        .formatted(id(7000), id(7001));
        return ClusterOverview.of(
                List.of(
                        status(7000, nodes, "master", masterOffset),
                        status(7001, nodes, "slave", replicaOffset)));
    }

    private static NodeStatus status(int port, String nodes, String role, long offset) {
        Map<String, String> replication =
                Map.of("role", role, role + "_repl_offset", Long.toString(offset));
        String ownView = nodes.replace("@1" + port + " ", "@1" + port + " myself,");
        return new NodeStatus(
                new LaunchedMember("127.0.0.1", port, NodeKind.HEARSAY, port, 0),
                Condition.RUNNING,
                Optional.of(
                        new NodeReport(ClusterNodesLine.parseAll(ownView), "ok", replication, 1)),
                List.of());
    }

    private static NodeId id(int port) {
        return new NodeId(Integer.toString(port).repeat(NodeId.LENGTH / 4));
    }
}
