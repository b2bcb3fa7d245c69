package hearsay.simulations.dev.real;

import hearsay.tiers.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.exceptions.JedisException;

/// Writes `prefix:0`, `prefix:1`, … sequentially to a cluster with Jedis, and records which writes
/// were acknowledged.
final class KeyWriter implements AutoCloseable {

    /// @param lost the keys that were acknowledged but are missing at the end
    /// @param acknowledgedAfter number of writes acknowledged after the event under test
    record WriteResult(List<String> lost, long acknowledgedAfter) {}

    private static final int MAX_ATTEMPTS = 10;

    private final String prefix;
    private final JedisCluster jedis;
    private final List<String> acknowledgedKeys = new ArrayList<>();
    private final Thread thread;
    private volatile int acknowledgedCount;
    private volatile boolean stopping;

    private KeyWriter(int port, String prefix) {
        this.prefix = prefix;
        var config =
                DefaultJedisClientConfig.builder()
                        .connectionTimeoutMillis(3000)
                        .socketTimeoutMillis(3000)
                        .build();
        this.jedis =
                new JedisCluster(
                        Set.of(new HostAndPort("127.0.0.1", port)),
                        config,
                        MAX_ATTEMPTS,
                        new GenericObjectPoolConfig<Connection>());
        this.thread = new Thread(this::writeLoop, "writer " + prefix);
    }

    /// @param port the port of any node
    static KeyWriter start(int port, String prefix) {
        var writer = new KeyWriter(port, prefix);
        writer.thread.start();
        return writer;
    }

    private void writeLoop() {
        for (int i = 0; !stopping; i++) {
            var key = prefix + ":" + i;
            try {
                if (jedis.set(key, key).equals("OK")) {
                    acknowledgedKeys.add(key);
                    acknowledgedCount = acknowledgedKeys.size();
                }
            } catch (JedisException _) {
                // As for any client during a failover, the outcome of this write is unknown.
            }
        }
    }

    long acknowledgedCount() {
        return acknowledgedCount;
    }

    void awaitAcknowledged(long count) {
        Eventually.holds(() -> {
            if (acknowledgedCount < count) {
                throw new AssertionError(acknowledgedCount + " writes acknowledged");
            }
        });
    }

    /// Stops writing and reads all keys back.
    ///
    /// @param acknowledgedBefore number of writes acknowledged at the time of the event under test
    WriteResult stopAndVerify(long acknowledgedBefore) throws InterruptedException {
        stopping = true;
        thread.join();
        var lost = new ArrayList<String>();
        for (var key : acknowledgedKeys) {
            if (!key.equals(jedis.get(key))) lost.add(key);
        }
        return new WriteResult(lost, acknowledgedKeys.size() - acknowledgedBefore);
    }

    @Override
    public void close() throws InterruptedException {
        stopping = true;
        thread.join();
        jedis.close();
    }
}
