package hearsay.simulations.simulator.load.workload;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.Subscriber;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Tests a subscriber against a cluster of scripted nodes. One node owns all slots, and the owner
/// changes during the tests.
class SubscriberInVirtualTimeTest {

    private static final long MILLI = 1_000_000;

    private final EventQueue eventQueue = new EventQueue();
    private final FakeNetwork network = new FakeNetwork(eventQueue, MILLI);
    private final List<String> events = new ArrayList<>();
    private final FakeNode firstNode = node(7000);
    private final FakeNode secondNode = node(7001);
    private int ownerPort = 7000;
    private boolean silent;
    private ConnectionSettings settings = ConnectionSettings.DEFAULT;

    @Test
    void receives_channel_pattern_and_shard_messages() {
        var subscriber = open().subscriber(new RecordingListener());
        subscriber.subscribe("news");
        subscriber.subscribePattern("n*");
        subscriber.subscribeSharded("orders");
        runFor(20);
        firstNode.broadcast(pushMessage("message", "news", "1"));
        firstNode.broadcast(pushMessage("pmessage", "n*", "news", "1"));
        firstNode.broadcast(pushMessage("smessage", "orders", "2"));
        runFor(5);
        assertThat(events).containsExactly("news: 1", "n* news: 1", "orders: 2");
        assertThat(firstNode.requests())
                .containsSubsequence("SUBSCRIBE news", "PSUBSCRIBE n*", "SSUBSCRIBE orders");
    }

    @Test
    void receives_messages_over_resp2() {
        settings = ConnectionSettings.DEFAULT.withProtocol(2);
        var subscriber = open().subscriber(new RecordingListener());
        subscriber.subscribe("news");
        runFor(20);
        firstNode.broadcast(pushMessage("message", "news", "1").replace('>', '*'));
        runFor(5_000);
        assertThat(events).containsExactly("news: 1");
        assertThat(firstNode.requests()).contains("SUBSCRIBE news", "PING");
    }

    @Test
    void resubscribes_shard_channel_when_slot_moves() {
        var subscriber = open().subscriber(new RecordingListener());
        subscriber.subscribeSharded("orders");
        runFor(20);
        ownerPort = 7001;
        firstNode.broadcast(">3\r\n$12\r\nsunsubscribe\r\n$6\r\norders\r\n:0\r\n");
        runFor(200);
        secondNode.broadcast(pushMessage("smessage", "orders", "1"));
        runFor(5);
        assertThat(events)
                .containsExactly(
                        "orders interrupted: its slot has moved", "orders resumed", "orders: 1");
        assertThat(secondNode.requests()).containsOnlyOnce("SSUBSCRIBE orders");
    }

    @Test
    void follows_moved_despite_stale_slot_map() {
        var client = open();
        ownerPort = 7001;
        var subscriber = client.subscriber(new RecordingListener());
        var confirmed = subscriber.subscribeSharded("orders").toCompletableFuture();
        runFor(200);
        assertThat(confirmed).isCompleted();
        secondNode.broadcast(pushMessage("smessage", "orders", "1"));
        runFor(5);
        assertThat(events).containsExactly("orders: 1");
        assertThat(firstNode.requests()).containsOnlyOnce("SSUBSCRIBE orders");
    }

    @Test
    void resubscribes_at_new_master_after_failover() {
        var subscriber = open().subscriber(new RecordingListener());
        subscriber.subscribe("news");
        subscriber.subscribeSharded("orders");
        runFor(20);
        network.stopListening(7000);
        network.reset(7000);
        runFor(500);
        ownerPort = 7001;
        runFor(1_000);
        secondNode.broadcast(pushMessage("message", "news", "1"));
        secondNode.broadcast(pushMessage("smessage", "orders", "2"));
        runFor(5);
        assertThat(events)
                .containsExactly(
                        "news interrupted: the connection broke",
                        "orders interrupted: the connection broke",
                        "news resumed",
                        "orders resumed",
                        "news: 1",
                        "orders: 2");
    }

    @Test
    void resubscribes_elsewhere_when_node_is_unresponsive() {
        var subscriber = open().subscriber(new RecordingListener());
        subscriber.subscribe("news");
        runFor(20);
        silent = true;
        ownerPort = 7001;
        runFor(3_900);
        assertThat(events).isEmpty();
        runFor(2_500);
        assertThat(events)
                .containsExactly("news interrupted: the connection broke", "news resumed");
        assertThat(secondNode.requests()).contains("SUBSCRIBE news");
    }

    @Test
    void rejected_subscription_fails_without_retry() {
        var subscriber = open().subscriber(new RecordingListener());
        var refused = subscriber.subscribe("secret").toCompletableFuture();
        var allowed = subscriber.subscribe("news").toCompletableFuture();
        runFor(1_000);
        assertThat(refused).isCompletedExceptionally();
        assertThat(allowed).isCompleted();
        assertThat(firstNode.requests()).containsOnlyOnce("SUBSCRIBE secret");
    }

    @Test
    void does_not_resubscribe_unsubscribed_channel() {
        var client = open();
        var subscriber = client.subscriber(new RecordingListener());
        subscriber.subscribe("news");
        subscriber.subscribe("sports");
        runFor(20);
        subscriber.unsubscribe("news");
        runFor(20);
        network.reset(7000);
        runFor(500);
        assertThat(firstNode.requests()).containsOnlyOnce("SUBSCRIBE news", "UNSUBSCRIBE news");
        assertThat(firstNode.requests().stream().filter("SUBSCRIBE sports"::equals)).hasSize(2);
        client.close();
        assertThat(subscriber.subscribe("late").toCompletableFuture()).isCompletedExceptionally();
        runFor(10_000);
        assertThat(eventQueue.runNext()).isFalse();
    }

    private FakeNode node(int port) {
        var node =
                new FakeNode(request -> {
                    if (silent && port == 7000) return "";
                    return switch (request.getFirst()) {
                        case "CLUSTER" -> FakeNode.allSlotsAt(ownerPort);
                        case "HELLO" -> "%0\r\n";
                        case "PING" -> "+PONG\r\n";
                        case "SSUBSCRIBE" ->
                                port == ownerPort
                                        ? confirmation(request)
                                        : "-MOVED %d 10.0.0.1:%d\r\n"
                                                .formatted(HashSlot.of("orders"), ownerPort);
                        default ->
                                request.contains("secret")
                                        ? "-NOPERM No permissions to access a channel\r\n"
                                        : confirmation(request);
                    };
                });
        network.listen(port, node);
        return node;
    }

    private String confirmation(List<String> request) {
        var typePrefix = settings.protocol() == 3 ? ">" : "*";
        var kind = request.getFirst().toLowerCase(java.util.Locale.ROOT);
        var channel = request.get(1);
        return typePrefix + "3\r\n" + bulk(kind) + bulk(channel) + ":1\r\n";
    }

    private static String pushMessage(String... items) {
        var text = new StringBuilder(">" + items.length + "\r\n");
        for (var item : items) text.append(bulk(item));
        return text.toString();
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private ClusterClient open() {
        var opened =
                ClusterClient.open(
                                List.of(
                                        new Endpoint("10.0.0.1", 7000),
                                        new Endpoint("10.0.0.1", 7001)),
                                settings,
                                RetryPolicy.DEFAULT,
                                new SplittableRandom(1),
                                new Ports(network, new SimulatedEventLoop(eventQueue)))
                        .toCompletableFuture();
        runFor(20);
        return opened.join();
    }

    private void runFor(long millis) {
        long end = eventQueue.nanos() + millis * MILLI;
        var _ = eventQueue.at(end, () -> {});
        while (eventQueue.runNextUntil(end)) {}
    }

    private final class RecordingListener implements Subscriber.Listener {
        @Override
        public void message(String channel, byte[] message) {
            events.add(channel + ": " + new String(message, StandardCharsets.UTF_8));
        }

        @Override
        public void message(String pattern, String channel, byte[] message) {
            message(pattern + " " + channel, message);
        }

        @Override
        public void interrupted(String channel, String reason) {
            events.add(channel + " interrupted: " + reason);
        }

        @Override
        public void resumed(String channel) {
            events.add(channel + " resumed");
        }
    }
}
