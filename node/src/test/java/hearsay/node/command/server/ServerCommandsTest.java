package hearsay.node.command.server;

import static hearsay.node.TranscriptRunner.assertTranscript;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.server.Blocked;
import hearsay.node.server.Component;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServerCommandsTest {

    @Test
    void flushdb_and_flushall_empty_databases() {
        assertTranscript(
                """
                > SET a 1
                OK
                > SELECT 3
                OK
                > SET b 2
                OK
                > DBSIZE
                (integer) 1
                > FLUSHDB ASYNC
                OK
                > DBSIZE
                (integer) 0
                > SELECT 0
                OK
                > DBSIZE
                (integer) 1
                > FLUSHALL sync
                OK
                > DBSIZE
                (integer) 0
                > FLUSHALL now
                (error) ERR syntax error
                > FLUSHDB ASYNC SYNC
                (error) ERR syntax error
                """);
    }

    @Test
    void flushall_counts_each_key_as_a_change() {
        var node = new TestNode();
        var runner = new TranscriptRunner(node);
        runner.run(
                """
                > SET a 1
                OK
                > SET b 1
                OK
                > FLUSHALL
                OK
                """);
        assertThat(node.server().changes().count()).isEqualTo(4);
    }

    @Test
    void swapdb_affects_all_clients_immediately() {
        assertTranscript(
                """
                > SET who zero
                OK
                B> SELECT 1
                OK
                B> SET who one
                OK
                > SWAPDB 0 1
                OK
                > GET who
                "one"
                B> GET who
                "zero"
                > SWAPDB 0 16
                (error) ERR DB index is out of range
                > SWAPDB x 1
                (error) ERR invalid first DB index
                > SWAPDB 1 x
                (error) ERR invalid second DB index
                """);
    }

    @Test
    void rejects_swapdb_in_cluster_mode() {
        new TranscriptRunner(new TestNode("--cluster-enabled", "yes"))
                .run(
                        """
                        > SWAPDB 0 0
                        (error) ERR SWAPDB is not allowed in cluster mode
                        """);
    }

    @Test
    void time_returns_seconds_and_microseconds() {
        assertTranscript(
                """
                > TIME
                1) "1700000000"
                2) "0"
                ... 1500 ms pass
                > TIME
                1) "1700000001"
                2) "500000"
                """);
    }

    @Test
    void shutdown_rejects_conflicting_options() {
        assertTranscript(
                """
                > SHUTDOWN SAVE NOSAVE
                (error) ERR syntax error
                > SHUTDOWN ABORT NOW
                (error) ERR syntax error
                > SHUTDOWN LATER
                (error) ERR syntax error
                > SHUTDOWN ABORT
                (error) ERR No shutdown in progress.
                """);
    }

    @Test
    void shutdown_without_replicas_exits_immediately() {
        var node = new TestNode();
        var exitTimes = recordExits(node);
        var client = node.connect();
        client.request("SHUTDOWN", "NOSAVE");
        assertThat(exitTimes).hasSize(1);
        assertThat(client.take()).isEmpty();
        assertThat(node.log())
                .containsExactly(
                        "User requested shutdown...", "Redis is now ready to exit, bye bye...");
    }

    @Test
    void failed_save_aborts_shutdown_unless_forced() {
        var node = new TestNode("--dir", "/readonly");
        var exitTimes = recordExits(node);
        new TranscriptRunner(node)
                .run(
                        """
                        > SHUTDOWN SAVE
                        (error) ERR Errors trying to SHUTDOWN. Check logs.
                        > PING
                        PONG
                        > SHUTDOWN SAVE FORCE
                        """);
        assertThat(exitTimes).hasSize(1);
    }

    @Test
    void shutdown_pauses_writes_while_replicas_catch_up() {
        var node = new TestNode("--shutdown-timeout", "2");
        var exitTimes = recordExits(node);
        var replicas = new LaggingReplicas();
        node.server().add(replicas);
        new TranscriptRunner(node)
                .run(
                        """
                        > SHUTDOWN
                        B> GET color
                        (nil)
                        B> SET color red
                        ... 1000 ms pass
                        C> SHUTDOWN ABORT
                        OK
                        A< (error) ERR Errors trying to SHUTDOWN. Check logs.
                        B< OK
                        C> GET color
                        "red"
                        """);
        assertThat(exitTimes).isEmpty();
        assertThat(replicas.prepareCalls).isEqualTo(1);
    }

    @Test
    void shutdown_abort_sends_error_to_requesting_client() {
        var node = new TestNode();
        recordExits(node);
        node.server().add(new LaggingReplicas());
        var client = node.connect();
        client.request("SHUTDOWN");
        assertThat(client.session().blocked()).isInstanceOf(Blocked.OnShutdown.class);
        node.connect().request("SHUTDOWN", "ABORT");
        assertThat(new String(client.take(), StandardCharsets.UTF_8))
                .isEqualTo("-ERR Errors trying to SHUTDOWN. Check logs.\r\n");
        client.request("PING");
        assertThat(new String(client.take(), StandardCharsets.UTF_8)).isEqualTo("+PONG\r\n");
    }

    @Test
    void shutdown_abort_cancels_signal_initiated_shutdown() {
        var node = new TestNode();
        var exitTimes = recordExits(node);
        node.server().add(new LaggingReplicas());
        node.components().shutdown().request(Set.of());
        new TranscriptRunner(node)
                .run(
                        """
                        > SHUTDOWN ABORT
                        OK
                        > SHUTDOWN ABORT
                        (error) ERR No shutdown in progress.
                        ... 20000 ms pass
                        > SET color red
                        OK
                        """);
        assertThat(exitTimes).isEmpty();
    }

    @Test
    void shutdown_proceeds_on_timeout_or_replica_catch_up() {
        var timeoutNode = new TestNode("--shutdown-timeout", "2");
        var exitTimes = recordExits(timeoutNode);
        timeoutNode.server().add(new LaggingReplicas());
        timeoutNode.connect().request("SHUTDOWN");
        timeoutNode.advance(1900);
        assertThat(exitTimes).isEmpty();
        timeoutNode.advance(200);
        assertThat(exitTimes).hasSize(1);

        var catchUpNode = new TestNode();
        var catchUpExitTimes = recordExits(catchUpNode);
        var replicas = new LaggingReplicas();
        catchUpNode.server().add(replicas);
        catchUpNode.connect().request("SHUTDOWN");
        catchUpNode.advance(500);
        replicas.inSync = true;
        catchUpNode.advance(100);
        assertThat(catchUpExitTimes).hasSize(1);
    }

    @Test
    void lolwut_ends_with_the_version() {
        assertTranscript(
                """
                > LOLWUT
                "Redis ver. 7.2.11\\n"
                > LOLWUT VERSION x
                (error) ERR value is not an integer or out of range
                """);
        for (var version : List.of("5", "6")) {
            var client = new TestNode().connect();
            client.request("LOLWUT", "VERSION", version, "20", "4", "3");
            var output = new String(client.take(), StandardCharsets.UTF_8);
            assertThat(output).endsWith("Redis ver. 7.2.11\n\r\n");
            assertThat(output.lines().count()).isGreaterThan(4);
        }
    }

    private static List<Long> recordExits(TestNode node) {
        var exitTimes = new ArrayList<Long>();
        node.components().shutdown().onReadyToExit(() -> exitTimes.add(node.nowMillis()));
        return exitTimes;
    }

    private static final class LaggingReplicas implements Component {

        private boolean inSync;
        private int prepareCalls;

        @Override
        public boolean isBusy() {
            return !inSync;
        }

        @Override
        public void prepareForShutdown() {
            prepareCalls++;
        }
    }
}
