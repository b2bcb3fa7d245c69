package shop;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.Simulated;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

@HearsayCluster
@Simulated(seeds = 200, randomFaults = true)
class JedisLockTest {

    private static final String UNLOCK =
            "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";

    private final Stock stock = new Stock();

    /** Fails: the lease expires while the holder is paused. */
    @Test
    void naive(Cluster cluster) throws Exception {
        try (var jedis = RedisClusterClient.create(HostAndPort.from(cluster.address()))) {
            stock.check(JedisException.class, () -> withLock(jedis, stock::sell));
        }
    }

    @Test
    @Simulated(seeds = 1000, randomFaults = true)
    void fenced(Cluster cluster) throws Exception {
        try (var jedis = RedisClusterClient.create(HostAndPort.from(cluster.address()))) {
            stock.check(
                    JedisException.class,
                    () -> withLock(jedis, () -> stock.sell(jedis.incr("{lock}:token"))));
        }
    }

    private static void withLock(RedisClusterClient jedis, Stock.Sale sale) throws InterruptedException {
        String owner = UUID.randomUUID().toString();
        if (jedis.set("lock", owner, SetParams.setParams().nx().px(5000)) == null) return;
        try {
            sale.attempt();
        } finally {
            jedis.eval(UNLOCK, List.of("lock"), List.of(owner));
        }
    }
}
