package hearsay.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import hearsay.node.TestNetwork.Client;
import hearsay.node.TestNetwork.Host;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Three masters of Valkey with a third of the slots each. The first migrates slot 3300, that of
/// `{b}`, to the second. Each of these two has a replica.
@DisplayName("Failover during a slot migration")
class SlotMigrationFailoverTest {

    private static final String SETSLOT = "CLUSTER SETSLOT 3300 ";
    private static final String NO_REPLICAS =
            "(error) NOREPLICAS Not enough good replicas to write.";

    private final TestNetwork network = new TestNetwork("valkey-8.0");
    private final Host source = network.member(7000);
    private final Host target = network.member(7001);
    private final Host thirdMaster = network.member(7002);
    private final Host sourceReplica = network.member(7003);
    private final Host targetReplica = network.member(7004);

    @BeforeEach
    void formCluster() {
        source.call("CLUSTER ADDSLOTSRANGE 0 5460");
        target.call("CLUSTER ADDSLOTSRANGE 5461 10922");
        thirdMaster.call("CLUSTER ADDSLOTSRANGE 10923 16383");
        source.call("CLUSTER SET-CONFIG-EPOCH 3");
        target.call("CLUSTER SET-CONFIG-EPOCH 1");
        thirdMaster.call("CLUSTER SET-CONFIG-EPOCH 2");
        for (int port = 7001; port <= 7004; port++) source.call("CLUSTER MEET 127.0.0.1 " + port);
        network.advance(5_000);
        sourceReplica.call("CLUSTER REPLICATE " + id(source));
        targetReplica.call("CLUSTER REPLICATE " + id(target));
        network.advance(15_000);
        for (var host : List.of(source, target, thirdMaster, sourceReplica, targetReplica)) {
            assertThat(host.call("CLUSTER INFO")).contains("cluster_state:ok");
        }
        assertThat(sourceReplica.info("master_link_status")).isEqualTo("up");
        assertThat(targetReplica.info("master_link_status")).isEqualTo("up");
    }

    @Test
    void replicas_learn_migrating_and_importing_state() {
        assertThat(setSlot(target, "IMPORTING " + id(source))).isEqualTo("OK");
        assertThat(setSlot(source, "MIGRATING " + id(target))).isEqualTo("OK");
        network.advance(50);
        assertThat(sourceReplica.call("CLUSTER NODES")).contains("[3300->-" + id(target) + "]");
        assertThat(targetReplica.call("CLUSTER NODES")).contains("[3300-<-" + id(source) + "]");
        assertThat(setSlot(source, "STABLE")).isEqualTo("OK");
        network.advance(50);
        assertThat(sourceReplica.call("CLUSTER NODES")).doesNotContain("[");
    }

    @Test
    void setslot_node_fails_if_replica_does_not_acknowledge() {
        startMigration();
        targetReplica.sleep(true);
        var admin = target.client();
        assertThat(admin.call(SETSLOT + "NODE " + id(target))).isEmpty();
        network.advance(2_100);
        assertThat(admin.take()).isEqualTo(NO_REPLICAS);
        assertThat(target.call("CLUSTER NODES")).contains("[3300-<-" + id(source) + "]");
    }

    @Test
    void setslot_with_timeout_fails_if_replica_does_not_acknowledge() {
        sourceReplica.sleep(true);
        var admin = source.client();
        assertThat(admin.call(SETSLOT + "MIGRATING " + id(target) + " TIMEOUT 300")).isEmpty();
        network.advance(400);
        assertThat(admin.take()).isEqualTo(NO_REPLICAS);
        assertThat(source.call("CLUSTER NODES")).doesNotContain("[");
    }

    @Test
    void invalid_setslot_is_not_propagated() {
        var offset = source.info("master_repl_offset");
        assertThat(source.call(SETSLOT + "IMPORTING " + id(target)))
                .isEqualTo("(error) ERR I'm already the owner of hash slot 3300");
        assertThat(sourceReplica.call(SETSLOT + "STABLE"))
                .isEqualTo("(error) ERR Please use SETSLOT only with masters.");
        assertThat(source.info("master_repl_offset")).isEqualTo(offset);
    }

    @Test
    void setslot_in_transaction_does_not_wait_for_replicas() {
        var admin = source.client();
        admin.call("MULTI");
        admin.call(SETSLOT + "MIGRATING " + id(target));
        assertThat(admin.call("EXEC")).isEqualTo("1) OK");
        network.advance(50);
        assertThat(sourceReplica.call("CLUSTER NODES")).contains("[3300->-");
    }

    @Test
    @DisplayName("41: SETSLOT waits during a manual failover, and is refused afterwards")
    void setslot_blocks_until_manual_failover_completes() {
        assertThat(sourceReplica.call("CLUSTER FAILOVER")).isEqualTo("OK");
        network.advance(3);
        var admin = source.client();
        assertThat(admin.call(SETSLOT + "MIGRATING " + id(target))).isEmpty();
        network.advance(5_000);
        assertThat(sourceReplica.info("role")).isEqualTo("master");
        assertThat(admin.take()).isEqualTo("(error) ERR Please use SETSLOT only with masters.");
    }

    @Test
    @DisplayName(
            "If the source fails, its replica continues the migration and still redirects clients")
    void migration_continues_after_source_failover() {
        source.call("SET {b}1 one");
        startMigration();
        writeToTarget("{b}2", "two");
        network.advance(1_000);
        source.sleep(true);
        network.advance(40_000);
        assertThat(sourceReplica.call("ROLE")).contains("master");
        assertThat(sourceReplica.call("GET {b}1")).isEqualTo("\"one\"");
        assertThat(sourceReplica.call("GET {b}2")).isEqualTo("(error) ASK 3300 127.0.0.1:7001");
        assertThat(target.call("CLUSTER INFO")).contains("cluster_state:ok");
        assertThat(target.call("CLUSTER NODES")).contains("[3300-<-" + id(sourceReplica) + "]");
        assertThat(target.call("GET {b}1")).isEqualTo("(error) MOVED 3300 127.0.0.1:7003");
        sourceReplica.call("DEL {b}1");
        assertThat(setSlot(target, "NODE " + id(target))).isEqualTo("OK");
        network.advance(1_000);
        assertThat(sourceReplica.call("GET {b}2")).isEqualTo("(error) MOVED 3300 127.0.0.1:7001");
        assertThat(target.call("GET {b}2")).isEqualTo("\"two\"");
    }

    @Test
    @DisplayName(
            "If the target fails, its replica continues the import and clients are redirected to it")
    void migration_continues_after_target_failover() {
        source.call("SET {b}1 one");
        startMigration();
        writeToTarget("{b}2", "two");
        network.advance(1_000);
        target.sleep(true);
        network.advance(40_000);
        assertThat(targetReplica.call("ROLE")).contains("master");
        assertThat(source.call("CLUSTER NODES")).contains("[3300->-" + id(targetReplica) + "]");
        assertThat(source.call("GET {b}2")).isEqualTo("(error) ASK 3300 127.0.0.1:7004");
        targetReplica.call("ASKING");
        assertThat(targetReplica.call("GET {b}2")).isEqualTo("\"two\"");
        source.call("DEL {b}1");
        assertThat(targetReplica.call(SETSLOT + "NODE " + id(targetReplica))).isEqualTo("OK");
        network.advance(1_000);
        assertThat(source.call("GET {b}2")).isEqualTo("(error) MOVED 3300 127.0.0.1:7004");
    }

    @Test
    @DisplayName("A replica that joins during a migration learns of the open slots")
    void new_replica_learns_open_slots() {
        startMigration();
        var newReplica = network.member(7005);
        newReplica.set("cluster-allow-replica-migration", "no");
        sourceReplica.set("cluster-allow-replica-migration", "no");
        source.call("CLUSTER MEET 127.0.0.1 7005");
        network.advance(3_000);
        newReplica.call("CLUSTER REPLICATE " + id(source));
        network.advance(15_000);
        assertThat(newReplica.call("CLUSTER NODES")).contains("[3300->-" + id(target) + "]");
        assertThat(setSlot(source, "STABLE")).isEqualTo("OK");
        assertThat(newReplica.call("CLUSTER NODES")).doesNotContain("[");
    }

    @Test
    @DisplayName("9: a replica that serves reads answers ASK for a key that has been migrated")
    void replica_replies_ask_for_migrated_key() {
        source.call("SET {b}1 one");
        startMigration();
        network.advance(100);
        var reader = sourceReplica.client();
        reader.call("READONLY");
        assertThat(reader.call("GET {b}1")).isEqualTo("\"one\"");
        assertThat(reader.call("GET {b}2")).isEqualTo("(error) ASK 3300 127.0.0.1:7001");
        assertThat(targetReplica.call("GET {b}2")).isEqualTo("(error) MOVED 3300 127.0.0.1:7000");
        targetReplica.call("ASKING");
        assertThat(targetReplica.call("GET {b}2")).isEqualTo("(error) MOVED 3300 127.0.0.1:7000");
    }

    @Test
    @DisplayName(
            "48: a master that migrates its last slot follows the target, and so do its replicas")
    void source_and_its_replicas_follow_target_after_last_slot_moves() {
        source.call("CLUSTER DELSLOTSRANGE 0 3299 3301 5460");
        thirdMaster.call("CLUSTER DELSLOTSRANGE 0 3299 3301 5460");
        thirdMaster.call("CLUSTER ADDSLOTSRANGE 0 3299 3301 5460");
        network.advance(20_000);
        startMigration();
        assertThat(setSlot(target, "NODE " + id(target))).isEqualTo("OK");
        setSlot(source, "NODE " + id(target));
        network.advance(10_000);
        assertThat(source.info("role")).isEqualTo("slave");
        assertThat(source.info("master_port")).isEqualTo("7001");
        assertThat(sourceReplica.info("master_port")).isEqualTo("7001");
        assertThat(source.call("CLUSTER NODES")).doesNotContain("[");
        assertThat(sourceReplica.call("CLUSTER NODES")).doesNotContain("[");
    }

    private void startMigration() {
        assertThat(setSlot(target, "IMPORTING " + id(source))).isEqualTo("OK");
        assertThat(setSlot(source, "MIGRATING " + id(target))).isEqualTo("OK");
    }

    private void writeToTarget(String key, String value) {
        target.call("ASKING");
        assertThat(target.call("SET " + key + " " + value)).isEqualTo("OK");
    }

    /// Sends CLUSTER SETSLOT and waits for the reply, which may be held until the replicas
    /// acknowledge.
    private String setSlot(Host host, String args) {
        Client admin = host.client();
        var reply = admin.call(SETSLOT + args);
        if (!reply.isEmpty()) return reply;
        network.advance(50);
        return admin.take();
    }

    private static String takeRaw(Client client) {
        return new String(client.takeBytes(), StandardCharsets.ISO_8859_1);
    }

    private static String id(Host host) {
        return host.call("CLUSTER MYID").replace("\"", "");
    }
}
