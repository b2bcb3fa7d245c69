package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.ErrorKind;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.Subscriber;
import hearsay.gossip.routing.HashSlot;
import hearsay.tiers.Eventually;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// redis-cli moves slots between two masters while the Hearsay client increments counters and
/// writes and reads key pairs, mostly in those slots. No operation may fail. Runs against both
/// Redis and Hearsay nodes.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReshardUnderLoadIT {

    /// Number of slots moved; redis-cli takes the first master's lowest ones.
    private static final int MOVED_SLOT_COUNT = 100;

    private static final int COUNTER_COUNT = 24;
    private static final int PAIR_COUNT = 12;

    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final AtomicLong operationCount = new AtomicLong();
    private final AtomicBoolean stopRequested = new AtomicBoolean();

    @Test
    void no_operation_fails_during_redis_reshard() throws Exception {
        try (var servers = RedisServerCluster.startClustered(3)) {
            reshardUnderLoad(servers.ports());
        }
    }

    @Test
    void no_operation_fails_during_hearsay_reshard() throws Exception {
        try (var cluster = OneJvmCluster.start(3, 0)) {
            reshardUnderLoad(cluster.ports());
        }
    }

    private void reshardUnderLoad(List<Integer> ports) throws Exception {
        var seeds = ports.stream().map(port -> new Endpoint("127.0.0.1", port)).toList();
        var clientFuture =
                ClusterClient.open(
                        seeds,
                        ConnectionSettings.DEFAULT,
                        RetryPolicy.DEFAULT,
                        new SplittableRandom(1));
        try (var client = clientFuture.toCompletableFuture().join()) {
            var received = new ConcurrentLinkedQueue<String>();
            var channel = nameInSlot("channel", 5);
            subscribe(client, channel, received);
            var workers =
                    IntStream.range(0, COUNTER_COUNT + PAIR_COUNT)
                            .mapToObj(i ->
                                    i < COUNTER_COUNT
                                            ? startCounterWorker(client, i)
                                            : startPairWorker(client, i))
                            .toArray(CompletableFuture<?>[]::new);
            Eventually.holds(() -> assertThat(operationCount.get()).isGreaterThan(1_000));
            var reshardOutput = reshard(ports);
            stopRequested.set(true);
            CompletableFuture.allOf(workers).join();

            assertThat(errors).isEmpty();
            assertThat(reshardOutput)
                    .contains("Moving slot 0 from", "Moving slot " + (MOVED_SLOT_COUNT - 1));
            var metrics = client.metrics();
            assertThat(metrics.failures()).as(metrics.toString()).isZero();
            assertThat(metrics.met(ErrorKind.ASK)).as(metrics.toString()).isPositive();
            assertThat(metrics.met(ErrorKind.MOVED)).as(metrics.toString()).isPositive();
            assertThat(client.slots().master(5)).isEqualTo(seeds.get(1));
            Eventually.holds(() -> {
                client.call("SPUBLISH", channel, "still there");
                assertThat(received).contains("still there");
            });
        }
    }

    private static String reshard(List<Integer> ports) throws Exception {
        return RedisTools.run(
                        "redis-cli",
                        "--cluster",
                        "reshard",
                        "127.0.0.1:" + ports.get(0),
                        "--cluster-from",
                        id(ports.get(0)),
                        "--cluster-to",
                        id(ports.get(1)),
                        "--cluster-slots",
                        MOVED_SLOT_COUNT,
                        "--cluster-yes")
                .assertSuccess();
    }

    private static String id(int port) throws Exception {
        try (var connection = BlockingClient.to("127.0.0.1", port)) {
            return connection.callForText("CLUSTER MYID");
        }
    }

    private static void subscribe(ClusterClient client, String channel, Queue<String> received) {
        Subscriber.Listener listener =
                (_, message) -> received.add(new String(message, StandardCharsets.UTF_8));
        client.subscriber(listener).subscribeSharded(channel).toCompletableFuture().join();
    }

    /// Increments a counter repeatedly and checks that no increment is duplicated or lost.
    private CompletableFuture<Void> startCounterWorker(ClusterClient client, int number) {
        var done = new CompletableFuture<Void>();
        incrementLoop(
                client, nameInSlot("counter", number * MOVED_SLOT_COUNT / COUNTER_COUNT), 1, done);
        return done;
    }

    private void incrementLoop(
            ClusterClient client, String key, long next, CompletableFuture<Void> done) {
        client.send("INCR", key)
                .whenComplete((reply, failure) -> {
                    operationCount.incrementAndGet();
                    if (failure != null || !reply.equals(new Reply.Int(next)))
                        errors.add("INCR " + key + " to " + next + ": " + reply + " " + failure);
                    if (stopRequested.get() || failure != null) done.complete(null);
                    else incrementLoop(client, key, next + 1, done);
                });
    }

    /// Writes two keys of one slot with MSET and reads them back with MGET.
    private CompletableFuture<Void> startPairWorker(ClusterClient client, int number) {
        var done = new CompletableFuture<Void>();
        writeLoop(client, "{" + nameInSlot("pair", number * MOVED_SLOT_COUNT / 40) + "}", 1, done);
        return done;
    }

    private void writeLoop(
            ClusterClient client, String tag, long next, CompletableFuture<Void> done) {
        var value = Long.toString(next);
        client.send("MSET", tag + 1, value, tag + 2, value)
                .thenCompose(_ -> client.send("MGET", tag + 1, tag + 2))
                .whenComplete((reply, failure) -> {
                    operationCount.addAndGet(2);
                    if (failure != null
                            || !reply.items().stream().map(Reply::text).allMatch(value::equals))
                        errors.add("MGET " + tag + " of " + value + ": " + reply + " " + failure);
                    if (stopRequested.get() || failure != null) done.complete(null);
                    else writeLoop(client, tag, next + 1, done);
                });
    }

    /// Returns a name that hashes to this slot.
    private static String nameInSlot(String prefix, int slot) {
        for (int i = 0; ; i++) {
            var name = prefix + i;
            if (HashSlot.of(name.getBytes(StandardCharsets.US_ASCII)) == slot) return name;
        }
    }
}
