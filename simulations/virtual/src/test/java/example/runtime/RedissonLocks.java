package example.runtime;

import hearsay.simulations.virtual.jvm.LibraryClient;
import hearsay.simulations.virtual.jvm.Topology;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.BaseMasterSlaveServersConfig;
import org.redisson.config.Config;

/// Redisson with its default codec, and its lock with the watchdog and Pub/Sub.
public final class RedissonLocks implements LibraryClient {

    private RedissonClient redisson;

    @Override
    public void connect(Topology topology, List<String> addresses) {
        String[] uris = addresses.stream().map(node -> "redis://" + node).toArray(String[]::new);
        var config = new Config().setLockWatchdogTimeout(3000);
        switch (topology) {
            case SINGLE -> config.useSingleServer().setAddress(uris[0]);
            case SENTINEL ->
                    shrinkPools(config.useSentinelServers())
                            .setMasterName("mymaster")
                            .addSentinelAddress(uris);
            case CLUSTER -> shrinkPools(config.useClusterServers()).addNodeAddress(uris);
        }
        redisson = Redisson.create(config);
    }

    /// Opening the default of 24 connections to each node would take most of a short seed's time.
    private static <T extends BaseMasterSlaveServersConfig<T>> T shrinkPools(T servers) {
        return servers.setMasterConnectionMinimumIdleSize(2).setSlaveConnectionMinimumIdleSize(2);
    }

    @Override
    public Object set(String key, String value) {
        redisson.getBucket(key).set(value);
        return "OK";
    }

    @Override
    public Object get(String key) {
        return redisson.getBucket(key).get();
    }

    @Override
    public Object incrementLocked(String key) throws InterruptedException {
        var lock = redisson.getLock("lock:" + key);
        if (!lock.tryLock(1, TimeUnit.SECONDS)) return "busy";
        try {
            return redisson.getAtomicLong(key).incrementAndGet();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        redisson.shutdown();
    }
}
