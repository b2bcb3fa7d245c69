package hearsay.node.slotmigration;

import static hearsay.node.slotmigration.MigrationCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.TestNetwork.Host;
import hearsay.node.TestNode;
import hearsay.node.config.ConfigException;
import java.nio.charset.StandardCharsets;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The cluster commands that Valkey 9 added")
class ValkeyOperatorCommandsTest {

    private final MigrationCluster cluster = new MigrationCluster("valkey-9.1");
    private final Host master = cluster.source;
    private final Host replica = cluster.sourceReplica;

    @Test
    void flushslot_deletes_one_slot_on_master_and_replica() {
        master.call("MSET {b}1 v {b}2 v");
        master.call("SET f v");

        assertThat(master.call("CLUSTER FLUSHSLOT 3300 ASYNC")).isEqualTo("OK");
        cluster.network.advance(10);

        assertThat(master.call("KEYS *")).isEqualTo("1) \"f\"");
        assertThat(replica.call("KEYS *")).isEqualTo("1) \"f\"");
    }

    @Test
    void replicate_no_one_makes_an_empty_master_of_a_new_shard() {
        master.call("SET b v");
        cluster.network.advance(10);

        assertThat(replica.call("CLUSTER REPLICATE NO ONE")).isEqualTo("OK");
        cluster.network.advance(200);

        assertThat(replica.call("DBSIZE")).isEqualTo("(integer) 0");
        assertThat(replica.call("CLUSTER MYSHARDID"))
                .isNotEqualTo(master.call("CLUSTER MYSHARDID"));
        assertThat(master.call("CLUSTER REPLICAS " + id(master))).isEqualTo("(empty array)");
    }

    @Test
    void shutdown_failover_promotes_the_replica_without_waiting_for_the_node_timeout() {
        // With two masters, the election needs the vote of the one that exits.
        var third = cluster.network.member(7004);
        master.call("CLUSTER MEET 127.0.0.1 7004");
        cluster.network.advance(2_500);
        master.call("CLUSTER MIGRATESLOTS SLOTSRANGE 0 0 NODE " + id(third));
        cluster.network.advance(2_500);
        master.components().shutdown().onReadyToExit(() -> master.sleep(true));

        master.client().send("SHUTDOWN FAILOVER");
        cluster.network.advance(1_000);

        assertThat(replica.call("SET b v")).isEqualTo("OK");
    }

    @Test
    void shutdown_safe_is_refused_by_a_master_with_slots() {
        assertThat(master.call("SHUTDOWN SAFE NOW"))
                .isEqualTo("(error) ERR Errors trying to SHUTDOWN. Check logs.");
    }

    @Test
    void shards_and_slots_report_the_zones_of_other_nodes() {
        master.set("availability-zone", "eu-1a");
        cluster.network.advance(8_000);

        assertThat(cluster.target.call("CLUSTER SHARDS"))
                .containsSubsequence("availability-zone", "eu-1a");
        assertThat(cluster.target.call("CLUSTER SLOTS"))
                .containsSubsequence("availability-zone", "eu-1a");
    }

    @Test
    void clusterscan_visits_every_key_of_every_master() {
        master.call("DEBUG POPULATE 1500 {b}");
        master.call("SET f v");
        cluster.target.call("SET a v");
        var keys = new TreeSet<String>();
        var node = master;
        var cursor = "0";
        do {
            var reply = node.call("CLUSTERSCAN " + cursor + " COUNT 200");
            if (reply.startsWith("(error) MOVED")) {
                node = cluster.target;
                continue;
            }
            var words =
                    Pattern.compile("\"([^\"]*)\"")
                            .matcher(reply)
                            .results()
                            .map(word -> word.group(1))
                            .toList();
            cursor = words.getFirst();
            keys.addAll(words.subList(1, words.size()));
        } while (!cursor.equals("0"));

        assertThat(keys).hasSize(1502).contains("a", "f");
    }

    @Test
    void cluster_databases_allows_select_and_move() {
        var client =
                new TestNode(
                                "--hearsay-version",
                                "valkey-9.0",
                                "--cluster-enabled",
                                "yes",
                                "--cluster-databases",
                                "2")
                        .connect();
        client.request("SET", "k", "v");
        client.request("MOVE", "k", "1");
        client.request("SELECT", "1");
        client.request("DBSIZE");
        client.request("SELECT", "2");

        assertThat(new String(client.take(), StandardCharsets.UTF_8))
                .isEqualTo("+OK\r\n:1\r\n+OK\r\n:1\r\n-ERR DB index is out of range\r\n");
    }

    @Test
    void the_configuration_file_accepts_failover_on_sigterm_only_since_valkey_9() {
        var settings =
                new TestNode("--shutdown-on-sigterm", "failover", "--hearsay-version", "valkey-9.0")
                        .server()
                        .settings();
        assertThat(settings.server().shutdownOnSigterm()).containsExactly("failover");
        assertThatThrownBy(() -> new TestNode("--shutdown-on-sigterm", "failover"))
                .isInstanceOf(ConfigException.class);
    }
}
