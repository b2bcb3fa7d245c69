package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.dev.experiment.pods.OutageSetting.Topology;
import hearsay.tiers.Eventually;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisStringCommands;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/// An application that sends independent requests to an [IsolatedDeployment] through Jedis or
/// Lettuce, and repeats those that fail. It runs until its standard input ends.
///
/// It prints `due MILLIS KEY` for each request, and `ok MILLIS KEY MILLIS` with the time of its
/// success.
record RetryingApplication(
        Topology topology,
        boolean writes,
        int clients,
        int rate,
        int timeoutMillis,
        int attempts,
        int backoffMillis,
        int refreshMillis) {

    private static final int KEYS = 100;

    /// The first keys cover all three shards of a cluster.
    private static final int WARM_UP_KEYS = 5;

    /// @param args the library, and then [OverloadSetting#applicationArguments]
    public static void main(String[] args) throws IOException {
        int[] numbers = Stream.of(args).skip(3).mapToInt(Integer::parseInt).toArray();
        new RetryingApplication(
                        Topology.valueOf(args[1]),
                        args[2].equals("INCR"),
                        numbers[0],
                        numbers[1],
                        numbers[2],
                        numbers[3],
                        numbers[4],
                        numbers[5])
                .start(args[0].equals("jedis"));
        System.in.readAllBytes();
        System.exit(0);
    }

    private void start(boolean usesJedis) {
        // The first connection loads classes, which can take longer than the timeout.
        var connected =
                Stream.generate(() -> Eventually.get(() -> connect(usesJedis)))
                        .limit(clients)
                        .toList();
        for (var client : connected) Thread.startVirtualThread(() -> offerLoad(client));
    }

    private Consumer<String> connect(boolean usesJedis) {
        Consumer<String> client;
        if (usesJedis) client = writes ? jedis()::incr : jedis()::get;
        else client = writes ? lettuce()::incr : lettuce()::get;
        for (int number = 0; number < WARM_UP_KEYS; number++) client.accept("counter:" + number);
        return client;
    }

    private UnifiedJedis jedis() {
        var config = DefaultJedisClientConfig.builder().timeoutMillis(timeoutMillis).build();
        // With its default of no limit, the pool takes a whole core while it waits.
        var pool = new GenericObjectPoolConfig<Connection>();
        pool.setMaxWait(Duration.ofHours(1));
        var builder =
                switch (topology) {
                    case STANDALONE ->
                            redis.clients.jedis.RedisClient.builder()
                                    .hostAndPort(IsolatedDeployment.VICTIM, 7000);
                    case SENTINELS ->
                            RedisSentinelClient.builder()
                                    .masterName(PlainDeployment.GROUP)
                                    .sentinels(Set.of(local(7002), local(7003), local(7004)))
                                    .sentinelClientConfig(config);
                    case CLUSTER ->
                            redis.clients.jedis.RedisClusterClient.builder()
                                    .nodes(Set.of(local(7002)));
                };
        return builder.clientConfig(config).poolConfig(pool).build();
    }

    private static HostAndPort local(int port) {
        return new HostAndPort(PlainDeployment.HOST, port);
    }

    private RedisStringCommands<String, String> lettuce() {
        var uri =
                RedisURI.create(
                        switch (topology) {
                            case STANDALONE -> "redis://127.0.0.2:7000";
                            case SENTINELS ->
                                    "redis-sentinel://127.0.0.1:7002,127.0.0.1:7003,127.0.0.1:7004#group";
                            case CLUSTER -> "redis://127.0.0.1:7002";
                        });
        uri.setTimeout(Duration.ofMillis(timeoutMillis));
        if (topology != Topology.CLUSTER) return RedisClient.create(uri).connect().sync();
        var refresh = ClusterTopologyRefreshOptions.builder();
        if (refreshMillis > 0) refresh.enablePeriodicRefresh(Duration.ofMillis(refreshMillis));
        var client = RedisClusterClient.create(uri);
        client.setOptions(
                ClusterClientOptions.builder().topologyRefreshOptions(refresh.build()).build());
        return client.connect().sync();
    }

    private void offerLoad(Consumer<String> client) {
        var random = new SplittableRandom();
        long startNanos = System.nanoTime();
        long intervalNanos = 1_000_000_000L * clients / rate;
        long dueNanos = random.nextLong(intervalNanos);
        while (true) {
            LockSupport.parkNanos(startNanos + dueNanos - System.nanoTime());
            long dueMillis = dueNanos / 1_000_000;
            String key = "counter:" + random.nextInt(KEYS);
            Thread.startVirtualThread(() -> request(client, dueMillis, key, startNanos));
            dueNanos += intervalNanos / 2 + random.nextLong(intervalNanos);
        }
    }

    private void request(Consumer<String> client, long dueMillis, String key, long startNanos) {
        System.out.println("due " + dueMillis + " " + key);
        for (int attempt = 0; attempt < attempts; attempt++) {
            try {
                client.accept(key);
                System.out.println(
                        "ok "
                                + dueMillis
                                + " "
                                + key
                                + " "
                                + (System.nanoTime() - startNanos) / 1_000_000);
                return;
            } catch (JedisException | RedisException _) {
                LockSupport.parkNanos(backoffMillis * 1_000_000L);
            }
        }
    }
}
