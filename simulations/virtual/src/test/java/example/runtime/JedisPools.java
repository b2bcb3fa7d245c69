package example.runtime;

import hearsay.simulations.virtual.jvm.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.JedisPoolConfig;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.commands.JedisCommands;
import redis.clients.jedis.util.Pool;

/// `JedisPool` or `JedisSentinelPool`, with an evictor thread that runs often.
public final class JedisPools extends JedisCommandsClient {

    private Pool<Jedis> pool;

    @Override
    public void connect(Topology topology, List<String> addresses) {
        var config = new JedisPoolConfig();
        config.setMinIdle(2);
        config.setTimeBetweenEvictionRuns(Duration.ofSeconds(2));
        var first = HostAndPort.from(addresses.getFirst());
        pool =
                topology == Topology.SENTINEL
                        ? new JedisSentinelPool("mymaster", Set.copyOf(addresses), config)
                        : new JedisPool(config, first.getHost(), first.getPort());
    }

    @Override
    Object execute(Function<JedisCommands, Object> commands) {
        try (var jedis = pool.getResource()) {
            return commands.apply(jedis);
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
