package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/// Tests a cluster of three redis-servers and three Hearsay nodes, created and changed with
/// redis-cli.
///
/// Two masters are Hearsay nodes with a Redis replica each. The third master is a redis-server with
/// a Hearsay replica.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class MixedClusterIT {

    private static final int KEY_COUNT = 300;

    private final List<RealNode> hearsayNodes = new ArrayList<>();
    private final List<RedisProcess> redisServers = new ArrayList<>();

    @BeforeAll
    void createCluster() throws Exception {
        RedisTools.run("redis-cli", "--version").assertSuccess();
        for (int i = 0; i < 3; i++) {
            hearsayNodes.add(RealNode.startClustered());
            redisServers.add(RedisProcess.startClustered());
        }
        runClusterCommand(
                "create",
                address(hearsayPort(0)),
                address(redisPort(0)),
                address(hearsayPort(1)),
                "--cluster-yes");
        addReplica(redisPort(1), hearsayPort(0));
        addReplica(hearsayPort(2), redisPort(0));
        addReplica(redisPort(2), hearsayPort(1));
        awaitHealth();
        assertThat(runForEachKey(hearsayPort(0), i -> "SET key:" + i + " " + i))
                .hasSize(KEY_COUNT)
                .containsOnly("OK");
    }

    @AfterAll
    void stopCluster() {
        for (var node : hearsayNodes) node.close();
        for (var server : redisServers) server.close();
    }

    @Test
    @Order(1)
    void publish_reaches_subscribers_on_all_nodes() throws Exception {
        for (int publisherPort : List.of(hearsayPort(0), redisPort(0))) {
            var subscribers = new ArrayList<Subscription>();
            for (int port : ports()) subscribers.add(new Subscription(port, "SUBSCRIBE news"));
            call(publisherPort, "PUBLISH news from-" + publisherPort);
            for (var subscriber : subscribers) {
                subscriber.awaitLine("from-" + publisherPort);
                subscriber.close();
            }
        }
    }

    /// Slots 0 to 5460 have a Hearsay master and a Redis replica; slots 5461 to 10922 have the
    /// reverse.
    @Test
    @Order(2)
    void spublish_reaches_subscribers_on_replica() throws Exception {
        // The slots are 5061 for bar, 866 for hello, and 9842 for a{1}.
        try (var redisSubscriber = new Subscription(redisPort(1), "SSUBSCRIBE bar");
                var hearsaySubscriber = new Subscription(hearsayPort(2), "SSUBSCRIBE a{1}")) {
            call(hearsayPort(0), "SPUBLISH bar by-ours");
            call(redisPort(0), "SPUBLISH a{1} by-theirs");
            redisSubscriber.awaitLine("by-ours");
            hearsaySubscriber.awaitLine("by-theirs");
        }
    }

    @Test
    @Order(3)
    void slots_move_both_ways_with_their_keys() throws Exception {
        reshard(hearsayPort(0), redisPort(0), 200);
        reshard(redisPort(0), hearsayPort(1), 200);
        awaitHealth();
        assertAllKeysPresent();
    }

    @Test
    @Order(4)
    void manual_failover_works_across_implementations() throws Exception {
        for (int replica : List.of(redisPort(1), hearsayPort(2))) {
            assertThat(call(replica, "CLUSTER FAILOVER")).isEqualTo("OK");
            Eventually.holds(() -> assertThat(role(replica)).isEqualTo("master"));
        }
        for (int oldMaster : List.of(hearsayPort(0), redisPort(0)))
            Eventually.holds(() -> assertThat(role(oldMaster)).isEqualTo("slave"));
        awaitHealth();
        assertAllKeysPresent();
    }

    /// At this point, the first shard's master is a redis-server and the second shard's is a
    /// Hearsay node.
    @Test
    @Order(5)
    void automatic_failover_works_across_implementations() throws Exception {
        redisServers.get(1).kill();
        Eventually.holds(() -> assertThat(role(hearsayPort(0))).isEqualTo("master"));
        awaitServing();
        redisServers.get(1).start();
        awaitHealth();

        hearsayNodes.get(2).stop();
        Eventually.holds(() -> assertThat(role(redisPort(0))).isEqualTo("master"));
        awaitServing();
        hearsayNodes.get(2).restart();
        awaitHealth();
        assertAllKeysPresent();
    }

    private void addReplica(int replica, int master) throws Exception {
        runClusterCommand(
                "add-node",
                address(replica),
                address(master),
                "--cluster-slave",
                "--cluster-master-id",
                call(master, "CLUSTER MYID"));
    }

    private void reshard(int from, int to, int slotCount) throws Exception {
        runClusterCommand(
                "reshard",
                address(from),
                "--cluster-from",
                call(from, "CLUSTER MYID"),
                "--cluster-to",
                call(to, "CLUSTER MYID"),
                "--cluster-slots",
                Integer.toString(slotCount),
                "--cluster-yes");
        Eventually.holds(() ->
                assertThat(
                                RedisTools.run("redis-cli", "--cluster", "check", address(from))
                                        .exitCode())
                        .isZero());
    }

    private static void runClusterCommand(String subcommand, String... arguments) throws Exception {
        var args = new ArrayList<Object>(List.of("--cluster", subcommand));
        args.addAll(List.of(arguments));
        RedisTools.run("redis-cli", args.toArray()).assertSuccess();
    }

    private void assertAllKeysPresent() throws Exception {
        assertThat(runForEachKey(hearsayPort(1), i -> "GET key:" + i))
                .isEqualTo(IntStream.range(0, KEY_COUNT).mapToObj(Integer::toString).toList());
    }

    /// Runs one command per key in a single redis-cli that starts at the port and follows
    /// redirections, and returns its output.
    private static List<String> runForEachKey(int port, IntFunction<String> command)
            throws Exception {
        var input = new StringBuilder();
        for (int i = 0; i < KEY_COUNT; i++) input.append(command.apply(i)).append('\n');
        var bytes = input.toString().getBytes(StandardCharsets.US_ASCII);
        return RedisTools.runWithInput(bytes, "redis-cli", "-c", "--raw", "-p", port)
                .assertSuccess()
                .lines()
                .filter(line -> !line.startsWith("-> Redirected "))
                .toList();
    }

    /// Waits until all six nodes know each other and their roles, and every replica is in sync.
    private void awaitHealth() {
        Eventually.holds(() -> {
            for (int port : ports()) {
                assertServing(port);
                var nodes = call(port, "CLUSTER NODES");
                assertThat(nodes.lines())
                        .hasSize(6)
                        .noneMatch(line -> line.contains("fail") || line.contains("handshake"));
                assertThat(nodes.lines().filter(line -> line.contains("slave "))).hasSize(3);
                try (var client = BlockingClient.to("127.0.0.1", port)) {
                    var replication = client.callForFields("INFO replication");
                    if (replication.getOrDefault("role", "").equals("slave"))
                        assertThat(replication).containsEntry("master_link_status", "up");
                }
            }
        });
    }

    private void awaitServing() {
        Eventually.holds(() -> assertServing(hearsayPort(1)));
    }

    private static void assertServing(int port) throws Exception {
        assertThat(call(port, "CLUSTER INFO"))
                .contains("cluster_state:ok", "cluster_slots_ok:16384");
    }

    private static String role(int port) throws Exception {
        try (var client = BlockingClient.to("127.0.0.1", port)) {
            return String.valueOf(client.callForFields("INFO replication").get("role"));
        }
    }

    private static String call(int port, String command) throws Exception {
        try (var client = BlockingClient.to("127.0.0.1", port)) {
            return client.callForText(command);
        }
    }

    private List<Integer> ports() {
        return IntStream.range(0, 3)
                .boxed()
                .flatMap(i -> List.of(hearsayPort(i), redisPort(i)).stream())
                .toList();
    }

    private int hearsayPort(int i) {
        return hearsayNodes.get(i).port();
    }

    private int redisPort(int i) {
        return redisServers.get(i).port();
    }

    private static String address(int port) {
        return "127.0.0.1:" + port;
    }

    /// A subscriber. The subscription is confirmed when the constructor returns.
    private static final class Subscription implements AutoCloseable {

        private static final int TIMEOUT_MILLIS = 60_000;

        private final Socket socket;
        private final BufferedReader reader;

        Subscription(int port, String command) throws IOException {
            socket = new Socket("127.0.0.1", port);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            reader =
                    new BufferedReader(
                            new InputStreamReader(
                                    socket.getInputStream(), StandardCharsets.US_ASCII));
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
            awaitLine(":1");
        }

        void awaitLine(String expected) throws IOException {
            var received = new ArrayList<String>();
            while (!received.contains(expected)) {
                var line = reader.readLine();
                assertThat(line).as("after %s", received).isNotNull();
                received.add(line);
            }
        }

        @Override
        public void close() {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
