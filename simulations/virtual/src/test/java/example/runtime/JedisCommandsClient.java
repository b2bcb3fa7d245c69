package example.runtime;

import hearsay.simulations.virtual.jvm.LibraryClient;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.commands.JedisCommands;
import redis.clients.jedis.params.SetParams;

/// The operations that all ways of using Jedis have in common.
abstract class JedisCommandsClient implements LibraryClient {

    abstract Object execute(Function<JedisCommands, Object> commands);

    @Override
    public Object set(String key, String value) {
        return execute(redis -> redis.set(key, value));
    }

    @Override
    public Object get(String key) {
        return execute(redis -> redis.get(key));
    }

    @Override
    public Object incrementLocked(String key) {
        String lock = "lock:" + key;
        String token = UUID.randomUUID().toString();
        return execute(redis -> {
            if (redis.set(lock, token, SetParams.setParams().nx().px(1000)) == null) return "busy";
            long count = redis.incr(key);
            if (token.equals(redis.get(lock))) redis.del(lock);
            return count;
        });
    }

    static Set<HostAndPort> parse(List<String> addresses) {
        return addresses.stream().map(HostAndPort::from).collect(Collectors.toSet());
    }
}
