package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// A master, two replicas and three Sentinels, each a separate Hearsay or Redis process.
///
/// Nodes and Sentinels are each numbered 0 to 2. Node 0 is the initial master.
final class SentinelDeployment implements AutoCloseable {

    enum Kind {
        OURS,
        REDIS
    }

    static final String MASTER_NAME = "mymaster";
    static final int DOWN_AFTER_MILLIS = 2000;

    /// Startup timeout, generous enough for JVMs on a busy machine.
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

    private static final String HOST = "127.0.0.1";

    /// The processes are too short-lived for the optimizing compiler to pay off.
    private static final List<String> JVM_OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-Xmx64m");

    /// A process that can be killed and restarted.
    private static final class Member {
        final Kind kind;
        final int port;
        final Path directory;
        final Path conf;
        final boolean sentinel;
        Process process;

        Member(Kind kind, int port, Path directory, Path conf, boolean sentinel)
                throws IOException {
            this.kind = kind;
            this.port = port;
            this.directory = directory;
            this.conf = conf;
            this.sentinel = sentinel;
            this.process = start();
        }

        Process start() throws IOException {
            var node = kind == Kind.REDIS ? NodeKind.REDIS_SERVER : NodeKind.HEARSAY;
            var program = sentinel ? node.sentinel() : node;
            var command = program.command(List.of(conf), JVM_OPTIONS);
            process =
                    new ProcessBuilder(command)
                            .directory(directory.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                            .start();
            return process;
        }

        Path log() {
            return directory.resolve("output.log");
        }

        void kill() throws InterruptedException {
            process.destroyForcibly();
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        }
    }

    private final List<Member> nodes = new ArrayList<>();
    private final List<Member> sentinels = new ArrayList<>();

    /// Starts all processes and waits until every Sentinel knows the replicas and the other
    /// Sentinels.
    ///
    /// @param extraLines extra lines for every node's redis.conf
    static SentinelDeployment of(List<Kind> nodes, List<Kind> sentinels, String... extraLines)
            throws Exception {
        if (nodes.contains(Kind.REDIS)) RedisTools.run("redis-server", "--version");
        if (sentinels.contains(Kind.REDIS)) RedisTools.run("redis-sentinel", "--version");
        var deployment = new SentinelDeployment();
        try {
            deployment.startNodes(nodes, List.of(extraLines));
            deployment.startSentinels(sentinels);
            return deployment;
        } catch (AssertionError | Exception e) {
            var logText = deployment.logs();
            deployment.close();
            throw new AssertionError(e.getMessage() + "\n" + logText, e);
        }
    }

    private void startNodes(List<Kind> kinds, List<String> extraLines) throws Exception {
        for (var kind : kinds) {
            int port = FreePorts.reserveWithBuses();
            var lines = new ArrayList<>(List.of("port " + port, "bind " + HOST, "save \"\""));
            lines.addAll(List.of("repl-diskless-sync-delay 0", "repl-ping-replica-period 1"));
            lines.addAll(extraLines);
            if (!nodes.isEmpty()) lines.add("replicaof " + HOST + " " + nodes.getFirst().port);
            nodes.add(startMember(kind, port, "redis.conf", lines, false));
        }
        for (int i = 1; i < nodes.size(); i++) {
            int replica = i;
            Eventually.holds(() ->
                    assertThat(replicationField(replica, "master_link_status")).isEqualTo("up"));
        }
    }

    private void startSentinels(List<Kind> kinds) throws Exception {
        for (var kind : kinds) {
            int port = FreePorts.reserveWithBuses();
            var monitor = MASTER_NAME + " " + HOST + " " + nodes.getFirst().port + " 2";
            var lines =
                    List.of(
                            "port " + port,
                            "bind " + HOST,
                            "sentinel monitor " + monitor,
                            "sentinel down-after-milliseconds "
                                    + MASTER_NAME
                                    + " "
                                    + DOWN_AFTER_MILLIS,
                            "sentinel failover-timeout " + MASTER_NAME + " 20000");
            sentinels.add(startMember(kind, port, "sentinel.conf", lines, true));
        }
        for (int i = 0; i < sentinels.size(); i++) {
            int index = i;
            Eventually.holdsWithin(
                    STARTUP_TIMEOUT,
                    () -> {
                        var master = sentinel(index, "INFO sentinel");
                        assertThat(master).contains("status=ok,", "slaves=2,sentinels=3");
                    });
        }
    }

    private static Member startMember(
            Kind kind, int port, String file, List<String> lines, boolean sentinel)
            throws IOException {
        var directory = RealNode.createTempDirectory();
        var conf = directory.resolve(file);
        Files.write(conf, lines);
        Files.writeString(conf, "dir " + directory + "\n", java.nio.file.StandardOpenOption.APPEND);
        return new Member(kind, port, directory, conf, sentinel);
    }

    int port(int node) {
        return nodes.get(node).port;
    }

    int sentinelPort(int sentinel) {
        return sentinels.get(sentinel).port;
    }

    /// Returns `host:port` of every Sentinel.
    List<String> sentinelAddresses() {
        return sentinels.stream().map(s -> HOST + ":" + s.port).toList();
    }

    /// Kills a node with SIGKILL.
    void kill(int node) throws InterruptedException {
        nodes.get(node).kill();
    }

    void restart(int node) throws IOException {
        nodes.get(node).start();
    }

    void killSentinel(int sentinel) throws InterruptedException {
        sentinels.get(sentinel).kill();
    }

    void restartSentinel(int sentinel) throws IOException {
        sentinels.get(sentinel).start();
    }

    Path nodeConf(int node) {
        return nodes.get(node).conf;
    }

    Path sentinelConf(int sentinel) {
        return sentinels.get(sentinel).conf;
    }

    /// Sends a command to a node and returns the reply formatted as by redis-cli.
    String node(int node, String command) throws Exception {
        return call(nodes.get(node), command);
    }

    String sentinel(int sentinel, String command) throws Exception {
        return call(sentinels.get(sentinel), command);
    }

    /// Returns a field of a node's `INFO replication`.
    String replicationField(int node, String name) throws Exception {
        try (var client = BlockingClient.to(HOST, nodes.get(node).port)) {
            return String.valueOf(client.callForFields("INFO replication").get(name));
        }
    }

    /// Returns the master's port according to a Sentinel.
    int masterPort(int sentinel) throws Exception {
        try (var client = BlockingClient.to(HOST, sentinels.get(sentinel).port)) {
            var address = client.call("SENTINEL get-master-addr-by-name " + MASTER_NAME);
            var tokens = address.pretty().replaceAll("[^0-9.\\n ]", " ").strip().split("\\s+");
            return Integer.parseInt(tokens[tokens.length - 1]);
        }
    }

    /// Waits until all Sentinels report the same candidate as the master, and returns it.
    int awaitMasterAmong(List<Integer> candidates) {
        return Eventually.get(() -> {
            int port = masterPort(0);
            for (int i = 1; i < sentinels.size(); i++) {
                assertThat(masterPort(i)).isEqualTo(port);
            }
            for (int candidate : candidates) if (port(candidate) == port) return candidate;
            throw new AssertionError("the master is still on " + port);
        });
    }

    /// Prevents further failovers: on a busy machine, the new master may be unresponsive for longer
    /// than [#DOWN_AFTER_MILLIS].
    void preventFailover() throws Exception {
        var command = "SENTINEL SET " + MASTER_NAME + " down-after-milliseconds 60000";
        for (int i = 0; i < sentinels.size(); i++) assertThat(sentinel(i, command)).isEqualTo("OK");
    }

    /// Waits until a node replicates the given master and is in sync.
    void awaitReplicaOf(int replica, int master) throws IOException {
        try {
            Eventually.holds(() -> {
                assertThat(replicationField(replica, "master_port"))
                        .isEqualTo(Integer.toString(port(master)));
                assertThat(replicationField(replica, "master_link_status")).isEqualTo("up");
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + logs(), e);
        }
    }

    private static String call(Member member, String command) throws Exception {
        try (var client = BlockingClient.to(HOST, member.port)) {
            return client.call(command).pretty();
        }
    }

    /// Returns the tail of every process's log, for failure messages.
    String logs() throws IOException {
        var output = new StringBuilder();
        for (var group : List.of(nodes, sentinels)) {
            for (var member : group) {
                output.append(
                        String.format(Locale.ROOT, "--- %s on %d\n", member.conf, member.port));
                var logText = Files.readString(member.log());
                output.append(logText.substring(Math.max(0, logText.length() - 4000)));
            }
        }
        return output.toString();
    }

    @Override
    public void close() {
        for (var group : List.of(sentinels, nodes)) {
            for (var member : group) member.process.destroyForcibly();
        }
        for (var group : List.of(sentinels, nodes)) {
            for (var member : group) {
                member.process.onExit().join();
                RealNode.deleteRecursively(member.directory);
            }
        }
    }
}
