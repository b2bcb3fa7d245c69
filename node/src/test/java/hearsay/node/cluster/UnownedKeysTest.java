package hearsay.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Two masters with half of the slots each, and a replica of the first that has the key `a`, whose
/// slot 15495 belongs to the second.
@DisplayName("Keys in another node's slots")
class UnownedKeysTest {

    @ParameterizedTest
    @CsvSource({"redis-7.2, 1", "valkey-8.1, 1", "valkey-9.0, 0", "valkey-9.1, 0"})
    void promotion_deletes_them_since_valkey_9(String version, int remaining) {
        var network = new TestNetwork(version);
        var master = network.member(7000);
        var other = network.member(7001);
        var replica = network.member(7002);
        master.call("CLUSTER ADDSLOTSRANGE 0 8191");
        other.call("CLUSTER ADDSLOTSRANGE 8192 16383");
        master.call("CLUSTER MEET 127.0.0.1 7001");
        master.call("CLUSTER MEET 127.0.0.1 7002");
        network.advance(3_000);
        replica.call("CLUSTER REPLICATE " + master.call("CLUSTER MYID"));
        network.advance(8_000);
        master.call("SET b owned");
        master.call("DEBUG REPLICATE SET a stray");
        network.advance(100);
        assertThat(replica.call("DBSIZE")).isEqualTo("(integer) 2");

        replica.call("CLUSTER FAILOVER");
        network.advance(3_000);

        assertThat(replica.call("GET b")).isEqualTo("\"owned\"");
        // DEBUG REPLICATE did not execute the command, so the old master never had the key.
        assertThat(replica.call("CLUSTER COUNTKEYSINSLOT 15495"))
                .isEqualTo("(integer) " + remaining);
    }
}
