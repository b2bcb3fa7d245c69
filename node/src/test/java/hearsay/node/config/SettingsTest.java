package hearsay.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SettingsTest {

    private final Settings settings = new Settings(InMemoryConfigFiles.empty());

    @Test
    void config_set_and_get_replies_match_redis() {
        assertTranscript(
                """
                > CONFIG GET maxclients timeout nosuch
                maxclients 10000, timeout 0
                > CONFIG SET maxclients 20 timeout 5
                OK
                > CONFIG GET MaxClients time*
                MaxClients 20, timeout 5
                > CONFIG SET maxclients 30 timeout never
                ERR CONFIG SET failed (possibly related to argument 'timeout') - argument couldn't be parsed into an integer
                > CONFIG GET maxclients
                maxclients 20
                > CONFIG SET maxclients 30 MAXCLIENTS 40
                ERR CONFIG SET failed (possibly related to argument 'MAXCLIENTS') - duplicate parameter
                > CONFIG SET maxclients 30 cluster-enabled yes
                ERR CONFIG SET failed (possibly related to argument 'cluster-enabled') - can't set immutable config
                > CONFIG SET maxclients 30 nosuch 1
                ERR Unknown option or number of arguments for CONFIG SET - 'nosuch'
                > CONFIG SET maxclients 30 timeout
                ERR syntax error
                > CONFIG SET slave-priority 7
                OK
                > CONFIG GET replica-priority slave-priority
                replica-priority 7, slave-priority 7
                > CONFIG GET cluster-ping-*
                (empty)
                > CONFIG GET cluster-ping-interval
                cluster-ping-interval 0
                """);
    }

    @Test
    void rejects_values_that_would_have_no_effect() {
        assertTranscript(
                """
                > CONFIG SET oom-score-adj yes
                ERR CONFIG SET failed (possibly related to argument 'oom-score-adj') - the process notifies no supervisor, and keeps its title, priority and CPU affinity
                > CONFIG SET oom-score-adj no
                OK
                > CONFIG SET watchdog-period 500
                ERR CONFIG SET failed (possibly related to argument 'watchdog-period') - stack traces of slow commands are not logged
                """);
    }

    @Test
    void warns_about_ignored_directive() {
        assertThat(
                        settings.set(
                                List.of("replica-lazy-flush", "yes", "timeout", "3"),
                                localContext()))
                .containsExactly(
                        "WARNING: 'replica-lazy-flush' is accepted without effect: it tunes redis-server internals that Hearsay does not have.");
        assertThat(settings.set(List.of("replica-lazy-flush", "no"), localContext())).isEmpty();
    }

    @Test
    void protected_directives_require_permission() {
        Settings permissive = loadSettings("--enable-protected-configs", "local");
        List<String> dir = List.of("dir", "/var/lib/redis");

        assertThatThrownBy(() -> permissive.set(dir, new Settings.SetContext(false, false)))
                .hasMessageEndingWith("'dir') - can't set protected config");
        assertThatThrownBy(() -> permissive.set(dir, new Settings.SetContext(true, true)))
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        error -> assertThat(error.code()).isEqualTo("LOADING"));
        permissive.set(dir, localContext());
        assertThat(permissive.server().dir()).isEqualTo("/var/lib/redis");
        assertThatThrownBy(() -> permissive.set(List.of("dir", "/nowhere"), localContext()))
                .hasMessageEndingWith("'dir') - No such file or directory");
    }

    @Test
    void config_set_updates_typed_fields() {
        settings.set(
                List.of(
                        "proto-max-bulk-len",
                        "2mb",
                        "client-output-buffer-limit",
                        "replica 1mb 2 3"),
                localContext());

        assertThat(settings.network().protoMaxBulkLen()).isEqualTo(2 << 20);
        assertThat(settings.clientOutputBufferLimit(OutputLimits.ClientClass.REPLICA))
                .isEqualTo(new OutputLimit(1 << 20, 2, 3));
        assertThat(settings.clientOutputBufferLimit(OutputLimits.ClientClass.NORMAL))
                .isEqualTo(new OutputLimit(0, 0, 0));
    }

    /// Catches arguments passed to a settings record in the wrong order.
    @Test
    void each_directive_maps_to_its_field() {
        Settings configured =
                loadSettings(
                        ("--port 1 --timeout 2 --tcp-keepalive 3 --tcp-backlog 4 --maxclients 5 --hz 6 --databases 7"
                                        + " --repl-timeout 8 --repl-ping-replica-period 9 --replica-priority 10"
                                        + " --min-replicas-to-write 11 --min-replicas-max-lag 12 --cluster-port 13"
                                        + " --cluster-node-timeout 14 --cluster-ping-interval 15 --cluster-announce-port 16"
                                        + " --cluster-announce-bus-port 17 --replica-announce-port 18 --repl-backlog-ttl 19"
                                        + " --cluster-replica-validity-factor 20 --cluster-migration-barrier 21"
                                        + " --slowlog-max-len 22 --slowlog-log-slower-than 23 --latency-monitor-threshold 24"
                                        + " --masterauth a --masteruser b --cluster-announce-ip c"
                                        + " --cluster-announce-hostname d --cluster-announce-human-nodename e"
                                        + " --replica-announce-ip f --requirepass g --logfile h --pidfile i"
                                        + " --replica-read-only no --cluster-allow-reads-when-down yes")
                                .split(" "));
        NetworkSettings network = configured.network();
        ServerSettings server = configured.server();
        ReplicationSettings replication = configured.replication();
        ClusterSettings cluster = configured.cluster();

        assertThat(
                        List.of(
                                network.port(),
                                network.timeoutSeconds(),
                                network.tcpKeepaliveSeconds(),
                                network.tcpBacklog()))
                .containsExactly(1, 2, 3, 4);
        assertThat(network.maxclients()).isEqualTo(5);
        assertThat(List.of(server.hz(), server.databases())).containsExactly(6, 7);
        assertThat(
                        List.of(
                                replication.timeoutSeconds(),
                                replication.pingPeriodSeconds(),
                                replication.priority(),
                                replication.minReplicasToWrite(),
                                replication.minReplicasMaxLagSeconds(),
                                cluster.busPort()))
                .containsExactly(8, 9, 10, 11, 12, 13);
        assertThat(List.of(cluster.nodeTimeoutMillis(), cluster.pingIntervalMillis()))
                .containsExactly(14L, 15L);
        assertThat(
                        List.of(
                                cluster.announcePort(),
                                cluster.announceBusPort(),
                                replication.announcePort()))
                .containsExactly(16, 17, 18);
        assertThat(replication.backlogTtlSeconds()).isEqualTo(19);
        assertThat(List.of(cluster.replicaValidityFactor(), cluster.migrationBarrier()))
                .containsExactly(20, 21);
        assertThat(
                        List.of(
                                server.slowlogMaxLen(),
                                server.slowlogLogSlowerThanMicros(),
                                server.latencyMonitorThresholdMillis()))
                .containsExactly(22L, 23L, 24L);
        assertThat(
                        List.of(
                                replication.masterauth(),
                                replication.masteruser(),
                                cluster.announceIp(),
                                cluster.announceHostname(),
                                cluster.announceHumanNodename(),
                                replication.announceIp(),
                                network.requirepass(),
                                server.logfile(),
                                server.pidfile()))
                .containsExactly("a", "b", "c", "d", "e", "f", "g", "h", "i");
        assertThat(replication.readOnly()).isFalse();
        assertThat(replication.serveStaleData()).isTrue();
        assertThat(cluster.allowReadsWhenDown()).isTrue();
        assertThat(cluster.requireFullCoverage()).isTrue();
    }

    @Test
    void bus_port_defaults_to_port_plus_10000() {
        assertThat(loadSettings("--port", "7000").cluster().busPort()).isEqualTo(17000);
        assertThat(loadSettings("--port", "7000", "--cluster-bus", "akka").cluster().busPort())
                .isEqualTo(27000);
        assertThat(loadSettings("--port", "7000", "--cluster-port", "7777").cluster().busPort())
                .isEqualTo(7777);
    }

    @Test
    void notifies_listener_once_per_command_on_change() {
        List<String> notifications = new ArrayList<>();
        settings.onChange(
                List.of("bind", "port"),
                updated -> notifications.add("port " + updated.network().port()));
        settings.onChange(
                List.of("hz"), updated -> notifications.add("hz " + updated.server().hz()));

        settings.set(List.of("port", "7000", "bind", "127.0.0.2", "timeout", "9"), localContext());
        settings.set(List.of("port", "7000", "hz", "20"), localContext());

        assertThat(notifications).containsExactly("port 7000", "hz 20");
    }

    @Test
    void rolls_back_if_listener_rejects_change() {
        List<Long> limits = new ArrayList<>();
        settings.onChange(
                List.of("maxclients"), updated -> limits.add(updated.network().maxclients()));
        settings.onChange(
                List.of("port"),
                updated -> {
                    if (updated.network().port() == 7000) {
                        throw ConfigException.rejected(
                                "Unable to listen on this port. Check server logs.");
                    }
                });

        assertThatThrownBy(() ->
                        settings.set(List.of("maxclients", "9", "port", "7000"), localContext()))
                .hasMessage(
                        "CONFIG SET failed (possibly related to argument 'port') - Unable to listen on this port. Check server logs.");
        assertThat(limits).containsExactly(9L, 10000L);
        assertThat(settings.get(List.of("maxclients", "port")))
                .isEqualTo(Map.of("maxclients", "10000", "port", "6379"));
        assertThat(settings.network().port()).isEqualTo(6379);
    }

    @Test
    void assign_changes_immutable_replicaof() {
        settings.assign("replicaof", "localhost", "7000");
        assertThat(settings.replication().master()).contains(new HostPort("localhost", 7000));
        assertThat(settings.get(List.of("slaveof"))).isEqualTo(Map.of("slaveof", "localhost 7000"));

        settings.assign("replicaof", "no", "one");
        assertThat(settings.replication().master()).isEmpty();
    }

    @Test
    void password_directives_are_marked_sensitive() {
        assertThat(
                        Directives.ALL.stream()
                                .filter(d -> d.is(Directive.Trait.SENSITIVE))
                                .map(Directive::name))
                .containsExactly(
                        "requirepass",
                        "masterauth",
                        "masteruser",
                        "tls-key-file-pass",
                        "tls-client-key-file-pass");
    }

    private void assertTranscript(String transcript) {
        List<String> lines = transcript.lines().toList();
        for (int i = 0; i < lines.size(); i += 2) {
            List<String> tokens = List.of(lines.get(i).substring(2).split(" "));
            assertThat(execute(tokens)).as(lines.get(i)).isEqualTo(lines.get(i + 1));
        }
    }

    private String execute(List<String> tokens) {
        List<String> arguments = tokens.subList(2, tokens.size());
        if (tokens.get(1).equals("GET")) {
            Map<String, String> matches = settings.get(arguments);
            if (matches.isEmpty()) return "(empty)";
            return matches.entrySet().stream()
                    .map(entry -> entry.getKey() + " " + entry.getValue())
                    .collect(Collectors.joining(", "));
        }
        try {
            settings.set(arguments, localContext());
            return "OK";
        } catch (ConfigException e) {
            return e.code() + " " + e.text();
        }
    }

    private static Settings loadSettings(String... options) {
        return RedisConf.read(
                        CommandLine.parse(List.of(options)),
                        InMemoryConfigFiles.empty(),
                        _ -> false)
                .settings();
    }

    private static Settings.SetContext localContext() {
        return new Settings.SetContext(true, false);
    }
}
