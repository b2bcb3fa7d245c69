package hearsay.node.command.server;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestDisk;
import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigCommandsTest {

    @Test
    void the_cached_list_of_all_settings_follows_changes_and_the_protocol() {
        var client = new TestNode().connect();
        for (var change :
                List.of("PING", "CONFIG SET timeout 30", "CONFIG SET timeout 60 hz x", "HELLO 3")) {
            client.request(change.split(" "));
            client.take();
            client.request("CONFIG", "GET", "**");
            var uncached = client.take();
            client.request("CONFIG", "GET", "*");
            assertThat(client.take()).as(change).hasSizeGreaterThan(1000).isEqualTo(uncached);
        }
    }

    @Test
    void config_get_matches_patterns_and_set_is_atomic() {
        TranscriptRunner.assertTranscript(
                """
                > CONFIG GET maxcl* TIMEOUT
                1) "maxclients"
                2) "10000"
                3) "TIMEOUT"
                4) "0"
                > CONFIG SET timeout 30 maxclients 50
                OK
                > CONFIG GET timeout maxclients
                1) "timeout"
                2) "30"
                3) "maxclients"
                4) "50"
                > CONFIG SET timeout 60 maxclients nobody
                (error) ERR CONFIG SET failed (possibly related to argument 'maxclients') - argument couldn't be parsed into an integer
                > CONFIG GET timeout
                1) "timeout"
                2) "30"
                > CONFIG SET port-of-call 1
                (error) ERR Unknown option or number of arguments for CONFIG SET - 'port-of-call'
                > CONFIG SET timeout 60 maxclients
                (error) ERR syntax error
                > CONFIG SET databases 3
                (error) ERR CONFIG SET failed (possibly related to argument 'databases') - can't set immutable config
                > CONFIG GET nothing-like-this
                (empty array)
                > CONFIG FORGET
                (error) ERR unknown subcommand 'FORGET'. Try CONFIG HELP.
                > CONFIG GET
                (error) ERR wrong number of arguments for 'config|get' command
                """);
    }

    @Test
    void databases_directive_limits_select() {
        new TranscriptRunner(new TestNode("--databases", "2"))
                .run(
                        """
                        > SELECT 1
                        OK
                        > SELECT 2
                        (error) ERR DB index is out of range
                        """);
    }

    @Test
    void resetstat_clears_counters() {
        var node = new TestNode();
        new TranscriptRunner(node)
                .run(
                        """
                        > GET nothing
                        (nil)
                        > INCR
                        (error) ERR wrong number of arguments for 'incr' command
                        > CONFIG RESETSTAT
                        OK
                        > INFO errorstats
                        "# Errorstats\\r\\n"
                        """);
        assertThat(node.server().keyspaces().misses()).isZero();
        assertThat(node.server().statistics().errorReplies).isZero();
        assertThat(node.server().statistics().connectionsReceived).isZero();
    }

    @Test
    void resetstat_clears_save_and_rewrite_counters() {
        var node = new TestNode();
        var client = node.connect();
        client.request("SAVE");
        client.request("BGREWRITEAOF");
        node.advance(100);
        assertThat(persistenceInfo(node)).contains("rdb_saves:1", "aof_rewrites:1");
        client.request("CONFIG", "RESETSTAT");
        assertThat(persistenceInfo(node)).contains("rdb_saves:0", "aof_rewrites:0");
    }

    private static List<String> persistenceInfo(TestNode node) {
        return node.server().info().render(List.of("persistence")).lines().toList();
    }

    @Test
    void rewrite_requires_config_file() {
        TranscriptRunner.assertTranscript(
                """
                > CONFIG REWRITE
                (error) ERR The server is running without a config file
                """);
    }

    @Test
    void rewrite_updates_only_changed_lines() throws IOException {
        var disk = new TestDisk().withFile("/etc/redis.conf", "# my own\nport 7001\ntimeout 5\n");
        new TranscriptRunner(new TestNode(disk, "/etc/redis.conf"))
                .run(
                        """
                        > CONFIG SET timeout 10 maxclients 20
                        OK
                        > CONFIG REWRITE
                        OK
                        """);
        assertThat(disk.readText("/etc/redis.conf"))
                .contains("# my own\n", "port 7001\n", "timeout 10\n", "maxclients 20\n")
                .doesNotContain("timeout 5");
    }

    @Test
    void rewrite_reports_io_error() {
        var disk = new TestDisk().withFile("/readonly/redis.conf", "port 7001\n");
        new TranscriptRunner(new TestNode(disk, "/readonly/redis.conf"))
                .run(
                        """
                        > CONFIG REWRITE
                        (error) ERR Rewriting config file: Read-only file system
                        """);
    }
}
