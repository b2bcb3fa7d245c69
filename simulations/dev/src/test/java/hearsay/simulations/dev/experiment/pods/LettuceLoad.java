package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.claims.plain.ServerProcess;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// Loads the first shard of a cluster through Lettuce, with the timeout and the backoff that the
/// retry study prints. Each write is a script with a DEBUG SLEEP, which limits the server's
/// capacity without using a processor. Unlike a bare DEBUG SLEEP, it is redirected by a replica.
final class LettuceLoad implements AutoCloseable {

    static final int CAPACITY = 200;

    private static final String[] KEYS = {AdvisedDeployment.TAG + "load"};
    private static final String SLOW_WRITE =
            "redis.call('DEBUG', 'SLEEP', %s) return redis.call('SET', KEYS[1], 'value')"
                    .formatted(1.0 / CAPACITY);

    private static final int CONNECTIONS = 3;
    private static final long TIMEOUT_MILLIS = 500;
    private static final long BACKOFF_MILLIS = 100;
    private static final Duration REFRESH = Duration.ofSeconds(2);
    private static final Duration HEALTHY_TIME = Duration.ofSeconds(5);

    private final RedisClusterClient client;
    private final ScheduledExecutorService arrivals = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
    private volatile long lastFailureNanos = System.nanoTime();

    LettuceLoad(int port, int rate, int attempts) {
        client =
                RedisClusterClient.create(
                        RedisURI.Builder.redis(PlainDeployment.HOST, port)
                                .withTimeout(Duration.ofMillis(TIMEOUT_MILLIS))
                                .build());
        var refresh =
                ClusterTopologyRefreshOptions.builder().enablePeriodicRefresh(REFRESH).build();
        client.setOptions(ClusterClientOptions.builder().topologyRefreshOptions(refresh).build());
        for (int i = 0; i < CONNECTIONS; i++) {
            var redis = client.connect().sync();
            var _ =
                    arrivals.scheduleAtFixedRate(
                            () -> requests.execute(() -> request(redis, attempts)),
                            0,
                            1_000_000L * CONNECTIONS / rate,
                            TimeUnit.MICROSECONDS);
        }
    }

    /// Lets the scripts of a server sleep until it restarts.
    static void prepare(ServerProcess server) {
        server.call("DEBUG", "SET-DISABLE-DENY-SCRIPTS", "1");
    }

    boolean isHealthy() {
        return System.nanoTime() - lastFailureNanos > HEALTHY_TIME.toNanos();
    }

    private void request(RedisAdvancedClusterCommands<String, String> redis, int attempts) {
        try {
            for (int i = 0; i < attempts && !attempt(redis); i++) {
                long backoff = BACKOFF_MILLIS << i;
                Thread.sleep(ThreadLocalRandom.current().nextLong(backoff / 2, backoff));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean attempt(RedisAdvancedClusterCommands<String, String> redis) {
        try {
            redis.eval(SLOW_WRITE, ScriptOutputType.STATUS, KEYS);
            return true;
        } catch (RedisException _) {
            lastFailureNanos = System.nanoTime();
            return false;
        }
    }

    @Override
    public void close() {
        arrivals.close();
        requests.close();
        client.close();
    }
}
