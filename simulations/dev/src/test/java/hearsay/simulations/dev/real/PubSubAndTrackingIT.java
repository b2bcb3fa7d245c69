package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.ClientSideCaching;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/// Tests pub/sub and client-side caching with unmodified Lettuce and Jedis, against three masters
/// and three replicas.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PubSubAndTrackingIT {

    private static final int TIMEOUT_SECONDS = 60;

    private OneJvmCluster cluster;

    @BeforeAll
    void startCluster() throws Exception {
        cluster = OneJvmCluster.start(3, 1);
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(ProtocolVersion.class)
    void published_message_reaches_subscribers_on_other_node(ProtocolVersion protocol)
            throws Exception {
        for (int from = 0; from < 6; from++) {
            try (var listener = client(from, protocol);
                    var publisherClient = client((from + 1) % 6, protocol);
                    var subscriber = listener.connectPubSub();
                    var publisher = publisherClient.connectPubSub()) {
                var received = new LinkedBlockingQueue<String>();
                subscriber.addListener(
                        new RedisPubSubAdapter<>() {
                            @Override
                            public void message(String channel, String message) {
                                received.add(channel + " " + message);
                            }

                            @Override
                            public void message(String pattern, String channel, String message) {
                                received.add(pattern + " " + channel + " " + message);
                            }
                        });
                subscriber.sync().subscribe("news");
                subscriber.sync().psubscribe("n*");
                for (int i = 0; i < 3; i++) publisher.sync().publish("news", "number " + i);
                for (int i = 0; i < 3; i++) {
                    assertThat(nextMessage(received)).isEqualTo("news number " + i);
                    assertThat(nextMessage(received)).isEqualTo("n* news number " + i);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(ProtocolVersion.class)
    void sharded_channel_is_routed_by_slot(ProtocolVersion protocol) throws Exception {
        try (var client = client(0, protocol);
                var subscriber = client.connectPubSub();
                var publisher = client.connect()) {
            var received = new LinkedBlockingQueue<String>();
            subscriber.addListener(
                    new RedisPubSubAdapter<>() {
                        @Override
                        public void smessage(String channel, String message) {
                            received.add(channel + " " + message);
                        }
                    });
            for (var channel : new String[] {"{a}1", "{b}1", "{c}1"}) {
                subscriber.sync().ssubscribe(channel);
                Eventually.holds(() -> {
                    assertThat(publisher.sync().spublish(channel, "hello")).isEqualTo(1);
                });
                assertThat(nextMessage(received)).isEqualTo(channel + " hello");
            }
        }
    }

    @Test
    void client_side_cache_is_invalidated_on_change() throws Exception {
        try (var node = RealNode.start();
                var client = RedisClient.create(RedisURI.create("127.0.0.1", node.port()));
                var cachingConnection = client.connect();
                var writer = client.connect()) {
            var cache = new ConcurrentHashMap<String, String>();
            var frontend =
                    ClientSideCaching.enable(
                            CacheAccessor.forMap(cache),
                            cachingConnection,
                            TrackingArgs.Builder.enabled());
            writer.sync().set("key", "one");
            assertThat(frontend.get("key")).isEqualTo("one");
            assertThat(cache).containsEntry("key", "one");
            writer.sync().set("key", "two");
            Eventually.holds(() -> assertThat(frontend.get("key")).isEqualTo("two"));
            writer.sync().pexpire("key", 1);
            Eventually.holds(() -> assertThat(cache).isEmpty());
        }
    }

    @Test
    void jedis_receives_messages_until_unsubscribe() throws Exception {
        var received = new LinkedBlockingQueue<String>();
        var listener =
                new JedisPubSub() {
                    @Override
                    public void onSubscribe(String channel, int count) {
                        received.add("subscribed " + count);
                    }

                    @Override
                    public void onMessage(String channel, String message) {
                        received.add(message);
                        if (message.equals("stop")) unsubscribe();
                    }

                    @Override
                    public void onUnsubscribe(String channel, int count) {
                        received.add("unsubscribed " + count);
                    }
                };
        try (var subscriber = new Jedis("127.0.0.1", cluster.port(1));
                var publisher = new Jedis("127.0.0.1", cluster.port(2))) {
            var thread = new Thread(() -> subscriber.subscribe(listener, "radio"));
            thread.start();
            assertThat(nextMessage(received)).isEqualTo("subscribed 1");
            publisher.publish("radio", "music");
            assertThat(nextMessage(received)).isEqualTo("music");
            publisher.publish("radio", "stop");
            assertThat(nextMessage(received)).isEqualTo("stop");
            assertThat(nextMessage(received)).isEqualTo("unsubscribed 0");
            thread.join(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
            assertThat(subscriber.ping()).isEqualTo("PONG");
        }
    }

    private RedisClusterClient client(int node, ProtocolVersion protocol) {
        var client = RedisClusterClient.create(RedisURI.create("127.0.0.1", cluster.port(node)));
        client.setOptions(
                ClusterClientOptions.builder(
                                ClientOptions.builder().protocolVersion(protocol).build())
                        .build());
        return client;
    }

    private static String nextMessage(BlockingQueue<String> received) throws InterruptedException {
        return received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
