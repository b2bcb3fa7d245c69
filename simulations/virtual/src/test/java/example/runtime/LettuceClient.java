package example.runtime;

import hearsay.simulations.virtual.jvm.LibraryClient;
import hearsay.simulations.virtual.jvm.Topology;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.reactive.RedisStringReactiveCommands;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/// Lettuce with its default timeouts. Reads use the reactive API, and so Reactor's schedulers.
public final class LettuceClient implements LibraryClient {

    private AbstractRedisClient client;
    private RedisClusterCommands<String, String> sync;
    private RedisStringReactiveCommands<String, String> reactive;

    @Override
    public void connect(Topology topology, List<String> addresses) {
        if (topology == Topology.CLUSTER) connectToCluster(addresses);
        else if (topology == Topology.SINGLE) connectTo("redis://" + addresses.getFirst());
        else connectTo("redis-sentinel://" + String.join(",", addresses) + "#mymaster");
    }

    private void connectTo(String uri) {
        var single = RedisClient.create(uri);
        var connection = single.connect();
        client = single;
        sync = connection.sync();
        reactive = connection.reactive();
    }

    private void connectToCluster(List<String> addresses) {
        var cluster =
                RedisClusterClient.create(
                        addresses.stream()
                                .map(node -> RedisURI.create("redis://" + node))
                                .toList());
        var refresh =
                ClusterTopologyRefreshOptions.builder()
                        .enableAllAdaptiveRefreshTriggers()
                        .enablePeriodicRefresh(Duration.ofSeconds(5))
                        .build();
        cluster.setOptions(ClusterClientOptions.builder().topologyRefreshOptions(refresh).build());
        var connection = cluster.connect();
        client = cluster;
        sync = connection.sync();
        reactive = connection.reactive();
    }

    @Override
    public Object set(String key, String value) {
        return sync.set(key, value);
    }

    @Override
    public Object get(String key) {
        return reactive.get(key).timeout(Duration.ofSeconds(2)).block();
    }

    @Override
    public Object incrementLocked(String key) {
        String lock = "lock:" + key;
        String token = UUID.randomUUID().toString();
        if (sync.set(lock, token, SetArgs.Builder.nx().px(1000)) == null) return "busy";
        long count = sync.incr(key);
        if (token.equals(sync.get(lock))) sync.del(lock);
        return count;
    }

    @Override
    public void close() {
        client.shutdown();
    }
}
