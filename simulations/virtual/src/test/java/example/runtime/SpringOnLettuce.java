package example.runtime;

import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

public final class SpringOnLettuce extends SpringClient {

    @Override
    RedisConnectionFactory factoryFor(RedisSentinelConfiguration sentinels) {
        return new LettuceConnectionFactory(sentinels);
    }

    @Override
    RedisConnectionFactory factoryFor(RedisClusterConfiguration cluster) {
        return new LettuceConnectionFactory(cluster);
    }
}
