package hearsay.node.blocking;

import static hearsay.node.DifferentialTranscript.twinConversation;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.Transcripts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Blocking on keys, tested with BLPOP and BRPOP.
///
/// Source: Redis documentation of BLPOP.
@Transcripts
class BlockingOnKeysTest {

    private final TestNode node = new TestNode();
    private final TranscriptRunner transcript = new TranscriptRunner(node);

    @Test
    void pops_immediately_from_first_non_empty_key() {
        twinConversation(
                """
                > RPUSH b 1 2 3
                (integer) 3
                > RPUSH c 4
                (integer) 1
                > BLPOP a b c 0
                1) "b"
                2) "1"
                > BRPOP c b 0
                1) "c"
                2) "4"
                > EXISTS c
                (integer) 0
                """);
    }

    @Test
    void blocked_client_receives_pushed_element() {
        transcript.run(
                """
                A> BLPOP a b 0
                B> RPUSH b 1 2
                (integer) 2
                A< 1) "b"
                A< 2) "1"
                A> LLEN b
                (integer) 1
                """);
    }

    @Test
    void serves_blocked_clients_in_fifo_order() {
        transcript.run(
                """
                A> BLPOP a 0
                B> BLPOP a 0
                C> BLPOP a 0
                D> RPUSH a 1 2
                (integer) 2
                A< 1) "a"
                A< 2) "1"
                B< 1) "a"
                B< 2) "2"
                D> RPUSH a 3
                (integer) 1
                C< 1) "a"
                C< 2) "3"
                """);
    }

    /// The transaction takes 50 ms, so the key has expired when it finishes.
    @Test
    void list_expiring_during_exec_does_not_unblock_client() {
        new TranscriptRunner(new TestNode("--enable-debug-command", "yes"))
                .run(
                        """
                        A> BLPOP a 0
                        B> MULTI
                        OK
                        B> RPUSH a 1
                        QUEUED
                        B> PEXPIRE a 10
                        QUEUED
                        B> DEBUG SLEEP 0.05
                        QUEUED
                        B> EXEC
                        1) (integer) 1
                        2) (integer) 1
                        3) OK
                        B> RPUSH a 2
                        (integer) 1
                        A< 1) "a"
                        A< 2) "2"
                        """);
    }

    @Test
    void paused_client_counts_as_blocked() {
        node.connect().request("CLIENT", "PAUSE", "1000", "WRITE");
        node.connect().request("SET", "a", "1");
        assertThat(node.server().info().render(List.of("clients"))).contains("blocked_clients:1");
        node.advance(1000);
        assertThat(node.server().info().render(List.of("clients"))).contains("blocked_clients:0");
    }

    @Test
    void serves_blocked_clients_after_exec_completes() {
        transcript.run(
                """
                A> BLPOP b a 0
                B> MULTI
                OK
                B> RPUSH a 1
                QUEUED
                B> RPUSH b 2
                QUEUED
                B> LPOP a
                QUEUED
                B> EXEC
                1) (integer) 1
                2) (integer) 1
                3) "1"
                A< 1) "b"
                A< 2) "2"
                """);
    }

    @Test
    void checks_keys_in_request_order_not_ready_order() {
        transcript.run(
                """
                A> BLPOP b a 0
                B> MULTI
                OK
                B> RPUSH a 1
                QUEUED
                B> RPUSH b 2
                QUEUED
                B> EXEC
                1) (integer) 1
                2) (integer) 1
                A< 1) "b"
                A< 2) "2"
                """);
    }

    @Test
    void push_and_delete_in_one_transaction_does_not_unblock() {
        transcript.run(
                """
                A> BLPOP a 0
                B> MULTI
                OK
                B> RPUSH a 1
                QUEUED
                B> DEL a
                QUEUED
                B> EXEC
                1) (integer) 1
                2) (integer) 1
                B> RPUSH a 2
                (integer) 1
                A< 1) "a"
                A< 2) "2"
                """);
    }

    @Test
    void key_of_wrong_type_does_not_unblock() {
        transcript.run(
                """
                A> BLPOP a b 0
                B> SET a text
                OK
                B> RPUSH b 1
                (integer) 1
                A< (error) WRONGTYPE Operation against a key holding the wrong kind of value
                B> LLEN b
                (integer) 1
                """);
    }

    @Test
    void rename_copy_move_and_swapdb_unblock_clients() {
        transcript.run(
                """
                A> BLPOP a 0
                B> RPUSH x 1 2
                (integer) 2
                B> RENAME x a
                OK
                A< 1) "a"
                A< 2) "1"
                A> BLPOP b 0
                B> COPY a b
                (integer) 1
                A< 1) "b"
                A< 2) "2"
                A> SELECT 1
                OK
                A> BLPOP a 0
                B> MOVE a 1
                (integer) 1
                A< 1) "a"
                A< 2) "2"
                B> RPUSH a 3
                (integer) 1
                A> BLPOP a 0
                B> SWAPDB 0 1
                OK
                A< 1) "a"
                A< 2) "3"
                """);
    }

    @Test
    void returns_nil_on_timeout() {
        transcript.run(
                """
                A> BLPOP a 0.3
                ... 299 ms pass
                ... 1 ms pass
                A< (nil)
                B> RPUSH a 1
                (integer) 1
                """);
        assertThat(node.server().blockedClients().count()).isZero();
        assertThat(node.server().awaitedKeys().isEmpty()).isTrue();
    }

    @Test
    void rejects_negative_or_non_numeric_timeout() {
        twinConversation(
                """
                > BLPOP a x
                (error) ERR timeout is not a float or out of range
                > BLPOP a -1
                (error) ERR timeout is negative
                > BLPOP a nan
                (error) ERR timeout is not a float or out of range
                > SET a text
                OK
                > BLPOP b a 0
                (error) WRONGTYPE Operation against a key holding the wrong kind of value
                """);
    }

    /// Redis 7.0 overflows on these timeouts and treats them as negative or infinite.
    @Test
    void rejects_overflowing_timeout() {
        transcript.run(
                """
                > BLPOP a inf
                (error) ERR timeout is out of range
                > BLPOP a 1e300
                (error) ERR timeout is out of range
                > BLPOP a 9223372036854775
                (error) ERR timeout is out of range
                > BLPOP a 0.0001
                ... 1 ms pass
                A< (nil)
                """);
    }

    @Test
    void does_not_block_in_a_transaction() {
        twinConversation(
                """
                > MULTI
                OK
                > BLPOP a 0
                QUEUED
                > EXEC
                1) (nil)
                """);
    }

    @Test
    void runs_pipelined_requests_in_order_after_unblocking() {
        var client = transcript.client("A");
        client.send("BLPOP a 0\r\nRPUSH a 7\r\nLLEN a\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(client.take()).isEmpty();
        transcript.client("B").send("RPUSH a 1\r\nLLEN a\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(new String(transcript.client("B").take(), StandardCharsets.US_ASCII))
                .isEqualTo(":1\r\n:0\r\n");
        assertThat(new String(client.take(), StandardCharsets.US_ASCII))
                .isEqualTo("*2\r\n$1\r\na\r\n$1\r\n1\r\n:1\r\n:1\r\n");
    }

    @Test
    void unblocked_client_can_unblock_others_in_same_iteration() {
        var clientA = transcript.client("A");
        clientA.send("BLPOP a 0\r\nRPUSH b 2\r\n".getBytes(StandardCharsets.US_ASCII));
        transcript.run("B> BLPOP b 0\n");
        transcript.client("C").send("RPUSH a 1\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(new String(clientA.take(), StandardCharsets.US_ASCII))
                .isEqualTo("*2\r\n$1\r\na\r\n$1\r\n1\r\n:1\r\n");
        assertThat(new String(transcript.client("B").take(), StandardCharsets.US_ASCII))
                .isEqualTo("*2\r\n$1\r\nb\r\n$1\r\n2\r\n");
    }

    @Test
    void skips_disconnected_client() {
        transcript.run("A> BLPOP a 0\nB> BLPOP a 0\n");
        transcript.client("A").disconnect();
        transcript.run("C> RPUSH a 1\n(integer) 1\nB< 1) \"a\"\nB< 2) \"1\"\n");
    }

    @Test
    void client_unblock_replies_with_nil_or_error() {
        transcript.run(
                """
                A> BLPOP a 0
                B> CLIENT UNBLOCK 1
                (integer) 1
                A< (nil)
                A> BLPOP a 0
                B> CLIENT UNBLOCK 1 ERROR
                (integer) 1
                A< (error) UNBLOCKED client unblocked via CLIENT UNBLOCK
                B> CLIENT UNBLOCK 1
                (integer) 0
                B> RPUSH a 1
                (integer) 1
                """);
    }

    @Test
    void blocked_client_is_listed_and_can_be_killed() {
        transcript.run("A> BLPOP a b 0\nB> PING\nPONG\n");
        assertThat(node.server().describe(transcript.client("A").session()))
                .contains(" flags=b ", " cmd=blpop ", " argv-mem=8 ");
        assertThat(info("clients")).contains("blocked_clients:1\r\n", "total_blocking_keys:2\r\n");
        transcript.run("B> CLIENT KILL ID 1\n(integer) 1\nB> RPUSH a 1\n(integer) 1\n");
        assertThat(info("clients")).contains("blocked_clients:0\r\n", "total_blocking_keys:0\r\n");
    }

    @Test
    void commandstats_counts_blocking_call_once_on_completion() {
        transcript.run("A> BLPOP a 0\nB> PING\nPONG\n");
        assertThat(info("commandstats")).doesNotContain("cmdstat_blpop");
        transcript.run("B> RPUSH a 1\n(integer) 1\nA< 1) \"a\"\nA< 2) \"1\"\n");
        assertThat(info("commandstats")).containsPattern("cmdstat_blpop:calls=1,.*failed_calls=0");
        transcript.run("A> BLPOP a 0.1\n... 100 ms pass\nA< (nil)\n");
        assertThat(info("commandstats")).containsPattern("cmdstat_blpop:calls=2,.*failed_calls=0");
    }

    private String info(String section) {
        var client = transcript.client("Z");
        client.request("INFO", section);
        return new String(client.take(), StandardCharsets.US_ASCII);
    }

    @Test
    void propagates_blocking_pop_as_plain_pop() {
        var propagated = new ArrayList<String>();
        node.server()
                .propagation()
                .add((_, command) -> {
                    var args = new ArrayList<String>();
                    for (int i = 0; i < command.count(); i++) args.add(command.text(i));
                    propagated.add(String.join(" ", args));
                });
        transcript.run(
                """
                A> BLPOP a 0
                B> RPUSH a 1 2
                (integer) 2
                A< 1) "a"
                A< 2) "1"
                A> BRPOP a 0
                1) "a"
                2) "2"
                """);
        assertThat(propagated).containsExactly("RPUSH a 1 2", "LPOP a", "RPOP a");
    }

    @Test
    void client_reply_skip_suppresses_delayed_reply() {
        transcript.run(
                """
                A> CLIENT REPLY SKIP
                A> BLPOP a 0
                B> RPUSH a 1
                (integer) 1
                A> PING
                PONG
                """);
    }

    @Test
    void replicaof_unblocks_and_disconnects_blocked_clients() {
        transcript.run(
                """
                A> BLPOP a 0
                B> REPLICAOF 127.0.0.1 6400
                OK
                A< (error) UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)
                """);
        assertThat(transcript.client("A").isOpen()).isFalse();
    }

    @Test
    void serves_ready_key_after_pause_ends() {
        transcript.run(
                """
                A> BLPOP a 0
                B> MULTI
                OK
                B> RPUSH a 1
                QUEUED
                B> CLIENT PAUSE 1000 WRITE
                QUEUED
                B> EXEC
                1) (integer) 1
                2) OK
                ... 900 ms pass
                ... 100 ms pass
                A< 1) "a"
                A< 2) "1"
                """);
    }
}
