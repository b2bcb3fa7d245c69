package hearsay.node.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that every change CONFIG SET accepts takes effect.
@DisplayName("CONFIG SET")
class ConfigSetTest {

    /// Columns: directive, value, client commands, and reply text that appears only with that
    /// value. `!` means that the text disappears instead; `... 100` advances the time by 100 ms.
    private static final String EFFECT_TABLE =
            """
            requirepass                       | secret      | AUTH secret                                                            | +OK
            proto-max-bulk-len                | 1mb         | SETRANGE k 1048577 x                                                   | exceeds maximum allowed size
            maxmemory                         | 1           | SET k v                                                                | -OOM
            maxmemory-policy                  | allkeys-lfu | SET k v; OBJECT FREQ k                                                 | :
            min-replicas-to-write             | 1           | SET k v                                                                | -NOREPLICAS
            repl-backlog-size                 | 20kb        | INFO replication                                                       | repl_backlog_size:20480
            appendonly                        | yes         | INFO persistence                                                       | aof_enabled:1
            notify-keyspace-events            | KEA         | HELLO 3; PSUBSCRIBE *; SET k v                                         | __keyspace@0__:k
            slowlog-log-slower-than           | 0           | GET k; SLOWLOG GET                                                     | GET
            slowlog-max-len                   | 0           | CONFIG SET slowlog-log-slower-than 0; GET k; SLOWLOG LEN               | :0
            latency-tracking                  | no          | GET k; INFO latencystats                                               | !latency_percentiles_usec_get
            latency-tracking-info-percentiles | 42          | GET k; INFO latencystats                                               | p42=
            hash-max-listpack-entries         | 1           | HSET k a 1 b 2; OBJECT ENCODING k                                      | hashtable
            hash-max-listpack-value           | 1           | HSET k a 12; OBJECT ENCODING k                                         | hashtable
            list-max-listpack-size            | 1           | RPUSH k a b; OBJECT ENCODING k                                         | quicklist
            set-max-intset-entries            | 1           | SADD k 1 2; OBJECT ENCODING k                                          | listpack
            set-max-listpack-entries          | 1           | SADD k a b; OBJECT ENCODING k                                          | hashtable
            set-max-listpack-value            | 1           | SADD k ab; OBJECT ENCODING k                                           | hashtable
            zset-max-listpack-entries         | 1           | ZADD k 1 a 2 b; OBJECT ENCODING k                                      | skiplist
            zset-max-listpack-value           | 1           | ZADD k 1 ab; OBJECT ENCODING k                                         | skiplist
            hll-sparse-max-bytes              | 0           | PFADD k a; PFDEBUG ENCODING k                                          | dense
            stream-node-max-entries           | 1           | XADD k 1 a b; XADD k 2 a b; XTRIM k MAXLEN ~ 1                         | :1
            stream-node-max-bytes             | 1           | XADD k 1 a b; XADD k 2 a b; XTRIM k MAXLEN ~ 1                         | :1
            list-compress-depth               | 1           | CONFIG SET list-max-listpack-size 1; RPUSH k a b c; DEBUG OBJECT k     | ql_compressed:1
            replica-priority                  | 7           | REPLICAOF 127.0.0.1 1; INFO replication                                | slave_priority:7
            replica-announced                 | no          | REPLICAOF 127.0.0.1 1; INFO replication                                | replica_announced:0
            auto-aof-rewrite-min-size         | 1           | CONFIG SET appendonly yes; ... 200; RPUSH k a b c d e f g h i j k l m n; ... 200; INFO persistence | aof_rewrites:2
            auto-aof-rewrite-percentage       | 0           | CONFIG SET auto-aof-rewrite-min-size 1 appendonly yes; ... 200; RPUSH k a b c d e f g h i j k l m n; ... 200; INFO persistence | !aof_rewrites:2
            active-expire-effort              | 10          | EVAL "for i=1,1000 do redis.call('SET',i,1,'PX',i%20==0 and 1 or 99999) end" 0; ... 100; DBSIZE | :950
            """;

    /// Directives whose effect a client alone cannot observe, listed by the test class that covers
    /// them.
    private static final String COVERED_ELSEWHERE =
            """
            ClientPortsIT            port bind tcp-keepalive
            TlsPortIT                tls-port tls-auth-clients tls-cert-file tls-key-file hearsay-tls-library
            TlsProfileLoaderIT       tls-key-file-pass tls-ca-cert-file tls-ca-cert-dir
            TlsProfileLoaderIT       tls-client-cert-file tls-client-key-file tls-client-key-file-pass
            TlsSessionIT             tls-protocols tls-ciphers tls-ciphersuites tls-prefer-server-ciphers
            TlsSessionIT             tls-session-caching tls-session-cache-size tls-session-cache-timeout
            TlsClusterIT             tls-cluster tls-replication cluster-announce-tls-port
            SourceAddressTest        bind-source-addr
            ProtectedModeTest        protected-mode
            ClientLimitsTest         timeout maxclients client-query-buffer-limit client-output-buffer-limit
            NodeLogTest              loglevel
            NodeLogTest              hearsay-log-format hearsay-log-timestamp-format
            ServerCommandsTest       shutdown-timeout
            AclCommandsTest          acllog-max-len acl-pubsub-default
            MainIT                   shutdown-on-sigint shutdown-on-sigterm
            ReplicationTest          masterauth masteruser replica-read-only replica-serve-stale-data
            ReplicationTest          replica-announce-ip replica-announce-port repl-ping-replica-period
            ReplicationTest          repl-backlog-ttl repl-diskless-sync repl-diskless-sync-max-replicas
            ReplicationTest          min-replicas-max-lag rdb-del-sync-files
            LoadingReplicaTest       repl-timeout repl-diskless-sync-delay
            LoadingFromMasterIT      repl-diskless-load
            ClusterSettingsTest      cluster-ping-interval cluster-require-full-coverage
            ClusterSettingsTest      cluster-allow-reads-when-down cluster-replica-no-failover
            ClusterSettingsTest      cluster-replica-validity-factor cluster-migration-barrier
            ClusterDebugTest         cluster-node-timeout
            ClusterPubSubTest        cluster-allow-pubsubshard-when-down
            LastSlotTest             cluster-allow-replica-migration
            AnnouncedAddressTest            cluster-announce-ip cluster-announce-port cluster-announce-bus-port
            AnnouncedAddressTest            cluster-announce-hostname cluster-announce-human-nodename
            AnnouncedAddressTest            cluster-preferred-endpoint-type
            LinkLimitTest            cluster-link-sendbuf-limit
            ObservationIT            hearsay-seed-nodes
            PartitionCommandIT       hearsay-cut-off
            EvictionTest             maxmemory-samples maxmemory-eviction-tenacity replica-ignore-maxmemory
            EvictionTest             lfu-log-factor lfu-decay-time lazyfree-lazy-eviction
            FullHeapTest             maxmemory-clients
            LazyFreeingTest          lazyfree-lazy-expire lazyfree-lazy-server-del
            LazyFreeingIT            lazyfree-lazy-user-del lazyfree-lazy-user-flush
            RdbSaverTest             rdb-save-incremental-fsync aof-rewrite-incremental-fsync stop-writes-on-bgsave-error
            FailingDiskTest          save replica-ignore-disk-write-errors
            DumpAndRestoreIT         rdbcompression
            SlowSnapshotTest         rdb-key-save-delay key-load-delay
            AppendfsyncTest          appendfsync no-appendfsync-on-rewrite
            AppendOnlyFileTest       aof-use-rdb-preamble aof-timestamp-enabled aof-disable-auto-gc
            LogLinesTest             aof-load-truncated
            ClientTrackingTest       tracking-table-max-keys
            MonitoringCommandsTest   latency-monitor-threshold
            SlowScriptsTest          busy-reply-threshold
            """;

    record Row(String directive, String value, List<String> commands, String expectedOutput) {

        static Row of(String line) {
            var cells = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
            return new Row(
                    cells.get(0),
                    cells.get(1),
                    List.of(cells.get(2).split("; ", -1)),
                    cells.get(3));
        }

        @Override
        public String toString() {
            return directive + " " + value;
        }
    }

    static Stream<Row> rows() {
        return EFFECT_TABLE.lines().map(Row::of);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void directive_takes_effect(Row row) {
        assertThat(isEffectVisible(row, false)).as("control run without the change").isFalse();
        assertThat(isEffectVisible(row, true)).isTrue();
    }

    private static boolean isEffectVisible(Row row, boolean applySetting) {
        var node = new TestNode("--enable-debug-command", "yes");
        var client = node.connect();
        if (applySetting) assertThat(set(client, row.directive, row.value)).isEqualTo("+OK\r\n");
        var reply = "";
        for (var command : row.commands) {
            if (command.startsWith("... ")) node.advance(Long.parseLong(command.substring(4)));
            else reply = call(client, splitArgs(command));
        }
        boolean negated = row.expectedOutput.startsWith("!");
        return negated
                != reply.contains(negated ? row.expectedOutput.substring(1) : row.expectedOutput);
    }

    private static String set(TestNode.Client client, String directive, String value) {
        return call(client, "CONFIG", "SET", directive, value);
    }

    private static String call(TestNode.Client client, String... args) {
        client.request(args);
        return new String(client.take(), ISO_8859_1);
    }

    private static String[] splitArgs(String command) {
        return Objects.requireNonNull(ConfigTokenizer.split(command)).toArray(String[]::new);
    }

    /// Fails for a new settable directive until a test covers it.
    @Test
    void every_settable_directive_has_an_effect_test() {
        var covered = new TreeSet<String>();
        directivesByTestClass().forEach((_, directives) -> covered.addAll(directives));
        rows().forEach(row -> assertThat(covered.add(row.directive)).as(row.directive).isTrue());
        var settable = new TreeSet<String>();
        for (var directive : Directives.ALL) {
            boolean rejected =
                    directive.is(Directive.Trait.IMMUTABLE)
                            || directive.is(Directive.Trait.PROTECTED);
            if (!rejected && directive.feature().isSupported()) settable.add(directive.name());
        }
        assertThat(covered).isEqualTo(settable);
    }

    @Test
    void referenced_tests_exist_and_mention_their_directives() throws IOException {
        var sources = new TreeMap<String, Path>();
        for (var module :
                List.of("node", "simulations/simulator", "simulations/dev", "simulations/cli")) {
            try (var files = Files.walk(Path.of("..", module, "src/test/java"))) {
                files.forEach(file -> sources.put(file.getFileName().toString(), file));
            }
        }
        for (var entry : directivesByTestClass().entrySet()) {
            var file = entry.getKey() + ".java";
            assertThat(sources).containsKey(file);
            assertThat(Files.readString(sources.get(file))).as(file).contains(entry.getValue());
        }
    }

    /// Maps each test class to the directives it covers.
    private static Map<String, List<String>> directivesByTestClass() {
        var directives = new TreeMap<String, List<String>>();
        for (var line : COVERED_ELSEWHERE.lines().toList()) {
            var args = List.of(line.split(" +"));
            directives
                    .computeIfAbsent(args.getFirst(), _ -> new ArrayList<>())
                    .addAll(args.subList(1, args.size()));
        }
        return directives;
    }

    @Test
    void rejects_immutable_and_unimplemented_directives() {
        var client = new TestNode().connect();
        for (var directive : Directives.ALL) {
            var name = directive.name();
            if (directive.is(Directive.Trait.IMMUTABLE)) {
                assertThat(set(client, name, "1"))
                        .endsWith("'" + name + "') - can't set immutable config\r\n");
            } else if (directive.feature().impliesUnimplemented()) {
                assertThat(set(client, name, nonDefaultValue(directive)))
                        .endsWith("'" + name + "') - " + directive.feature().limitation() + "\r\n");
            }
        }
    }

    /// Returns a valid value other than the default.
    private static String nonDefaultValue(Directive<?> directive) {
        var candidates =
                List.of(
                        "yes",
                        "no",
                        "7",
                        "optional",
                        "allchannels",
                        "panic",
                        "1 2 3",
                        "{title}",
                        "x");
        for (var candidate : candidates) {
            try {
                boolean multiArg = directive.type().isMultiArg();
                var args = multiArg ? ConfigTokenizer.splitOn(candidate, ' ') : List.of(candidate);
                Object value = directive.parse(args, directive.defaultValue());
                if (!value.equals(directive.defaultValue())) return candidate;
            } catch (ConfigException _) {
                continue;
            }
        }
        throw new AssertionError("no other value for " + directive.name());
    }

    /// Tools copy the settings of one server to another.
    @Test
    void accepts_every_value_returned_by_config_get() {
        var node = new TestNode();
        var listed = node.server().settings().get(List.of("*"));
        var rejected = new ArrayList<String>();
        listed.forEach((name, value) -> {
            var directive = Directives.find(name);
            if (directive == null || directive.is(Directive.Trait.IMMUTABLE)) return;
            if (directive.is(Directive.Trait.PROTECTED)) return;
            try {
                node.server()
                        .settings()
                        .set(List.of(name, value), new Settings.SetContext(true, false));
            } catch (ConfigException error) {
                rejected.add(error.text());
            }
        });
        assertThat(rejected).isEmpty();
        assertThat(listed.keySet())
                .contains("maxmemory")
                .noneMatch(name -> name.startsWith("hearsay"));
        assertThat(node.server().settings().get(List.of("hearsay*"))).isNotEmpty();
    }
}
