package hearsay.node.replication;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import hearsay.node.TestNetwork.Host;
import hearsay.node.server.Pause;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests FAILOVER: the master pauses writes, waits until the replica has caught up, and promotes it
/// with `PSYNC id offset FAILOVER`.
class CoordinatedFailoverTest {

    private final TestNetwork network = new TestNetwork();
    private final Host master = network.host(7000);
    private final Host replica = network.host(7001);

    @BeforeEach
    void attachReplica() {
        replica.call("REPLICAOF 127.0.0.1 7000");
        network.advance(7_000);
        master.call("SET color red");
        network.advance(1_000);
    }

    @Test
    void psync_failover_promotes_replica() {
        var id = master.info("master_replid");
        long nextOffset = Long.parseLong(master.info("master_repl_offset")) + 1;
        assertThat(replica.client().call("PSYNC " + id + " " + nextOffset + " FAILOVER"))
                .startsWith("CONTINUE");
        assertThat(replica.info("role")).isEqualTo("master");
        assertThat(replica.info("master_replid2")).isEqualTo(id);
        assertThat(replica.call("SET color blue")).isEqualTo("OK");
    }

    @Test
    void psync_failover_is_rejected_on_master_or_replid_mismatch() {
        assertThat(master.call("PSYNC " + master.info("master_replid") + " 1 FAILOVER"))
                .isEqualTo("(error) ERR PSYNC FAILOVER can't be sent to a master.");
        assertThat(replica.call("PSYNC " + "a".repeat(40) + " 1 FAILOVER"))
                .isEqualTo("(error) ERR PSYNC FAILOVER replid must match my replid.");
        assertThat(replica.info("role")).isEqualTo("slave");
    }

    /// The replica has been given the final offset and waits to reach it.
    @Test
    void wait_does_not_advance_offset_during_write_pause() {
        master.server()
                .pause(Pause.Purpose.FAILOVER, Pause.Scope.WRITES, network.nowMillis() + 5_000);
        var pausedOffset = master.info("master_repl_offset");
        master.client().send("WAIT 2 0");
        network.advance(4_000);
        assertThat(master.info("master_repl_offset")).isEqualTo(pausedOffset);
        network.advance(2_000);
        assertThat(master.info("master_repl_offset")).isNotEqualTo(pausedOffset);
    }

    @Test
    void failover_to_swaps_roles_after_replica_catches_up() {
        var writer = master.client();
        assertThat(master.call("FAILOVER TO 127.0.0.1 7001")).isEqualTo("OK");
        assertThat(master.info("master_failover_state")).isEqualTo("waiting-for-sync");
        assertThat(writer.call("SET color blue")).isEmpty();
        assertThat(master.client().call("GET color")).isEqualTo("\"red\"");

        network.advance(500);
        assertThat(master.info("master_failover_state")).isEqualTo("no-failover");
        assertThat(master.info("role")).isEqualTo("slave");
        assertThat(master.info("master_link_status")).isEqualTo("up");
        assertThat(master.call("CONFIG GET replicaof")).contains("127.0.0.1 7001");
        assertThat(writer.take()).startsWith("(error) READONLY");
        assertThat(replica.info("role")).isEqualTo("master");
        assertThat(replica.call("SET color green")).isEqualTo("OK");
        network.advance(100);
        assertThat(master.call("GET color")).isEqualTo("\"green\"");
        assertThat(replica.server().statistics().fullSyncs).isZero();
    }

    @Test
    void failover_without_target_picks_caught_up_replica() {
        var secondReplica = network.host(7002);
        secondReplica.call("REPLICAOF 127.0.0.1 7000");
        network.advance(7_000);
        replica.sleep(true);
        master.call("SET color blue");
        assertThat(master.call("FAILOVER")).isEqualTo("OK");
        network.advance(500);
        assertThat(secondReplica.info("role")).isEqualTo("master");
        assertThat(secondReplica.call("GET color")).isEqualTo("\"blue\"");
        assertThat(master.info("master_port")).isEqualTo("7002");
    }

    @Test
    void aborts_if_replica_does_not_catch_up_in_time() {
        var writer = master.client();
        replica.sleep(true);
        assertThat(master.call("FAILOVER TIMEOUT 500")).isEqualTo("OK");
        assertThat(writer.call("SET color blue")).isEmpty();
        network.advance(400);
        assertThat(master.info("master_failover_state")).isEqualTo("waiting-for-sync");
        network.advance(200);
        assertThat(master.info("master_failover_state")).isEqualTo("no-failover");
        assertThat(master.info("role")).isEqualTo("master");
        assertThat(writer.take()).isEqualTo("OK");
        assertThat(master.countLogLines("aborted: Replica never caught up before timeout"))
                .isEqualTo(1);
    }

    @Test
    void force_proceeds_after_timeout() {
        replica.sleep(true);
        assertThat(master.call("FAILOVER TO 127.0.0.1 7001 FORCE TIMEOUT 100")).isEqualTo("OK");
        network.advance(300);
        assertThat(master.info("master_failover_state")).isEqualTo("failover-in-progress");
        assertThat(master.info("role")).isEqualTo("slave");
        replica.sleep(false);
        network.advance(500);
        assertThat(master.info("master_failover_state")).isEqualTo("no-failover");
        assertThat(replica.info("role")).isEqualTo("master");
    }

    @Test
    void abort_restores_master_role() {
        replica.sleep(true);
        master.call("FAILOVER TO 127.0.0.1 7001 FORCE TIMEOUT 100");
        network.advance(300);
        assertThat(master.info("role")).isEqualTo("slave");
        assertThat(master.call("FAILOVER ABORT")).isEqualTo("OK");
        assertThat(master.info("role")).isEqualTo("master");
        assertThat(master.call("SET color blue")).isEqualTo("OK");
        replica.sleep(false);
        network.advance(5_000);
        assertThat(replica.info("role")).isEqualTo("slave");
        assertThat(replica.call("GET color")).isEqualTo("\"blue\"");
    }

    @Test
    void aborts_if_target_rejects_psync() {
        var writer = master.client();
        replica.sleep(true);
        master.call("FAILOVER TO 127.0.0.1 7001 FORCE TIMEOUT 100");
        writer.send("SET color blue");
        network.advance(300);
        replica.call("REPLICAOF NO ONE");
        replica.sleep(false);
        network.advance(500);
        assertThat(master.info("role")).isEqualTo("master");
        assertThat(master.info("master_failover_state")).isEqualTo("no-failover");
        assertThat(writer.take()).isEqualTo("OK");
        assertThat(master.countLogLines("aborted: Failover target rejected psync request"))
                .isEqualTo(1);
    }

    @Test
    void waits_for_in_flight_migration() {
        var target = network.host(7002);
        master.client().send("MIGRATE 127.0.0.1 7002 color 0 4000");
        network.advance(2);
        network.partition(master, target);
        assertThat(master.call("FAILOVER")).isEqualTo("OK");
        network.advance(2_000);
        assertThat(master.info("master_failover_state")).isEqualTo("waiting-for-sync");
        network.heal(master, target);
        network.advance(2_000);
        assertThat(replica.info("role")).isEqualTo("master");
        assertThat(replica.call("EXISTS color")).isEqualTo("(integer) 0");
        assertThat(target.call("GET color")).isEqualTo("\"red\"");
    }

    @Test
    void rejects_failover_replicaof_and_psync_while_in_progress() {
        replica.sleep(true);
        master.call("FAILOVER");
        assertThat(master.call("FAILOVER")).isEqualTo("(error) ERR FAILOVER already in progress.");
        assertThat(master.call("REPLICAOF NO ONE"))
                .isEqualTo("(error) ERR REPLICAOF not allowed while failing over.");
        assertThat(master.call("PSYNC ? -1"))
                .isEqualTo("(error) NOMASTERLINK Can't SYNC while failing over");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    FAILOVER ABORT                            | No failover in progress.
                    FAILOVER ABORT TIMEOUT 5                  | syntax error
                    FAILOVER TO 127.0.0.1                     | syntax error
                    FAILOVER FORCE FORCE                      | syntax error
                    FAILOVER TIMEOUT 5 TIMEOUT 5              | syntax error
                    FAILOVER TIMEOUT 0                        | FAILOVER timeout must be greater than 0
                    FAILOVER TIMEOUT soon                     | value is not an integer or out of range
                    FAILOVER TO 127.0.0.1 here                | value is not an integer or out of range
                    FAILOVER TO 127.0.0.1 7009                | FAILOVER target HOST and PORT is not a replica.
                    FAILOVER TO 127.0.0.2 7001                | FAILOVER target HOST and PORT is not a replica.
                    FAILOVER FORCE TIMEOUT 5                  | FAILOVER with force option requires both a timeout and target HOST and IP.
                    FAILOVER TO 127.0.0.1 7001 FORCE          | FAILOVER with force option requires both a timeout and target HOST and IP.
                    """)
    void error_messages_match_redis(String command, String error) {
        assertThat(master.call(command)).isEqualTo("(error) ERR " + error);
        assertThat(master.info("master_failover_state")).isEqualTo("no-failover");
    }

    @Test
    void requires_standalone_master_with_replicas() {
        assertThat(replica.call("FAILOVER"))
                .isEqualTo("(error) ERR FAILOVER is not valid when server is a replica.");
        assertThat(network.host(7002).call("FAILOVER"))
                .isEqualTo("(error) ERR FAILOVER requires connected replicas.");
        assertThat(network.member(7003).call("FAILOVER ABORT"))
                .isEqualTo(
                        "(error) ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.");
    }
}
