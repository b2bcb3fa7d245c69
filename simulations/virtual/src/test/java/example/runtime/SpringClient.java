package example.runtime;

import hearsay.simulations.virtual.jvm.LibraryClient;
import hearsay.simulations.virtual.jvm.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.core.StringRedisTemplate;

/// Spring's `RedisTemplate`, on the connection factory of a subclass.
abstract class SpringClient implements LibraryClient {

    private RedisConnectionFactory factory;
    private StringRedisTemplate template;

    abstract RedisConnectionFactory factoryFor(RedisSentinelConfiguration sentinels);

    abstract RedisConnectionFactory factoryFor(RedisClusterConfiguration cluster);

    @Override
    public void connect(Topology topology, List<String> addresses) throws Exception {
        factory =
                topology == Topology.SENTINEL
                        ? factoryFor(
                                new RedisSentinelConfiguration("mymaster", Set.copyOf(addresses)))
                        : factoryFor(new RedisClusterConfiguration(addresses));
        ((InitializingBean) factory).afterPropertiesSet();
        template = new StringRedisTemplate(factory);
    }

    @Override
    public Object set(String key, String value) {
        template.opsForValue().set(key, value);
        return "OK";
    }

    @Override
    public Object get(String key) {
        return template.opsForValue().multiGet(List.of(key, "counter:" + key));
    }

    @Override
    public Object incrementLocked(String key) {
        var values = template.opsForValue();
        String lock = "lock:" + key;
        String token = UUID.randomUUID().toString();
        if (!values.setIfAbsent(lock, token, Duration.ofSeconds(1))) return "busy";
        long count = values.increment(key);
        if (token.equals(values.get(lock))) template.delete(lock);
        return count;
    }

    @Override
    public void close() throws Exception {
        ((DisposableBean) factory).destroy();
    }
}
