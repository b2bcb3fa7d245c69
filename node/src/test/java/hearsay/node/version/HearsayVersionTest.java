package hearsay.node.version;

import static hearsay.node.DifferentialTranscript.twinConversation;
import static hearsay.node.TranscriptRunner.assertTranscript;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.TestNetwork;
import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.Transcripts;
import hearsay.node.command.Commands;
import hearsay.node.config.ConfigException;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A node emulates the server version set by hearsay-version")
@Transcripts
class HearsayVersionTest {

    @Test
    void defaults_to_redis_7_2() {
        assertTranscript(
                """
                > CONFIG GET hearsay-version
                1) "hearsay-version"
                2) "redis-7.2.11"
                > DELIFEQ k v
                (error) ERR unknown command 'DELIFEQ', with args beginning with: 'k' 'v'\s
                > SET k v IFEQ v
                (error) ERR syntax error
                > COMMAND INFO delifeq
                1) (nil)
                """);
    }

    @Test
    void is_immutable_at_runtime() {
        assertTranscript(
                """
                > CONFIG SET hearsay-version valkey-9.0
                (error) ERR CONFIG SET failed (possibly related to argument 'hearsay-version') - can't set immutable config
                """);
    }

    @Test
    void logs_required_version_once_per_unsupported_feature() {
        var node = new TestNode();
        node.log().clear();
        new TranscriptRunner(node)
                .run(
                        """
                        > DELIFEQ k v
                        (error) ERR unknown command 'DELIFEQ', with args beginning with: 'k' 'v'\s
                        > delifeq k v
                        (error) ERR unknown command 'delifeq', with args beginning with: 'k' 'v'\s
                        > SET k v IFEQ v
                        (error) ERR syntax error
                        """);
        assertThat(node.log())
                .containsExactly(
                        "DELIFEQ needs hearsay-version valkey-9.0; this node runs as redis-7.2.11",
                        "SET IFEQ needs hearsay-version redis-8.4 or valkey-8.1; this node"
                                + " runs as redis-7.2.11");
    }

    @Test
    void logs_required_version_for_script_calls() {
        var node = new TestNode();
        var client = node.connect();
        node.log().clear();
        client.request("EVAL", "return redis.pcall('DELIFEQ', 'k', 'v')", "0");
        assertThat(new String(client.take(), java.nio.charset.StandardCharsets.US_ASCII))
                .contains("Unknown Redis command");
        assertThat(node.log())
                .containsExactly(
                        "DELIFEQ needs hearsay-version valkey-9.0; this node runs as redis-7.2.11");
    }

    @Test
    void reports_emulated_version_to_clients() {
        twinConversation(
                "valkey-9.0",
                """
                > EVAL "return {redis.REDIS_VERSION, server.VALKEY_VERSION, server.SERVER_NAME}" 0
                1) "7.2.4"
                2) "9.0.3"
                3) "valkey"
                > LOLWUT VERSION 1
                "Valkey ver.9.0.3\\n"
                """);
        assertThat(serverInfo("valkey-9.0"))
                .contains(
                        "redis_version:7.2.4",
                        "server_name:valkey",
                        "valkey_version:9.0.3",
                        "valkey_release_stage:ga",
                        "server_mode:standalone")
                .doesNotContain("redis_mode:standalone");
        assertThat(serverInfo("redis-7.4"))
                .contains("redis_version:7.4.7", "redis_mode:standalone");
    }

    private static List<String> serverInfo(String version) {
        var client = new TestNode("--hearsay-version", version).connect();
        client.request("INFO", "server");
        return new String(client.take(), java.nio.charset.StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void rejects_unknown_version_and_lists_valid_ones() {
        assertThatThrownBy(() -> new TestNode("--hearsay-version", "redis-9.9"))
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        error ->
                                assertThat(error.text())
                                        .contains(
                                                "argument(s) must be one of the following: redis-7.2,"
                                                        + " redis-7.4, redis-8.4, valkey-8.0,"
                                                        + " valkey-8.1, valkey-9.0, valkey-9.1"));
    }

    @Test
    void accepts_redis_8_4_in_cluster_mode() {
        var node = new TestNode("--hearsay-version", "redis-8.4", "--cluster-enabled", "yes");

        assertThat(node.server().isClusterEnabled()).isTrue();
    }

    @Test
    void rename_command_accepts_only_commands_of_the_version() {
        assertThatThrownBy(() -> new TestNode("--rename-command", "DELIFEQ", "gone"))
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        error ->
                                assertThat(error.text())
                                        .contains(
                                                ">>> 'rename-command \"DELIFEQ\" \"gone\"'",
                                                "No such command in rename-command"));
        var node =
                new TestNode(
                        "--rename-command", "DELIFEQ", "gone", "--hearsay-version", "valkey-9.0");
        new TranscriptRunner(node)
                .run(
                        """
                        > SET k v
                        OK
                        > GONE k v
                        (integer) 1
                        """);
    }

    @Test
    void acl_rules_accept_only_commands_of_the_version() {
        assertTranscript(
                """
                > ACL SETUSER ann +delifeq
                (error) ERR Error in ACL SETUSER modifier '+delifeq': Unknown command or category name in ACL
                """);
        twinConversation(
                "valkey-9.0",
                """
                > ACL SETUSER ann +delifeq
                OK
                > ACL DRYRUN ann DELIFEQ k v
                "User ann has no permissions to access the 'k' key"
                """);
    }

    @Test
    void every_newer_command_declares_its_versions() {
        var defaultCommands = new TreeSet<String>();
        for (var command : Commands.table().all()) defaultCommands.add(command.fullName());
        for (var command : Commands.allVersions().all()) {
            if (defaultCommands.contains(command.fullName())) continue;
            assertThat(command.since().describeMinimumVersions())
                    .as(command.fullName())
                    .isNotEmpty();
        }
    }

    @Test
    void replica_logs_versions_that_can_read_master_rdb() {
        var network = new TestNetwork("redis-7.4");
        network.host(7000).call("SET k v");
        var replica = network.host(7001, "valkey-9.0");
        replica.call("REPLICAOF 127.0.0.1 7000");
        network.advance(10_000);
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        assertThat(replica.log())
                .anyMatch(line ->
                        line.contains("Can't handle RDB format version 12")
                                && line.endsWith(
                                        "To load it, set hearsay-version to one of: redis-7.4, redis-8.4"));
    }

    @Test
    void rdb_magic_and_readable_formats_depend_on_version() {
        assertThat(ServerVersion.REDIS_7_2_11.rdbMagic()).isEqualTo("REDIS0011");
        assertThat(ServerVersion.REDIS_7_4_7.rdbMagic()).isEqualTo("REDIS0012");
        assertThat(ServerVersion.VALKEY_9_0_3.rdbMagic()).isEqualTo("VALKEY080");
        for (var version : ServerVersion.values()) {
            assertThat(version.canReadRdb(11)).isTrue();
            assertThat(version.canReadRdb(version.rdbVersion())).isTrue();
        }
        assertThat(ServerVersion.REDIS_7_2_11.canReadRdb(12)).isFalse();
        assertThat(ServerVersion.VALKEY_8_0_9.canReadRdb(12)).isFalse();
        assertThat(ServerVersion.VALKEY_9_0_3.canReadRdb(12)).isFalse();
        assertThat(ServerVersion.REDIS_8_4_0.canReadRdb(80)).isFalse();
    }
}
