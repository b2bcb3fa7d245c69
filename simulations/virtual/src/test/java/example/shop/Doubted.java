package example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/// Tests whose assertions hold, with a doubt or a warning. Only `TestVerdictsIT` runs them.
public class Doubted {

    @Test
    @HearsayRedis
    void idle_connection(Redis redis) {
        try (var jedis = connect(redis.address())) {
            jedis.incr("a");
            redis.pause();
            redis.resume();
            assertEquals(2, jedis.incr("a"));
        }
    }

    @Test
    @HearsayCluster(nodeTimeoutMillis = 60_000)
    void other_shards(Cluster cluster) {
        try (var jedis = connect(cluster.master(0).address())) {
            cluster.inject("pause = master of key a");
            assertEquals(1, jedis.incr("b"));
        }
    }

    @Test
    @HearsayRedis
    void restart_before_first_use(Redis redis) {
        redis.inject("restart = all");
        increment(redis);
    }

    @Test
    @HearsayRedis
    void count_beside_script(Redis redis) {
        var log = redis.recordCommands();
        try (var jedis = connect(redis.address())) {
            jedis.incr("a");
            jedis.eval("if ARGV[1] then redis.call('INCR', KEYS[1]) end", 1, "a");
        }
        assertEquals(1, log.executions("INCR", "a"));
    }

    @Test
    @HearsayCluster
    void replaced_node(Cluster cluster) {
        cluster.protocol().events("elected").from(cluster.master(0)).from(cluster.master(16000));
    }

    @Test
    @HearsayRedis
    void accepted(Redis redis) {
        redis.acceptDoubt("missed-fault");
        idle_connection(redis);
    }

    @Test
    @HearsayRedis
    @Simulated(seeds = 1)
    void simulated(Redis redis) {
        count_beside_script(redis);
        Thread.ofPlatform().start(() -> new Semaphore(0).acquireUninterruptibly());
    }

    @Test
    @HearsayRedis
    @Simulated(seeds = 1)
    void simulated_and_accepted(Redis redis) {
        redis.acceptDoubt("script-count");
        redis.acceptDoubt("unfinished-thread");
        simulated(redis);
    }

    @Test
    @HearsayRedis
    @Simulated(seeds = 2)
    void simulated_idle_application(Redis redis) {
        increment(redis);
        redis.inject("clock-jump = all, by = 1s");
    }

    @Test
    @HearsayCluster
    @Simulated(seeds = 1)
    void simulated_protocol(Cluster cluster) {
        var replica = cluster.replica(0);
        cluster.killMaster(0);
        assertEquals(replica, cluster.awaitFailover(0));
    }

    /// Its tests share nodes.
    @HearsayRedis
    public static class Shared {
        @Test
        void leaves_the_nodes_alone() {
            assertEquals(15495, Cluster.slot("a"));
        }

        @Test
        void uses_the_nodes(Redis redis) {
            increment(redis);
        }
    }

    private static void increment(Redis redis) {
        try (var jedis = connect(redis.address())) {
            assertEquals(1, jedis.incr("a"));
        }
    }

    private static Jedis connect(String address) {
        return new Jedis(HostAndPort.from(address));
    }
}
