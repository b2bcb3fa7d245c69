package example.runtime;

import hearsay.simulations.virtual.jvm.Topology;
import java.util.List;
import java.util.function.Function;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.commands.JedisCommands;

/// A single Jedis connection, which is replaced when it breaks.
public final class JedisConnection extends JedisCommandsClient {

    private HostAndPort address;
    private Jedis jedis;

    @Override
    public void connect(Topology topology, List<String> addresses) {
        address = HostAndPort.from(addresses.getFirst());
        jedis = new Jedis(address);
    }

    @Override
    Object execute(Function<JedisCommands, Object> commands) {
        if (jedis.isBroken()) {
            var broken = jedis;
            jedis = new Jedis(address);
            broken.close();
        }
        return commands.apply(jedis);
    }

    @Override
    public void close() {
        if (!jedis.isBroken()) jedis.close();
    }
}
