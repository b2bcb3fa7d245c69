package hearsay.simulations.launcher.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.web.FormData;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.process.PartitionManager;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page's preview of an action on a cluster")
class ActionPreviewTest {

    private static final PartitionManager NO_PARTITIONS =
            new PartitionManager(Path.of("none"), new StateFile(true, List.of(), List.of()));

    private static final String CLUSTER =
            """
            a 127.0.0.1:7000@17000 master - 0 0 1 connected 0-5460
            b 127.0.0.1:7001@17001 master - 0 0 2 connected 5461-10922
            c 127.0.0.1:7002@17002 master - 0 0 3 connected 10923-16383
            d 127.0.0.1:7003@17003 slave a 0 0 1 connected
            e 127.0.0.1:7004@17004 slave b 0 0 2 connected
            """;

    @Test
    void killing_master_predicts_failover() {
        assertThat(preview("command=kill&node=7000"))
                .contains("The process is killed")
                .contains("No node serves slots 0-5460 until its replica 7003 takes over")
                .contains("first fail to reach 7000 for 2 s");
    }

    @Test
    void killing_master_without_replica_predicts_cluster_down() {
        assertThat(preview("command=kill&node=7002"))
                .contains("7002 has no running replica")
                .contains("the whole cluster refuses clients");
    }

    @Test
    void killing_replica_predicts_no_client_impact() {
        assertThat(preview("command=kill&node=7003"))
                .contains("Clients notice nothing: its master 7000 keeps serving")
                .contains("no other replica that could replace it");
    }

    @Test
    void isolating_master_predicts_lost_writes() {
        assertThat(preview("command=partition&node=7000"))
                .contains("7000 and the other 4 nodes no longer reach each other")
                .contains("On the side of 7000 there is no majority of the masters")
                .contains("Writes accepted there until then are lost")
                .contains("Its replica 7003 takes over the slots of 7000");
    }

    @Test
    void partition_predicts_outage_on_minority_side() {
        assertThat(preview("command=partition&node=7000&other=7001"))
                .contains("On the side of 7002, 7003 and 7004 there is no majority")
                .doesNotContain("On the side of 7000");
    }

    @Test
    void rejects_partition_of_redis_server() {
        assertThatThrownBy(() ->
                        new ActionPreview(
                                        overviewOf(CLUSTER, NodeKind.REDIS_SERVER),
                                        true,
                                        "2 s",
                                        NO_PARTITIONS)
                                .of(PageAction.of(new FormData("command=partition&node=7000"))))
                .hasMessageContaining("7000 is a redis-server, which does not support partitions");
    }

    @Test
    void removing_master_predicts_slot_and_replica_moves() {
        assertThat(preview("command=remove&node=7000"))
                .contains("Its 5461 slots move to the other masters")
                .contains("7003 gets another master")
                .contains("All other nodes forget it");
    }

    @Test
    void add_previews_empty_master_or_replica() {
        assertThat(preview("command=add")).contains("It becomes a master without slots");
        assertThat(preview("command=add&node=7002")).contains("It becomes a replica of 7002");
        assertThatThrownBy(() -> preview("command=add&node=7003"))
                .hasMessage("7003 is a replica itself: only masters have replicas.");
    }

    @Test
    void reshard_previews_and_validates_slot_count() {
        assertThat(preview("command=reshard&node=7000&other=7001&slots=100"))
                .contains("100 of the 5461 slots of 7000 move to 7001");
        assertThatThrownBy(() -> preview("command=reshard&node=7000&other=7001&slots=9000"))
                .hasMessage("7000 has only 5461 slots.");
        assertThatThrownBy(() -> preview("command=reshard&node=7000&other=7001&slots=many"))
                .hasMessage("The number of slots must be from 1 to 16384, but was 'many'.");
    }

    @Test
    void converts_form_to_command_line() {
        assertThat(commandLine("command=partition&node=7000&other=7003&how=one-way"))
                .isEqualTo("partition 7000 7003 --one-way");
        assertThat(commandLine("command=failover&node=7003&how=")).isEqualTo("failover 7003");
        assertThat(commandLine("command=heal&node=7000")).isEqualTo("heal");
        assertThat(commandLine("command=add")).isEqualTo("cluster add");
        assertThat(commandLine("command=add&node=7000")).isEqualTo("cluster add --replica-of 7000");
        assertThat(commandLine("command=remove&node=7000")).isEqualTo("cluster remove 7000");
        assertThat(commandLine("command=reshard&node=7000&other=7001&slots=5"))
                .isEqualTo("cluster reshard --from 7000 --to 7001 --slots 5");
        assertThatThrownBy(() -> commandLine("command=kill&node=--help"))
                .hasMessageStartingWith("'--help' is not a target");
        assertThatThrownBy(() -> commandLine("command=kill&node=--dir=a:1"))
                .hasMessageContaining("is not a target");
        assertThatThrownBy(() -> commandLine("command=down&node=7000"))
                .hasMessage("no such command: down");
    }

    private static String commandLine(String form) {
        return String.join(" ", PageAction.of(new FormData(form)).args());
    }

    private static String preview(String form) {
        var actionPreview =
                new ActionPreview(
                        overviewOf(CLUSTER, NodeKind.HEARSAY), true, "2 s", NO_PARTITIONS);
        return String.join("\n", actionPreview.of(PageAction.of(new FormData(form))));
    }

    /// Returns an overview in which every node is running and reports this topology.
    private static ClusterOverview overviewOf(String nodes, NodeKind kind) {
        List<NodeStatus> statuses = new ArrayList<>();
        for (ClusterNodesLine node : ClusterNodesLine.parseAll(nodes)) {
            List<ClusterNodesLine> lines =
                    ClusterNodesLine.parseAll(
                            nodes.replaceFirst(
                                    "(?m)^(%s \\S+) ".formatted(node.id()), "$1 myself,"));
            var report =
                    new NodeReport(
                            lines, "ok", Map.of("role", node.isMaster() ? "master" : "slave"), 3);
            var member = new LaunchedMember("127.0.0.1", node.port(), kind, node.port(), 1);
            statuses.add(new NodeStatus(member, Condition.RUNNING, Optional.of(report), List.of()));
        }
        return ClusterOverview.of(statuses);
    }
}
