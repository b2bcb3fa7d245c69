package hearsay.node.migration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// A master fails over to its replica while one of its keys is being migrated.
class FailoverWithKeysInFlightTest {

    private final TestNetwork network = new TestNetwork();
    private final TestNetwork.Host source = network.member(7001);
    private final TestNetwork.Host replica = network.member(7002);
    private final TestNetwork.Host target = network.host(7003);

    @Test
    @DisplayName(
            "41: a failover waits for the key in flight, and the new master keeps no copy of it")
    void failover_waits_until_migrated_key_deletion_is_replicated() {
        source.set("repl-diskless-sync-delay", "0");
        source.call("CLUSTER ADDSLOTSRANGE 0 16383");
        source.call("CLUSTER MEET 127.0.0.1 7002");
        network.advance(3000);
        replica.call("CLUSTER REPLICATE " + source.call("CLUSTER MYID").replace("\"", ""));
        network.advance(5000);
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        source.call("MSET {a}color red {a}shape round");

        var migrateClient = source.client();
        migrateClient.send("MIGRATE 127.0.0.1 7003 {a}color 0 4000");
        network.advance(2);
        network.partition(source, target);
        assertThat(replica.call("CLUSTER FAILOVER")).isEqualTo("OK");
        network.advance(2000);
        assertThat(replica.info("role")).isEqualTo("slave");

        network.heal(source, target);
        network.advance(2000);
        assertThat(migrateClient.take()).isEqualTo("OK");
        assertThat(replica.info("role")).isEqualTo("master");
        assertThat(replica.call("EXISTS {a}color")).isEqualTo("(integer) 0");
        assertThat(replica.call("EXISTS {a}shape")).isEqualTo("(integer) 1");
        assertThat(target.call("GET {a}color")).isEqualTo("\"red\"");
    }
}
