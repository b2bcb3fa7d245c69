package shop;

import static java.util.concurrent.TimeUnit.SECONDS;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.Simulated;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.config.Config;

@HearsayCluster
@Simulated(seeds = 200, randomFaults = true)
class RedissonLockTest {

    private final Stock stock = new Stock();
    private final RedissonClient redisson;

    RedissonLockTest(Cluster cluster) {
        var config = new Config();
        config.useClusterServers().addNodeAddress("redis://" + cluster.address());
        redisson = Redisson.create(config);
    }

    @AfterEach
    void shutDown() {
        redisson.shutdown();
    }

    /** Fails: the lease expires while the holder is paused. */
    @Test
    void naive() throws Exception {
        var lock = redisson.getLock("lock");
        stock.check(
                RedisException.class,
                () -> {
                    if (lock.tryLock(1, 5, SECONDS)) runAndUnlock(lock, stock::sell);
                });
    }

    @Test
    @Simulated(seeds = 1000, randomFaults = true)
    void fenced() throws Exception {
        var lock = redisson.getFencedLock("lock");
        stock.check(
                RedisException.class,
                () -> {
                    Long token = lock.tryLockAndGetToken(1, 5, SECONDS);
                    if (token != null) runAndUnlock(lock, () -> stock.sell(token));
                });
    }

    private static void runAndUnlock(RLock lock, Stock.Sale sale) throws InterruptedException {
        sale.attempt();
        try {
            lock.unlock();
        } catch (IllegalMonitorStateException lost) {
            // The lock has expired or was lost. By now the sale cannot be undone.
        }
    }
}
