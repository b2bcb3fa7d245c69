package example.shop;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// An application that gets ten requests a second, and runs one query for each through Lettuce. It
/// repeats a query that fails. Apart from the timeout, Lettuce has its default settings.
final class RetryingShop implements AutoCloseable {

    /// Takes 40 ms on any machine, so the shop needs 40 % of a server.
    static final Consumer<RedisCommands<String, String>> SLOW_QUERY =
            redis ->
                    redis.dispatch(
                            CommandType.DEBUG,
                            new StatusOutput<>(StringCodec.UTF8),
                            new CommandArgs<>(StringCodec.UTF8).add("SLEEP").add("0.04"));

    static final int MANY_ATTEMPTS = 8;
    static final int DOWN_AFTER_MILLIS = 3000;

    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final int REQUEST_INTERVAL_MILLIS = 100;
    private static final int HEALTHY_STREAK = 10;

    private final ScheduledExecutorService arrivals = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService handlers = Executors.newCachedThreadPool();
    private final BlockingQueue<Boolean> outcomes = new LinkedBlockingQueue<>();
    private final CountDownLatch reconnected = new CountDownLatch(1);
    private final RedisClient client;

    /// @param sentinel the host and port of a Sentinel that monitors `mymaster`
    @SuppressWarnings("FutureReturnValueIgnored") // The arrivals end with their executor.
    RetryingShop(String sentinel, Consumer<RedisCommands<String, String>> query, int attempts) {
        client = RedisClient.create(RedisURI.create("redis-sentinel://" + sentinel + "#mymaster"));
        var connection = client.connect();
        var redis = connection.sync();
        // The first query loads classes, which can take longer than the timeout.
        query.accept(redis);
        connection.setTimeout(TIMEOUT);
        connection.addListener(
                new RedisConnectionStateListener() {
                    @Override
                    public void onRedisConnected(
                            RedisChannelHandler<?, ?> handler, SocketAddress address) {
                        reconnected.countDown();
                    }
                });
        Runnable request = () -> outcomes.add(succeeds(() -> query.accept(redis), attempts));
        arrivals.scheduleWithFixedDelay(
                () -> handlers.execute(request), 0, REQUEST_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Returns whether ten consecutive requests succeed among the next ones that end.
    boolean servesWithin(int requests) throws InterruptedException {
        outcomes.clear();
        int streak = 0;
        for (int i = 0; i < requests && streak < HEALTHY_STREAK; i++)
            streak = outcomes.take() ? streak + 1 : 0;
        return streak == HEALTHY_STREAK;
    }

    /// Returns how many of the next requests that end have succeeded.
    int successesAmong(int requests) throws InterruptedException {
        outcomes.clear();
        int successes = 0;
        for (int i = 0; i < requests; i++) if (outcomes.take()) successes++;
        return successes;
    }

    /// Waits until Lettuce has reached the new master, and until as many requests have ended as can
    /// have waited for it.
    void awaitNewMaster() throws InterruptedException {
        if (!reconnected.await(2, TimeUnit.MINUTES))
            throw new AssertionError("Lettuce did not connect to a new master");
        successesAmong((int) (MANY_ATTEMPTS * TIMEOUT.toMillis() / REQUEST_INTERVAL_MILLIS));
    }

    @Override
    public void close() {
        arrivals.close();
        handlers.shutdownNow();
        handlers.close();
        client.shutdown();
    }

    private boolean succeeds(Runnable query, int attempts) {
        for (int attempt = 0; attempt < attempts && !handlers.isShutdown(); attempt++) {
            try {
                query.run();
                return true;
            } catch (RedisException _) {
                // The next attempt follows at once.
            }
        }
        return false;
    }
}
