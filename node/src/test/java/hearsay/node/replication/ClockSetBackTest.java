package hearsay.node.replication;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import hearsay.node.TestNetwork.Host;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Redis counts ticks for its periodic replication work, so a step of the clock does not stop it.
class ClockSetBackTest {

    private static final long HOUR_MILLIS = 3_600_000;

    private final TestNetwork network = new TestNetwork();
    private final Host master = network.host(7000);
    private final Host replica = network.host(7001);

    @Test
    void a_replica_still_reconnects() {
        replicate();
        replica.stepClock(-HOUR_MILLIS);
        master.set("requirepass", "secret");
        network.closeStreams(master, replica);
        network.advance(2_000);
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        master.set("requirepass", "");
        network.advance(2_000);
        assertThat(replica.info("master_link_status")).isEqualTo("up");
    }

    @ParameterizedTest
    @ValueSource(ints = {7000, 7001})
    void pings_and_acknowledgements_go_on(int port) {
        replicate();
        network.host(port).stepClock(-HOUR_MILLIS);
        network.advance(70_000);
        assertThat(master.countLogLines("timedout")).isZero();
        assertThat(replica.countLogLines("MASTER timeout")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rdb-key-save-delay", "key-load-delay"})
    void a_throttled_sync_finishes(String directive) {
        master.call("DEBUG POPULATE 30");
        master.set(directive, "100000");
        replica.set(directive, "100000");
        replicate();
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        master.stepClock(-HOUR_MILLIS);
        replica.stepClock(-HOUR_MILLIS);
        network.advance(3_000);
        assertThat(replica.call("DBSIZE")).isEqualTo("(integer) 30");
    }

    private void replicate() {
        master.set("repl-diskless-sync-delay", "0");
        replica.call("REPLICAOF 127.0.0.1 7000");
        network.advance(2_000);
    }
}
