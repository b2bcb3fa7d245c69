package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.Reply;
import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.host.FreePorts;
import hearsay.sentinel.host.SentinelHost;
import hearsay.tiers.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// D7.78, D7.82, D7.83: a Hearsay Sentinel and a redis-sentinel that monitor the same master must
/// give the same replies to the same commands.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SentinelCompatibilityIT {

    private RealNode master;
    private RealNode replica;
    private SentinelHost hearsaySentinel;
    private Process redisSentinel;
    private int hearsayPort;
    private int redisPort;
    private final List<Path> directories = new ArrayList<>();

    @BeforeAll
    void startSentinels() throws Exception {
        RedisTools.run("redis-sentinel", "--version");
        master = RealNode.start("--repl-diskless-sync-delay 0");
        replica =
                RealNode.start(
                        "--repl-diskless-sync-delay 0", "--replicaof 127.0.0.1 " + master.port());
        Eventually.holds(() ->
                assertThat(replica.field("INFO replication", "master_link_status"))
                        .isEqualTo("up"));
        hearsayPort = FreePorts.reserveWithBuses();
        redisPort = FreePorts.reserveWithBuses();
        var command = CommandLine.parse(List.of(writeConfig(hearsayPort).toString()));
        hearsaySentinel = SentinelHost.start(command, new DiskConfigFiles(Path.of(""), System.in));
        redisSentinel =
                new ProcessBuilder("redis-sentinel", writeConfig(redisPort).toString())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        for (int port : List.of(hearsayPort, redisPort)) {
            Eventually.holds(() ->
                    assertThat(pretty(port, "INFO sentinel"))
                            .contains("status=ok", "slaves=1,sentinels=2"));
        }
    }

    private Path writeConfig(int port) throws Exception {
        var directory = RealNode.createTempDirectory();
        directories.add(directory);
        var file = directory.resolve("sentinel.conf");
        Files.writeString(
                file,
                """
                port %d
                bind 127.0.0.1
                dir %s
                loglevel warning
                sentinel monitor mymaster 127.0.0.1 %d 2
                sentinel down-after-milliseconds mymaster 20000
                """
                        .formatted(port, directory, master.port()));
        return file;
    }

    @AfterAll
    void stopAll() throws Exception {
        if (redisSentinel != null) {
            redisSentinel.destroyForcibly();
            assertThat(redisSentinel.waitFor(60, TimeUnit.SECONDS)).isTrue();
        }
        if (hearsaySentinel != null) hearsaySentinel.stop();
        if (replica != null) replica.close();
        if (master != null) master.close();
        directories.forEach(RealNode::deleteRecursively);
    }

    /// The replies to these commands must be identical, byte for byte.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "PING",
                "PING hello",
                "ROLE",
                "GET key",
                "SET key value",
                "RESET",
                "MONITOR",
                "SELECT 1",
                "CONFIG GET port",
                "PUBLISH channel text",
                "AUTH wrong",
                "CLIENT SETNAME me",
                "CLIENT GETNAME",
                "CLIENT NO-EVICT on",
                "CLIENT NO-TOUCH on",
                "CLIENT TRACKINGINFO",
                "SENTINEL",
                "SENTINEL nonsense",
                "SENTINEL MASTER",
                "SENTINEL MASTER nobody",
                "SENTINEL MASTERS extra",
                "SENTINEL REPLICAS nobody",
                "SENTINEL SENTINELS nobody",
                "SENTINEL SLAVES nobody",
                "SENTINEL MYID extra",
                "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster",
                "SENTINEL GET-MASTER-ADDR-BY-NAME nobody",
                "SENTINEL CKQUORUM mymaster",
                "SENTINEL CKQUORUM nobody",
                "SENTINEL FAILOVER nobody",
                "SENTINEL FLUSHCONFIG",
                "SENTINEL FLUSHCONFIG extra",
                "SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0 *",
                "SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 x 0 *",
                "SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0",
                "SENTINEL RESET nobody*",
                "SENTINEL REMOVE nobody",
                "SENTINEL PENDING-SCRIPTS",
                "SENTINEL INFO-CACHE nobody",
                "SENTINEL SIMULATE-FAILURE help",
                "SENTINEL SIMULATE-FAILURE nonsense",
                "SENTINEL MONITOR other 127.0.0.1 notaport 2",
                "SENTINEL MONITOR other 127.0.0.1 6379 notaquorum",
                "SENTINEL MONITOR other 127.0.0.1 6379 0",
                "SENTINEL MONITOR other no.such.example 6379 2",
                "SENTINEL MONITOR other 127.0.0.1 70000 2",
                "SENTINEL MONITOR mymaster 127.0.0.1 1 2",
                "SENTINEL SET nobody quorum 2",
                "SENTINEL SET mymaster quorum",
                "SENTINEL SET mymaster quorum none",
                "SENTINEL SET mymaster quorum 0",
                "SENTINEL SET mymaster nonsense 1",
                "SENTINEL SET mymaster notification-script /bin/true",
                "SENTINEL SET mymaster client-reconfig-script /bin/true",
                "SENTINEL SET mymaster down-after-milliseconds 21000",
                "SENTINEL SET mymaster rename-command CONFIG",
                "SENTINEL CONFIG SET announce-port none",
                "SENTINEL CONFIG SET nonsense 1",
                "SENTINEL CONFIG SET resolve-hostnames maybe",
                "SENTINEL DEBUG",
                "SENTINEL DEBUG info-period 10000",
                "SENTINEL DEBUG info-period none",
                "SENTINEL DEBUG nonsense 5",
                "SHUTDOWN NONSENSE",
            })
    void reply_matches_redis_sentinel(String command) throws Exception {
        assertThat(reply(hearsayPort, command)).isEqualTo(reply(redisPort, command));
    }

    /// Tests features that are new in 7.2, which the installed redis-sentinel may not have.
    @Test
    void sentinel_config_gets_and_sets_several_parameters_at_once() throws Exception {
        assertThat(pretty(hearsayPort, "SENTINEL CONFIG GET announce-* log*"))
                .isEqualTo(
                        """
                        1# "announce-hostnames" => "no"
                        2# "announce-ip" => ""
                        3# "announce-port" => "0"
                        4# "loglevel" => "warning\"\
                        """);
        assertThat(text(hearsayPort, "SENTINEL CONFIG SET loglevel notice announce-port 0"))
                .isEqualTo("OK");
        assertThat(pretty(hearsayPort, "SENTINEL CONFIG GET loglevel"))
                .isEqualTo("1# \"loglevel\" => \"notice\"");
        assertThat(text(hearsayPort, "SENTINEL CONFIG SET loglevel warning")).isEqualTo("OK");
        assertThat(text(hearsayPort, "SENTINEL CONFIG SET announce-port 1 announce-port 2"))
                .isEqualTo("ERR Duplicate argument 'announce-port' to SENTINEL CONFIG SET");
        assertThat(text(hearsayPort, "SENTINEL CONFIG GET"))
                .isEqualTo("ERR wrong number of arguments for 'sentinel|config' command");
        assertThat(text(hearsayPort, "SENTINEL CONFIG NONSENSE a b"))
                .isEqualTo(
                        "ERR Only SENTINEL CONFIG GET <param> [<param> <param> ...]/ SET <param>"
                                + " <value> [<param> <value> ...] are supported.");
        assertThat(pretty(hearsayPort, "SENTINEL HELP"))
                .contains("CONFIG GET <param> [param param param ...]");
    }

    /// Times and IDs may differ, but the field names and their order must not.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SENTINEL MASTERS",
                "SENTINEL MASTER mymaster",
                "SENTINEL REPLICAS mymaster",
                "SENTINEL SENTINELS mymaster",
            })
    void field_names_and_order_match_redis_sentinel(String command) throws Exception {
        assertThat(names(reply(hearsayPort, command))).isEqualTo(names(reply(redisPort, command)));
    }

    @Test
    void reply_skip_suppresses_only_next_reply_even_after_disk_write() throws Exception {
        for (int port : List.of(hearsayPort, redisPort)) {
            try (var client = BlockingClient.to("127.0.0.1", port)) {
                var first = client.connection().send("CLIENT", "REPLY", "SKIP");
                var unused = client.connection().send("SENTINEL", "FLUSHCONFIG");
                unused = client.connection().send("PING");
                var reply = first.toCompletableFuture().get(10, TimeUnit.SECONDS);
                assertThat(reply.text()).isEqualTo("PONG");
            }
        }
    }

    @Test
    @DisplayName("D7.83: HELLO identifies a Sentinel, in both protocols")
    void hello_reports_sentinel_mode_in_both_protocols() throws Exception {
        try (var hearsaySentinel = BlockingClient.to("127.0.0.1", hearsayPort);
                var redisSentinel = BlockingClient.to("127.0.0.1", redisPort)) {
            for (var command : List.of("HELLO 2", "HELLO 3")) {
                var actual = hearsaySentinel.callForPretty(command);
                assertThat(actual).contains("\"mode\"").contains("sentinel").doesNotContain("role");
                assertThat(actual.replaceAll("[0-9.]+", "N"))
                        .isEqualTo(redisSentinel.callForPretty(command).replaceAll("[0-9.]+", "N"));
            }
        }
    }

    @Test
    @DisplayName("D7.83: INFO has the Sentinel sections, in Redis' order")
    void info_sections_match_redis_sentinel() throws Exception {
        for (var command : List.of("INFO", "INFO everything", "INFO all", "INFO sentinel cpu")) {
            assertThat(headings(text(hearsayPort, command)))
                    .as(command)
                    .isEqualTo(headings(text(redisPort, command)));
        }
        // A Sentinel that was delayed by a busy machine may be in TILT.
        assertThat(text(hearsayPort, "INFO sentinel").replaceAll("tilt(.*):[-0-9]+", "tilt$1"))
                .isEqualTo(
                        text(redisPort, "INFO sentinel").replaceAll("tilt(.*):[-0-9]+", "tilt$1"));
        assertThat(text(hearsayPort, "INFO server")).contains("redis_mode:sentinel");
    }

    private static List<String> headings(String info) {
        return info.lines().filter(line -> line.startsWith("#")).toList();
    }

    private static List<String> names(Reply reply) {
        var names = new ArrayList<String>();
        switch (reply) {
            case Reply.Map(var pairs) -> pairs.forEach(pair -> names.add(pair.key().text()));
            case Reply.Array(var items) -> items.forEach(item -> names.addAll(names(item)));
            default -> throw new AssertionError("no fields in " + reply.pretty());
        }
        return names;
    }

    private static String pretty(int port, String command) throws Exception {
        return reply(port, command).pretty();
    }

    private static String text(int port, String command) throws Exception {
        return reply(port, command).text();
    }

    private static Reply reply(int port, String command) throws Exception {
        try (var client = BlockingClient.to("127.0.0.1", port)) {
            return client.call(command);
        }
    }
}
