package hearsay.client.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.RealServers;
import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Reply;
import hearsay.node.host.FreePorts;
import hearsay.tiers.ExternalTools;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests failovers against a real Redis master, two replicas and three sentinels.
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Execution(ExecutionMode.CONCURRENT)
class RealSentinelIT {

    private static final String MASTER_NAME = "trio";
    private static final String LOOP_NAME = "real-sentinel-test";

    private final RealServers servers = new RealServers();
    private final List<Endpoint> sentinels = new ArrayList<>();
    private Endpoint master = new Endpoint("127.0.0.1", 1);

    @BeforeAll
    static void requireServers() {
        ExternalTools.require("redis-server");
        ExternalTools.require("redis-sentinel");
    }

    @BeforeEach
    void startServers() {
        master = servers.start("redis-server", "--appendonly no", "--enable-debug-command yes");
        for (int i = 0; i < 2; i++)
            servers.start(
                    "redis-server",
                    "--replicaof 127.0.0.1 " + master.port(),
                    "--repl-diskless-sync-delay 0");
        for (int i = 0; i < 3; i++) sentinels.add(sentinel());
        eventually(() -> hasDiscoveredAll(sentinels.getFirst()));
    }

    @AfterEach
    void stopServers() {
        servers.close();
    }

    @AfterAll
    static void closeLoop() {
        NettyLoop.close(LOOP_NAME);
    }

    @Test
    void follows_failover_after_master_is_killed() throws Exception {
        try (var client = open()) {
            assertThat(client.master()).isEqualTo(master);
            assertThat(client.call("SET", "foo", "1").text()).isEqualTo("OK");
            eventually(() -> client.call("WAIT", "2", "100").equals(new Reply.Int(2)));
            BlockingQueue<String> messages = new LinkedBlockingQueue<>();
            Subscriber.Listener listener =
                    (_, message) -> messages.add(new String(message, StandardCharsets.UTF_8));
            await(client.subscriber(listener).subscribe("news"));

            servers.kill(master);
            var longTimeout = RequestOptions.NONE.asIdempotent().within(TimeLimit.ofSeconds(30));
            assertThat(client.call(longTimeout, "SET", "foo", "2").text()).isEqualTo("OK");
            assertThat(client.master()).isNotEqualTo(master);
            assertThat(client.call("GET", "foo").text()).isEqualTo("2");
            assertThat(client.metrics().met(ErrorKind.CONNECT)).isPositive();
            eventually(() -> {
                client.call("PUBLISH", "news", "again");
                return messages.contains("again");
            });
        }
    }

    @Test
    void blocked_request_survives_or_reports_manual_failover() throws Exception {
        try (var client = open()) {
            client.call("SET", "foo", "1");
            var popped = client.send("BLPOP", "list", "60");
            var reply = call(sentinels.get(1), "SENTINEL", "FAILOVER", MASTER_NAME);
            assertThat(reply.text()).isEqualTo("OK");
            eventually(() -> !client.master().equals(master));
            var idempotent = RequestOptions.NONE.asIdempotent();
            assertThat(client.call(idempotent, "RPUSH", "list", "x").pretty())
                    .startsWith("(integer)");
            // The request was either unblocked (UNBLOCKED) and retried, or lost its connection and
            // reports that.
            try {
                assertThat(popped.toCompletableFuture().get(60, TimeUnit.SECONDS).pretty())
                        .contains("x");
            } catch (ExecutionException e) {
                assertThat(e).hasMessageContaining("it may have been executed");
            }
        }
    }

    @Test
    void replicas_serve_read_only_commands() {
        try (var client = open()) {
            eventually(() -> {
                client.dispatcher().onLoop(() -> client.dispatcher().refresh(null), () -> {});
                return client.replicas().size() == 2;
            });
            client.call("SET", "foo", "1");
            eventually(() -> client.call("WAIT", "2", "100").equals(new Reply.Int(2)));
            var fromReplica = RequestOptions.NONE.readingFrom(ReadFrom.REPLICA);
            eventually(() -> client.call(fromReplica, "GET", "foo").pretty().equals("\"1\""));
            var dbSize = client.send(fromReplica, "DBSIZE");
            assertThat(await(dbSize)).isEqualTo(new Reply.Int(1));
        }
    }

    @Test
    void open_fails_for_unknown_master_or_unreachable_sentinels() {
        assertThatThrownBy(() -> await(openAsync("nobody", sentinels)))
                .hasCauseInstanceOf(RequestFailed.class)
                .hasMessageContaining("no master named nobody: ")
                .hasMessageContaining("does not monitor a master with that name");
        var unreachable = List.of(new Endpoint("127.0.0.1", FreePorts.reserve()));
        assertThatThrownBy(() -> await(openAsync(MASTER_NAME, unreachable)))
                .hasCauseInstanceOf(RequestFailed.class)
                .hasMessageContaining("cannot connect");
    }

    private Endpoint sentinel() {
        var config =
                servers.writeTempFile(
                        "sentinel.conf",
                        """
                        sentinel monitor %s 127.0.0.1 %d 2
                        sentinel down-after-milliseconds %s 1000
                        sentinel failover-timeout %s 5000
                        """
                                .formatted(MASTER_NAME, master.port(), MASTER_NAME, MASTER_NAME));
        return servers.start("redis-sentinel", config.toString());
    }

    private boolean hasDiscoveredAll(Endpoint sentinel) {
        var reply = call(sentinel, "SENTINEL", "MASTER", MASTER_NAME).pretty();
        return reply.contains("\"num-slaves\" => \"2\"")
                && reply.contains("\"num-other-sentinels\" => \"2\"");
    }

    private static Reply call(Endpoint endpoint, String... args) {
        var ports = NettyLoop.ports(LOOP_NAME);
        try (var connection = await(Connection.open(endpoint, ConnectionSettings.DEFAULT, ports))) {
            return await(connection.send(args));
        }
    }

    private SentinelClient open() {
        return await(openAsync(MASTER_NAME, sentinels));
    }

    private static CompletionStage<SentinelClient> openAsync(
            String name, List<Endpoint> sentinels) {
        return SentinelClient.open(
                name,
                sentinels,
                ConnectionSettings.DEFAULT,
                ConnectionSettings.DEFAULT,
                new RetryPolicy(1_000, 10, 200, TimeLimit.ofSeconds(15)),
                new SplittableRandom(1));
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    /// Polls until the condition holds, because there is no notification to wait for.
    private static void eventually(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("timed out after 30 seconds").isLessThan(deadline);
            LockSupport.parkNanos(20_000_000);
        }
    }
}
