package example.runtime;

import hearsay.simulations.virtual.jvm.Topology;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.JedisCommands;

/// `RedisSentinelClient`, or `JedisCluster` with periodic refresh and multi-node pipelines.
public final class JedisUnified extends JedisCommandsClient {

    private UnifiedJedis jedis;

    @Override
    public void connect(Topology topology, List<String> addresses) {
        var config = DefaultJedisClientConfig.builder().build();
        jedis =
                topology == Topology.SENTINEL
                        ? RedisSentinelClient.builder()
                                .masterName("mymaster")
                                .sentinels(parse(addresses))
                                .clientConfig(config)
                                .sentinelClientConfig(config)
                                .build()
                        : new JedisCluster(
                                parse(addresses),
                                config,
                                new ConnectionPoolConfig(),
                                Duration.ofSeconds(3),
                                5,
                                Duration.ofSeconds(10));
    }

    @Override
    public Object get(String key) {
        try (var pipeline = jedis.pipelined()) {
            var value = pipeline.get(key);
            var count = pipeline.get("counter:" + key);
            pipeline.sync();
            return value.get() + " " + count.get();
        }
    }

    @Override
    Object execute(Function<JedisCommands, Object> commands) {
        return commands.apply(jedis);
    }

    @Override
    public void close() {
        jedis.close();
    }
}
