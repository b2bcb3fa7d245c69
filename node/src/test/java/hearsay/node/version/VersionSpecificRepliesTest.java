package hearsay.node.version;

import static hearsay.node.DifferentialTranscript.twinConversation;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.DifferentialTranscript;
import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.Transcripts;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Newer versions reply differently to some existing commands")
@Transcripts
class VersionSpecificRepliesTest {

    private static final String NEWER_VERSIONS = "redis-7.4 redis-8.4 valkey-8.0 valkey-9.0";

    @Test
    void bitcount_and_bitpos_validate_arguments_for_missing_key() {
        twinConversation(
                NEWER_VERSIONS,
                """
                > BITCOUNT k x 1
                (error) ERR value is not an integer or out of range
                > BITCOUNT k 0 1 BYTES
                (error) ERR syntax error
                > BITCOUNT k 0 1 BIT 2
                (error) ERR syntax error
                > BITCOUNT k 0 1
                (integer) 0
                > BITPOS k 1 x
                (error) ERR value is not an integer or out of range
                > BITPOS k 0 0 1 BYTES
                (error) ERR syntax error
                > BITPOS k 1 0 1
                (integer) -1
                > RPUSH list a
                (integer) 1
                > BITCOUNT list x 1
                (error) ERR value is not an integer or out of range
                > BITCOUNT list 0 1
                (error) WRONGTYPE Operation against a key holding the wrong kind of value
                """);
        twinConversation(
                "redis-7.4 redis-8.4",
                """
                > BITCOUNT k 0
                (error) ERR syntax error
                > BITCOUNT k 0 x BYTES
                (error) ERR value is not an integer or out of range
                """);
        twinConversation("valkey-8.0", "> BITCOUNT k 0 x BYTES\n(error) ERR syntax error\n");
    }

    @Test
    void redis_8_supports_new_bitop_operators() {
        twinConversation(
                "redis-8.4",
                """
                > MSET a abc b ab c c
                OK
                > BITOP DIFF k a b
                (integer) 3
                > GET k
                "\\x00\\x00c"
                > BITOP DIFF1 k b a c
                (integer) 3
                > GET k
                "\\x02\\x00c"
                > BITOP ANDOR k a c b
                (integer) 3
                > GET k
                "ab\\x00"
                > BITOP ONE k a b c
                (integer) 3
                > GET k
                "\\x02\\x00c"
                > BITOP DIFF k a
                (error) ERR BITOP DIFF must be called with at least two source keys.
                > BITOP ONE k a
                (integer) 3
                """);
        twinConversation("valkey-9.0", "> BITOP DIFF k a b\n(error) ERR syntax error\n");
    }

    @Test
    void valkey_bitcount_defaults_end_to_last_byte() {
        twinConversation(
                "valkey-8.0 valkey-9.0",
                """
                > SET k ab
                OK
                > BITCOUNT k 1
                (integer) 3
                """);
    }

    @Test
    void scan_validates_cursor_and_valkey_validates_type() {
        twinConversation(
                "redis-7.4 redis-8.4 valkey-8.0 valkey-9.0",
                """
                > SCAN ""
                (error) ERR invalid cursor
                > HSCAN k -1
                (error) ERR invalid cursor
                > SCAN " 0"
                1) "0"
                2) (empty array)
                > SCAN -0
                1) "0"
                2) (empty array)
                > SCAN " "
                (error) ERR invalid cursor
                """);
        twinConversation("redis-8.4", "> SCAN 0 TYPE x\n1) \"0\"\n2) (empty array)\n");
        twinConversation(
                "valkey-8.0 valkey-9.0",
                """
                > SCAN 0 TYPE x
                (error) ERR unknown type name 'x'
                > SCAN 0 TYPE ZSET
                1) "0"
                2) (empty array)
                """);
    }

    @Test
    void hscan_supports_novalues() {
        twinConversation(
                NEWER_VERSIONS,
                """
                > HSET h f 1 g 2
                (integer) 2
                > HSCAN h 0 NOVALUES
                1) "0"
                2) 1) "f"
                   2) "g"
                > HSCAN h 0 novalues MATCH g COUNT 5
                1) "0"
                2) 1) "g"
                > SCAN 0 NOVALUES
                (error) ERR NOVALUES option can only be used in HSCAN
                > CONFIG SET hash-max-listpack-entries 1
                OK
                > HSET large f 1
                (integer) 1
                > HSET large g 2
                (integer) 1
                > HSCAN large 0 MATCH f NOVALUES COUNT 100
                1) "0"
                2) 1) "f"
                """);
    }

    @Test
    void valkey_zscan_supports_noscores() {
        twinConversation(
                "valkey-8.0 valkey-9.0",
                """
                > ZADD z 1 a 2 b
                (integer) 2
                > ZSCAN z 0 NOSCORES
                1) "0"
                2) 1) "a"
                   2) "b"
                > HSET h f 1
                (integer) 1
                > HSCAN h 0 NOSCORES
                (error) ERR NOSCORES option can only be used in ZSCAN
                > CONFIG SET zset-max-listpack-entries 1
                OK
                > ZADD large 1 a 2 b
                (integer) 2
                > ZSCAN large 0 NOSCORES MATCH a COUNT 100
                1) "0"
                2) 1) "a"
                """);
        twinConversation(
                "redis-8.4",
                """
                > ZADD z 1 a 2 b
                (integer) 2
                > ZSCAN z 0 NOSCORES
                (error) ERR syntax error
                """);
    }

    @Test
    void client_kill_supports_maxage() {
        twinConversation(
                NEWER_VERSIONS,
                """
                B> PING
                PONG
                > CLIENT KILL MAXAGE 0
                (error) ERR maxage should be greater than 0
                > CLIENT KILL MAXAGE x
                (error) ERR maxage is not an integer or out of range
                > CLIENT KILL MAXAGE 100
                (integer) 0
                """);
        new TranscriptRunner(new TestNode("--hearsay-version", "valkey-9.0"))
                .run(
                        """
                        B> PING
                        PONG
                        ... 5000
                        C> PING
                        PONG
                        > CLIENT KILL MAXAGE 5
                        (integer) 1
                        C> PING
                        PONG
                        """);
    }

    @Test
    void valkey_aborts_transaction_on_nested_multi() {
        twinConversation(
                "valkey-9.0",
                """
                > MULTI
                OK
                > SET k v
                QUEUED
                > MULTI
                (error) ERR Command 'multi' not allowed inside a transaction
                > EXEC
                (error) EXECABORT Transaction discarded because of previous errors.
                > MULTI
                OK
                > WATCH k
                (error) ERR Command 'watch' not allowed inside a transaction
                > EXEC
                (error) EXECABORT Transaction discarded because of previous errors.
                > EXISTS k
                (integer) 0
                """);
        twinConversation(
                "valkey-8.0",
                """
                > MULTI
                OK
                > MULTI
                (error) ERR Command not allowed inside a transaction
                > EXEC
                (error) EXECABORT Transaction discarded because of previous errors.
                """);
        twinConversation(
                "redis-8.4",
                """
                > MULTI
                OK
                > MULTI
                (error) ERR MULTI calls can not be nested
                > SET k v
                QUEUED
                > EXEC
                1) OK
                """);
    }

    @Test
    void valkey_uses_its_own_error_wording() {
        twinConversation(
                "valkey-8.0 valkey-9.0",
                """
                > EVALSHA ffffffffffffffffffffffffffffffffffffffff 0
                (error) NOSCRIPT No matching script.
                > EVAL "return redis.call('GET')" 0
                (error) ERR Wrong number of args calling command from script script: 72273adc3c5955bf8543f1ad6ce893355b89617d, on @user_script:1.
                > EVAL "return redis.call('NOTHERE')" 0
                (error) ERR Unknown command called from script script: 263dea540965d5fcf38da03dc20acb8f0f199d79, on @user_script:1.
                """);
        twinConversation(
                "valkey-8.0",
                """
                > EVAL "return redis.call('MULTI')" 0
                (error) ERR This Redis command is not allowed from script script: ba922d924f6e7808414359ed93c37767dd0532ce, on @user_script:1.
                """);
        twinConversation(
                "valkey-9.0",
                """
                > EVAL "return redis.call('MULTI')" 0
                (error) ERR This Valkey command is not allowed from script script: ba922d924f6e7808414359ed93c37767dd0532ce, on @user_script:1.
                """);
        assertThat(VersionedError.LOADING.text(ServerVersion.VALKEY_8_0_9))
                .isEqualTo("LOADING Valkey is loading the dataset in memory");
    }

    @Test
    void valkey_9_commandlog_records_large_requests_and_replies() {
        twinConversation(
                "valkey-9.0",
                """
                > CONFIG SET commandlog-request-larger-than 70 commandlog-reply-larger-than 40
                OK
                > COMMANDLOG RESET large-request
                OK
                > SET k aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                OK
                > GET k
                "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
                > COMMANDLOG LEN large-request
                (integer) 1
                > COMMANDLOG LEN LARGE-REPLY
                (integer) 1
                > CONFIG SET commandlog-reply-larger-than -1
                OK
                > GET k
                "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
                > COMMANDLOG LEN large-reply
                (integer) 1
                > COMMANDLOG RESET large-reply
                OK
                > COMMANDLOG GET -1 large-reply
                (empty array)
                > COMMANDLOG GET 0 slow
                (empty array)
                > COMMANDLOG GET -2 slow
                (error) ERR count should be greater than or equal to -1
                > COMMANDLOG GET 1 large
                (error) ERR type should be one of the following: slow, large-request, large-reply
                """);
        var client = new TestNode("--hearsay-version", "valkey-9.0").connect();
        client.request("CONFIG", "SET", "commandlog-reply-larger-than", "7");
        client.request("PING");
        client.take();
        client.request("COMMANDLOG", "GET", "1", "large-reply");
        assertThat(takeText(client)).contains(":7\r\n*1\r\n$4\r\nPING\r\n");
    }

    @Test
    void valkey_supports_script_show() {
        twinConversation(
                "valkey-8.0 valkey-9.0",
                """
                > SCRIPT LOAD "return 1"
                "e0e1f9fabfc9d4800c877a703b823ac0578ff8db"
                > SCRIPT SHOW E0E1F9FABFC9D4800C877A703B823AC0578FF8DB
                "return 1"
                > SCRIPT SHOW x
                (error) NOSCRIPT No matching script.
                > ACL SAVE
                (error) ERR This instance is not configured to use an ACL file. You may want to specify users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a configuration file set) in order to store users in the configuration.
                > REPLICAOF 127.0.0.1 1
                OK
                > WAIT 0 1
                (error) ERR WAIT cannot be used with replica instances. Please also note that if a replica is configured to be writable (which is not the default) writes to replicas are just local and are not propagated.
                """);
    }

    @Test
    void valkey_9_returns_noauth_before_other_errors() {
        new TranscriptRunner(
                        new TestNode("--hearsay-version", "valkey-9.0", "--requirepass", "sesame"))
                .run(
                        """
                        > NOTHERE
                        (error) NOAUTH Authentication required.
                        > CLIENT NOTHERE
                        (error) NOAUTH Authentication required.
                        > GET
                        (error) NOAUTH Authentication required.
                        > AUTH
                        (error) ERR wrong number of arguments for 'auth' command
                        > AUTH sesame
                        OK
                        > GET
                        (error) ERR wrong number of arguments for 'get' command
                        """);
        new TranscriptRunner(
                        new TestNode("--hearsay-version", "redis-8.4", "--requirepass", "sesame"))
                .run("> GET\n(error) ERR wrong number of arguments for 'get' command\n");
    }

    @Test
    void redis_8_omits_empty_args_from_unknown_command_error() {
        twinConversation("redis-8.4", "> NOTHERE\n(error) ERR unknown command 'NOTHERE'\n");
        twinConversation(
                "redis-7.4 redis-8.4 valkey-8.0 valkey-9.0",
                "> NOTHERE x\n(error) ERR unknown command 'NOTHERE', with args beginning with: 'x' \n");
    }

    @Test
    void evicts_eval_scripts_above_500() {
        for (var version : DifferentialTranscript.newerVersions()) {
            var client = new TestNode("--hearsay-version", version).connect();
            client.request("SCRIPT", "LOAD", "return 'kept'");
            for (int i = 0; i < 500; i++) client.request("EVAL", "return " + i, "0");
            client.request("EVAL", "return 0", "0");
            client.request("EVAL", "return 500", "0");
            client.take();
            assertThat(scriptExists(client, "return 0")).as(version).isTrue();
            assertThat(scriptExists(client, "return 1")).as(version).isFalse();
            assertThat(scriptExists(client, "return 500")).as(version).isTrue();
            assertThat(scriptExists(client, "return 'kept'")).as(version).isTrue();
            client.request("INFO", "stats");
            assertThat(takeText(client)).contains("evicted_scripts:1\r\n");
        }
        var defaultClient = new TestNode().connect();
        for (int i = 0; i <= 500; i++) defaultClient.request("EVAL", "return " + i, "0");
        assertThat(scriptExists(defaultClient, "return 0")).isTrue();
        defaultClient.request("INFO", "stats");
        assertThat(takeText(defaultClient)).doesNotContain("evicted_scripts");
    }

    private static boolean scriptExists(TestNode.Client client, String script) {
        client.take();
        client.request("SCRIPT", "EXISTS", sha1(script));
        return takeText(client).contains(":1");
    }

    private static String sha1(String script) {
        try {
            var digest = java.security.MessageDigest.getInstance("SHA-1");
            return java.util.HexFormat.of()
                    .formatHex(digest.digest(script.getBytes(StandardCharsets.UTF_8)));
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String takeText(TestNode.Client client) {
        return new String(client.take(), StandardCharsets.UTF_8);
    }
}
