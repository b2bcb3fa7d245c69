package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.Reply;
import hearsay.node.host.FreePorts;
import hearsay.tiers.Eventually;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node that restarts in its directory keeps its identity.
final class RestartIT {

    private final List<RealNode> nodes = new ArrayList<>();

    /// Forms a cluster of one master with all slots and one replica, each in its own actor system.
    @BeforeEach
    void startCluster() throws Exception {
        for (int i = 0; i < 2; i++) {
            nodes.add(RealNode.startClustered());
        }
        var master = nodes.get(0);
        var replica = nodes.get(1);
        assertThat(master.call("CLUSTER ADDSLOTSRANGE 0 16383")).isEqualTo("OK");
        assertThat(master.call("CLUSTER SET-CONFIG-EPOCH 7")).isEqualTo("OK");
        assertThat(replica.call("CLUSTER MEET 127.0.0.1 " + master.port())).isEqualTo("OK");
        var id = master.call("CLUSTER MYID");
        Eventually.holds(() -> assertThat(replica.call("CLUSTER REPLICATE " + id)).isEqualTo("OK"));
        awaitHealth();
    }

    @AfterEach
    void stopCluster() {
        for (var node : nodes) node.close();
    }

    @Test
    void restarted_master_keeps_id_slots_and_epoch() throws Exception {
        var master = nodes.get(0);
        var id = master.call("CLUSTER MYID");
        var lineBeforeRestart = self(master);
        master.stop();
        assertThat(FreePorts.isFree(master.port())).isTrue();
        master.restart();
        assertThat(master.call("CLUSTER MYID")).isEqualTo(id);
        assertThat(lineBeforeRestart).endsWith(" 7 connected 0-16383");
        assertThat(self(master)).endsWith(" 7 connected 0-16383");
        awaitHealth();
    }

    @Test
    void restarted_replica_catches_up() throws Exception {
        var master = nodes.get(0);
        var replica = nodes.get(1);
        var id = replica.call("CLUSTER MYID");
        replica.stop();
        assertThat(FreePorts.isFree(replica.port())).isTrue();
        try (var client = master.connect()) {
            for (int i = 0; i < 1000; i++) client.call("SET", "missed:" + i, "x");
        }
        replica.restart();
        assertThat(replica.call("CLUSTER MYID")).isEqualTo(id);
        awaitHealth();
        try (var client = replica.connect()) {
            assertThat(client.callForText("READONLY")).isEqualTo("OK");
            assertThat(client.callForText("GET missed:999")).isEqualTo("x");
            assertThat(((Reply.Int) client.call("DBSIZE")).value()).isEqualTo(1000);
        }
        assertThat(replica.call("DEBUG DIGEST")).isEqualTo(master.call("DEBUG DIGEST"));
    }

    private void awaitHealth() {
        Eventually.holds(() -> {
            for (var node : nodes) {
                assertThat(node.field("CLUSTER INFO", "cluster_state")).isEqualTo("ok");
            }
            assertThat(nodes.get(1).field("INFO replication", "role")).isEqualTo("slave");
            assertThat(nodes.get(1).field("INFO replication", "master_link_status"))
                    .isEqualTo("up");
        });
    }

    private static String self(RealNode node) throws Exception {
        return node.call("CLUSTER NODES")
                .lines()
                .filter(line -> line.contains("myself"))
                .findFirst()
                .orElseThrow();
    }
}
