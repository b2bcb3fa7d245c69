package example.runtime;

import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;

public final class SpringOnJedis extends SpringClient {

    @Override
    RedisConnectionFactory factoryFor(RedisSentinelConfiguration sentinels) {
        return new JedisConnectionFactory(sentinels);
    }

    @Override
    RedisConnectionFactory factoryFor(RedisClusterConfiguration cluster) {
        return new JedisConnectionFactory(cluster);
    }
}
