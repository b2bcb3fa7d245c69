package hearsay.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RealRedis;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.Arguments;

/// Compares our configuration handling with the locally installed redis-server, version 7.0 or
/// later.
class RealRedisConfigIT {

    private static final Settings.SetContext LOCAL_CONTEXT = new Settings.SetContext(true, false);

    /// Directives in Redis 7.2 but not in 7.0.
    private static final TreeSet<String> SINCE_7_2 =
            new TreeSet<>(
                    List.of(
                            "cluster-announce-human-nodename",
                            "cluster-ping-interval",
                            "locale-collate",
                            "set-max-listpack-entries",
                            "set-max-listpack-value"));

    /// Directives visible in Redis 7.0 but hidden in 7.2.
    private static final TreeSet<String> HIDDEN_SINCE_7_2 =
            new TreeSet<>(List.of("aof-disable-auto-gc"));

    @Test
    void directives_and_defaults_match_redis() {
        try (RealRedis redis = RealRedis.startOrSkip()) {
            Map<String, String> expected = pairs(redis.call("CONFIG", "GET", "*"));
            Map<String, String> actual =
                    new TreeMap<>(new Settings(InMemoryConfigFiles.empty()).get(List.of("*")));

            assertThat(expected).hasSizeGreaterThan(180);
            expected.keySet().removeAll(HIDDEN_SINCE_7_2);
            if (redis.version().startsWith("7.0.")) actual.keySet().removeAll(SINCE_7_2);
            actual.keySet().removeIf(name -> name.startsWith("hearsay-"));
            // The test itself set these on the real server.
            for (String overridden : List.of("port", "dir", "save")) {
                assertThat(expected.remove(overridden)).isNotNull();
                assertThat(actual.remove(overridden)).isNotNull();
            }
            assertThat(actual).isEqualTo(expected);
        }
    }

    @Test
    void config_set_replies_match_redis() {
        List<List<String>> cases = setCases();
        try (RealRedis redis = RealRedis.startOrSkip()) {
            Settings settings = settingsMatching(redis);
            List<String> differences = new ArrayList<>();
            for (List<String> setArgs : cases) {
                List<String> command = new ArrayList<>(List.of("CONFIG", "SET"));
                command.addAll(setArgs);
                String expected = setOutcome(redis.call(command.toArray(String[]::new)));
                String actual = setOutcome(settings, setArgs);
                expected += " " + pairs(redis.call("CONFIG", "GET", setArgs.getFirst()));
                actual += " " + settings.get(setArgs.subList(0, 1));
                if (!actual.equals(expected))
                    differences.add(setArgs + "\n  redis: " + expected + "\n  ours:  " + actual);
            }
            assertThat(differences).isEmpty();
        }
    }

    /// Tries boundary values of every type on every settable directive. Excludes directives that
    /// would disturb the real server or its connection, that gained values in 7.2, or that depend
    /// on the machine.
    @Test
    void boundary_value_validation_matches_redis() {
        Set<String> excluded =
                new TreeSet<>(
                        List.of(
                                "port",
                                "tls-port",
                                "tls-cluster",
                                "tls-replication",
                                "bind",
                                "maxclients",
                                "dir",
                                "timeout",
                                "maxmemory-clients",
                                "activedefrag"));
        excluded.addAll(
                List.of(
                        "loglevel",
                        "oom-score-adj",
                        "oom-score-adj-values",
                        "watchdog-period",
                        "sanitize-dump-payload"));
        excluded.addAll(SINCE_7_2);
        List<String> values =
                List.of(
                        "",
                        "yes",
                        "No",
                        "default",
                        "0",
                        "1",
                        "-1",
                        "01",
                        "+1",
                        " 1",
                        "1 ",
                        "10",
                        "99",
                        "101",
                        "16384",
                        "65535",
                        "65536",
                        "1b",
                        "1k",
                        "1MB",
                        "1g",
                        "1t",
                        "2147483647",
                        "2147483648",
                        "4294967295",
                        "-2147483648",
                        "9223372036854775807",
                        "9223372036854775808",
                        "18446744073709551615",
                        "18446744073709551616",
                        "5%",
                        "abc",
                        "a b",
                        "a/b",
                        "1 2",
                        "1.5",
                        "K",
                        "gxE");
        List<String> differences = new ArrayList<>();
        int comparedCount = 0;
        try (RealRedis redis = RealRedis.startOrSkip()) {
            Settings settings = settingsMatching(redis);
            for (Directive<?> directive : Directives.ALL) {
                String name = directive.name();
                boolean skip =
                        excluded.contains(name)
                                || directive.feature().impliesUnimplemented()
                                || name.startsWith("hearsay-");
                for (String value : skip ? List.<String>of() : values) {
                    String expected = setOutcome(redis.call("CONFIG", "SET", name, value));
                    expected += " " + pairs(redis.call("CONFIG", "GET", name));
                    String actual =
                            setOutcome(settings, List.of(name, value))
                                    + " "
                                    + settings.get(List.of(name));
                    comparedCount++;
                    if (!actual.equals(expected)) {
                        differences.add(
                                name
                                        + " '"
                                        + value
                                        + "'\n  redis: "
                                        + expected
                                        + "\n  ours:  "
                                        + actual);
                    }
                }
            }
        }
        assertThat(differences).isEmpty();
        assertThat(comparedCount).isGreaterThan(3_000);
    }

    @Test
    void config_get_patterns_match_redis() {
        try (RealRedis redis = RealRedis.startOrSkip()) {
            Settings settings = new Settings(InMemoryConfigFiles.empty());
            for (String patterns :
                    List.of(
                            "repl*",
                            "REPL-?imeout",
                            "hz HZ",
                            "slave-priority replica-priority",
                            "*-lag",
                            "nosuch",
                            "maxmemory maxmemory*",
                            "[a-c]ctive*",
                            "watchdog-period",
                            "watchdog-perio[d]",
                            "*cpulist")) {
                List<String> command = new ArrayList<>(List.of("CONFIG", "GET"));
                command.addAll(List.of(patterns.split(" ")));

                assertThat(new TreeMap<>(settings.get(List.of(patterns.split(" ")))))
                        .as("CONFIG GET %s", patterns)
                        .isEqualTo(pairs(redis.call(command.toArray(String[]::new))));
            }
        }
    }

    /// The real server appends lines in hash table order, and adds its own `user` and `save` lines.
    @Test
    void config_rewrite_output_matches_redis(@TempDir Path directory) throws Exception {
        String original =
                """
                # A node of mine.
                maxclients 100

                slave-priority 7
                timeout 3
                timeout 4


                # Limits
                client-output-buffer-limit pubsub 1mb 512kb 10
                requirepass "a\\x01\\"b"
                tcp-keepalive 300
                list-max-ziplist-entries 10
                """;
        Path file = Files.writeString(directory.resolve("redis.conf"), original);
        try (RealRedis redis = RealRedis.startOrSkip(file.toString())) {
            redis.call("AUTH", "a\u0001\"b");
            redis.call(
                    "CONFIG",
                    "SET",
                    "maxclients",
                    "200",
                    "repl-backlog-size",
                    "3mb",
                    "loglevel",
                    "verbose");
            assertThat(redis.call("CONFIG", "REWRITE")).isEqualTo("OK");

            InMemoryConfigFiles files = InMemoryConfigFiles.of("/etc/redis.conf", original);
            CommandLine options =
                    CommandLine.parse(
                            List.of(
                                    "/etc/redis.conf",
                                    "--port",
                                    redis.port() + "",
                                    "--save",
                                    "",
                                    "--dir",
                                    redis.directory() + ""));
            Settings settings = RedisConf.read(options, files, _ -> false).settings();
            settings.set(
                    List.of("maxclients", "200", "repl-backlog-size", "3mb", "loglevel", "verbose"),
                    LOCAL_CONTEXT);
            String actual = ConfigRewriter.of(original, settings);

            assertThat(normalize(actual)).isEqualTo(normalize(Files.readString(file)));
        }
    }

    /// Compares the error for each malformed line in [RedisConfTest], excluding the parts that 7.0
    /// does not print and Hearsay's own directives.
    @Test
    void malformed_line_errors_match_redis(@TempDir Path directory) throws Exception {
        Path program = RealRedis.programOrSkip();
        List<String> differences = new ArrayList<>();
        int comparedCount = 0;
        for (Arguments arguments : RedisConfTest.malformedLines().toList()) {
            String line = String.valueOf(arguments.get()[0]);
            if (line.startsWith("hearsay-")) continue;
            String text = "hz 20\n" + line + "\n";
            Path file = Files.writeString(directory.resolve("bad.conf"), text);
            String expected = outputOnExit(program, file);
            String actual = "";
            try {
                RedisConf.read(
                        CommandLine.parse(List.of("/etc/redis.conf")),
                        InMemoryConfigFiles.of("/etc/redis.conf", text),
                        List.of("get", "set")::contains);
            } catch (ConfigException error) {
                actual = error.text().replaceFirst("\\(line .*\\)\n$", "");
            }
            comparedCount++;
            if (actual.isEmpty() || !expected.contains(actual.strip()))
                differences.add(line + "\n  redis: " + expected + "\n  ours:  " + actual);
        }
        assertThat(differences).isEmpty();
        assertThat(comparedCount).isGreaterThan(30);
    }

    @Test
    void command_line_parsing_matches_redis() {
        List<List<String>> commandLines =
                List.of(
                        List.of("--timeout", "5", "--hz", "20"),
                        List.of("--timeout 5", "--hz", "20"),
                        List.of("--client-output-buffer-limit", "pubsub", "1mb", "2", "3"),
                        List.of("--client-output-buffer-limit", "pubsub 1mb 2 3 normal 1gb 2gb 3"),
                        List.of("--masterauth", "--secret"),
                        List.of("--shutdown-on-sigint", "nosave force"),
                        List.of("--save", "60", "1", "--timeout", "7"),
                        List.of("--save", "--timeout", "8"),
                        List.of("--slave-priority", "9", "--replica-priority", "10"));
        for (List<String> commandLine : commandLines) {
            try (RealRedis redis = RealRedis.startOrSkip(commandLine.toArray(String[]::new))) {
                List<String> args =
                        new ArrayList<>(
                                List.of(
                                        "--port",
                                        redis.port() + "",
                                        "--dir",
                                        redis.directory() + "",
                                        "--save",
                                        ""));
                args.addAll(commandLine);
                Settings settings =
                        RedisConf.read(
                                        CommandLine.parse(args),
                                        InMemoryConfigFiles.empty(),
                                        _ -> false)
                                .settings();
                Map<String, String> actual = new TreeMap<>(settings.get(List.of("*")));
                Map<String, String> expected = pairs(redis.call("CONFIG", "GET", "*"));
                actual.keySet().retainAll(expected.keySet());
                expected.keySet().retainAll(actual.keySet());

                assertThat(actual).as("%s", commandLine).isEqualTo(expected);
            }
        }
    }

    private static String outputOnExit(Path program, Path file) throws Exception {
        Process process =
                new ProcessBuilder(program.toString(), file.toString())
                        .redirectErrorStream(true)
                        .start();
        try {
            if (!process.waitFor(5, TimeUnit.SECONDS)) return "nothing: it runs";
            String output =
                    new String(
                            process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            return output.replaceAll("\\(Redis 7[0-9.]+\\)", "(Redis 7.2.11)");
        } finally {
            process.destroyForcibly();
        }
    }

    /// Normalizes a rewritten file: drops directives whose defaults differ, and sorts the appended
    /// lines.
    private static List<String> normalize(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        lines.removeIf(line -> line.startsWith("user ") || line.startsWith("bind "));
        int signatureIndex = lines.indexOf("# Generated by CONFIG REWRITE");
        assertThat(signatureIndex).isPositive();
        lines.subList(signatureIndex, lines.size()).sort(null);
        return lines;
    }

    /// Returns the CONFIG SET arguments to compare. Deliberate differences are excluded:
    /// unimplemented features (see [DirectiveFeature#impliesUnimplemented]), and `loglevel loud`,
    /// because 7.2 lists one more level than 7.0.
    private static List<List<String>> setCases() {
        String table =
                """
                maxmemory-samples|7
                maxmemory|abc
                maxmemory|-1
                maxmemory|
                maxmemory|0gb
                maxmemory-clients|101%
                maxmemory-clients|-5
                maxmemory-clients|-5%
                maxmemory-clients|5x
                maxmemory-policy|never
                maxclients|200
                maxclients|0
                maxclients|-1
                maxclients|4294967296
                maxclients|12abc
                maxclients|007
                MAXCLIENTS|300
                timeout|-1
                timeout|2147483648
                timeout|99999999999999999999999
                timeout|60|timeout|70
                timeout|60|hz|20
                timeout|61|hz|abc
                timeout|62|nosuch|1
                timeout|63|port
                nosuch|1
                hz|0
                hz|1000
                hz|-1
                slave-priority|abc
                slave-priority|10
                slave-read-only|yes|replica-read-only|no
                replica-serve-stale-data|maybe
                replica-serve-stale-data|NO
                port|70000
                daemonize|yes
                databases|20
                cluster-enabled|yes
                replicaof|localhost 6379
                dir|/tmp
                dbfilename|x.rdb
                unixsocketperm|777
                loglevel|WARNING
                appendfsync|sometimes
                repl-backlog-size|0
                repl-backlog-size|10k
                repl-backlog-size|1Gb
                repl-backlog-size|1tb
                repl-backlog-size|18446744073709551615
                proto-max-bulk-len|1000
                proto-max-bulk-len|2mb
                client-query-buffer-limit|1
                client-output-buffer-limit|normal 1mb 2mb 3
                client-output-buffer-limit|replica 10 20 30 pubsub 40 50 60
                client-output-buffer-limit|normal 1 2
                client-output-buffer-limit|master 1 2 3
                client-output-buffer-limit|normal x 2 3
                client-output-buffer-limit|normal 1 2 -3
                client-output-buffer-limit|
                notify-keyspace-events|KEx!
                notify-keyspace-events|
                save|abc
                save|0 1
                save|60
                save|60  1
                save|
                oom-score-adj-values|1 2
                oom-score-adj-values|1 2 9000
                oom-score-adj|perhaps
                latency-tracking-info-percentiles|50 75.5 100
                latency-tracking-info-percentiles|101
                latency-tracking-info-percentiles|x
                latency-tracking-info-percentiles|
                shutdown-on-sigint|now force
                shutdown-on-sigint|save nosave
                shutdown-on-sigterm|later
                shutdown-on-sigterm|default
                slowlog-max-len|-1
                slowlog-log-slower-than|-1
                slowlog-log-slower-than|-2
                cluster-announce-hostname|a_b
                cluster-announce-hostname|host.example
                cluster-node-timeout|1000
                cluster-port|1
                cluster-announce-port|65536
                min-slaves-to-write|2
                list-max-ziplist-size|-5
                repl-timeout|0
                repl-diskless-load|sometimes
                active-expire-effort|11
                proc-title-template|{nosuch}
                tls-auth-clients|sometimes
                masterauth|secret
                requirepass|
                lua-time-limit|100
                hash-max-ziplist-entries|10
                lfu-decay-time|1
                """;
        return table.lines().map(line -> List.of(line.split("\\|", -1))).toList();
    }

    private static Settings settingsMatching(RealRedis redis) {
        List<String> options =
                List.of("--port", redis.port() + "", "--dir", redis.directory() + "", "--save", "");
        return RedisConf.read(CommandLine.parse(options), InMemoryConfigFiles.empty(), _ -> false)
                .settings();
    }

    private static String setOutcome(Settings settings, List<String> setArgs) {
        try {
            settings.set(setArgs, LOCAL_CONTEXT);
            return "OK";
        } catch (ConfigException error) {
            return error.code() + " " + error.text();
        }
    }

    private static String setOutcome(@Nullable Object reply) {
        return reply instanceof RealRedis.ErrorReply failure
                ? failure.text()
                : String.valueOf(reply);
    }

    private static Map<String, String> pairs(@Nullable Object reply) {
        Map<String, String> pairs = new TreeMap<>();
        if (!(reply instanceof List<?> elements)) throw new AssertionError("not a list: " + reply);
        for (int i = 0; i < elements.size(); i += 2) {
            pairs.put(String.valueOf(elements.get(i)), String.valueOf(elements.get(i + 1)));
        }
        return pairs;
    }
}
