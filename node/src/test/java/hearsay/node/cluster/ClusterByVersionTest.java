package hearsay.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import hearsay.node.TestNetwork.Host;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests cluster replication behaviour that differs between server versions.
class ClusterByVersionTest {

    /// A key in slot 0.
    private static final String KEY = "{06S}";

    /// Two masters, of which `source` owns only slot 0 and has a replica.
    private static final class Cluster {
        final TestNetwork network;
        final Host source;
        final Host target;
        final Host replica;

        Cluster(String version) {
            network = new TestNetwork(version);
            source = network.member(7000);
            target = network.member(7001);
            replica = network.member(7002);
            source.call("CLUSTER ADDSLOTS 0");
            target.call("CLUSTER ADDSLOTSRANGE 1 16383");
            source.call("CLUSTER MEET 127.0.0.1 7001");
            source.call("CLUSTER MEET 127.0.0.1 7002");
            network.advance(5_000);
            replica.call("CLUSTER REPLICATE " + id(source));
            network.advance(25_000);
            assertThat(replica.info("master_link_status")).isEqualTo("up");
        }

        String setSlot(Host host, String args, long waitMillis) {
            var operator = host.client();
            var reply = operator.call("CLUSTER SETSLOT 0 " + args);
            network.advance(waitMillis);
            return reply.isEmpty() ? operator.take() : reply;
        }
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2, false", "valkey-8.0, true"})
    void setslot_reaches_replicas_only_in_valkey(String version, boolean isReplicated) {
        var cluster = new Cluster(version);
        assertThat(cluster.setSlot(cluster.source, "MIGRATING " + id(cluster.target), 50))
                .isEqualTo("OK");
        assertThat(cluster.replica.call("CLUSTER NODES").contains("[0->-")).isEqualTo(isReplicated);
    }

    @Test
    void real_redis_rejects_the_timeout_option() {
        var cluster = new Cluster("redis-7.2.11");
        assertThat(cluster.setSlot(cluster.source, "STABLE TIMEOUT 100", 50))
                .startsWith("(error) ERR Invalid CLUSTER SETSLOT action");
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2, OK", "valkey-8.0, (error) NOREPLICAS"})
    void only_valkey_fails_setslot_without_replica_ack(String version, String reply) {
        var cluster = new Cluster(version);
        cluster.replica.sleep(true);
        assertThat(cluster.setSlot(cluster.source, "MIGRATING " + id(cluster.target), 2_200))
                .startsWith(reply);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.2", "valkey-9.0"})
    void replica_follows_new_owner_after_master_loses_last_slot(String version) {
        var cluster = new Cluster(version);
        cluster.setSlot(cluster.source, "NODE " + id(cluster.target), 50);
        cluster.setSlot(cluster.target, "NODE " + id(cluster.target), 15_000);
        assertThat(cluster.source.info("master_port")).isEqualTo("7001");
        assertThat(cluster.replica.info("master_port")).isEqualTo("7001");
        assertThat(cluster.replica.info("master_link_status")).isEqualTo("up");
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2, false", "valkey-8.0, true"})
    void only_valkey_resets_offset_when_replica_changes_shard(
            String version, boolean resetsOffset) {
        var cluster = new Cluster(version);
        var newMaster = id(cluster.target);
        cluster.target.sleep(true);
        cluster.replica.call("CLUSTER REPLICATE " + newMaster);
        cluster.network.advance(200);
        assertThat(cluster.replica.info("slave_repl_offset").equals("0")).isEqualTo(resetsOffset);
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2.11, (error) MOVED 0", "valkey-8.0, (nil)"})
    void only_redis_redirects_exec_after_watched_key_changed(String version, String reply) {
        var cluster = new Cluster(version);
        var client = cluster.source.client();
        client.call("WATCH " + KEY);
        client.call("MULTI");
        client.call("SET " + KEY + " 1");
        cluster.source.call("SET " + KEY + " 2");
        cluster.source.call("DEL " + KEY);
        cluster.setSlot(cluster.source, "NODE " + id(cluster.target), 50);
        assertThat(client.call("EXEC")).startsWith(reply);
    }

    @ParameterizedTest
    @CsvSource({"valkey-8.1, (error) UNBLOCKED", "valkey-9.0, (error) MOVED 0 127.0.0.1:7002"})
    void valkey_9_redirects_blocked_clients_of_demoted_master(String version, String reply) {
        var cluster = new Cluster(version);
        var client = cluster.source.client();
        client.call("BLPOP " + KEY + " 0");
        cluster.replica.call("CLUSTER FAILOVER");
        cluster.network.advance(2_000);
        assertThat(client.take()).startsWith(reply);
    }

    @ParameterizedTest
    @CsvSource({"valkey-8.1, (error) UNBLOCKED", "valkey-9.0, ''"})
    void valkey_9_lets_wait_continue_on_demoted_master(String version, String reply) {
        var cluster = new Cluster(version);
        var client = cluster.source.client();
        client.call("WAIT 2 0");
        cluster.replica.call("CLUSTER FAILOVER");
        cluster.network.advance(2_000);
        assertThat(client.take().replaceAll(" force.*", "")).isEqualTo(reply);
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2.11, false", "valkey-8.0, true"})
    void meet_introduces_the_senders_peers_only_in_valkey(String version, boolean isIntroduced) {
        var cluster = new Cluster(version);
        var newcomer = cluster.network.member(7003);
        cluster.source.call("CLUSTER MEET 127.0.0.1 7003");
        for (int millis = 0; millis < 1_000 && knownNodes(newcomer) == 1; millis++)
            cluster.network.advance(1);
        assertThat(knownNodes(newcomer) > 2).isEqualTo(isIntroduced);
    }

    @ParameterizedTest
    @CsvSource({"valkey-9.0, down", "valkey-9.1, up"})
    void redis_replica_can_sync_from_valkey_since_9_1(String version, String linkStatus) {
        var network = new TestNetwork(version);
        network.host(7000).call("SET a 1");
        var replica = network.host(7001, "redis-7.2.11");
        replica.call("REPLICAOF 127.0.0.1 7000");
        network.advance(10_000);
        assertThat(replica.info("master_link_status")).isEqualTo(linkStatus);
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2, false", "valkey-9.0, true"})
    void new_replica_gets_open_slots_only_from_valkey(String version, boolean isSent) {
        var cluster = new Cluster(version);
        cluster.setSlot(cluster.target, "IMPORTING " + id(cluster.source), 50);
        cluster.replica.call("CLUSTER REPLICATE " + id(cluster.target));
        cluster.network.advance(15_000);
        assertThat(cluster.replica.call("CLUSTER NODES").contains("[0-<-")).isEqualTo(isSent);
    }

    private static long knownNodes(Host host) {
        return host.call("CLUSTER NODES").chars().filter(c -> c == '@').count();
    }

    @Test
    void blocked_client_sleeps_through_outage_between_two_ticks() {
        var cluster = new Cluster("redis-7.2.11");
        var client = cluster.source.client();
        client.call("BLPOP " + KEY + " 0");
        cluster.source.call("CLUSTER DELSLOTS 0");
        cluster.source.call("CLUSTER ADDSLOTS 0");
        cluster.network.advance(1_000);
        assertThat(client.take()).isEmpty();
    }

    private static String id(Host host) {
        return host.call("CLUSTER MYID").replace("\"", "");
    }
}
