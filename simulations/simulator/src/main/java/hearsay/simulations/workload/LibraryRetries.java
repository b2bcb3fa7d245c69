package hearsay.simulations.workload;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/// Decides whether a pooled library repeats one call by itself, and after which pause.
///
/// Sources: `ClusterCommandExecutor` of Jedis, and `RedisCluster` and `Retry` of redis-py.
final class LibraryRetries {
    /// The sleep of redis-py's cluster client after CLUSTERDOWN. It has no other.
    private static final long CLUSTER_DOWN_MILLIS = 250;

    /// @param refreshes whether the library first asks for the slots
    /// @param keepsConnection whether the call keeps its place in the pool meanwhile
    record Pause(long millis, boolean refreshes, boolean keepsConnection) {}

    private final LibraryContext context;
    private final boolean isCluster;
    private final long startNanos;
    private int failures;
    private int consecutiveFailures;

    LibraryRetries(LibraryContext context, boolean isCluster) {
        this.context = context;
        this.isCluster = isCluster;
        startNanos = context.loop().nanoTime();
    }

    /// Returns the longest time that one call can take, unless it waits for the pool.
    static Duration timeLimit(LibraryOptions options, Duration timeout) {
        if (options.attempts() == 1) return timeout;
        long pauses =
                options.kind() == Library.JEDIS
                        ? timeout.toMillis()
                        : IntStream.range(1, options.attempts())
                                .mapToLong(count ->
                                        Math.max(
                                                CLUSTER_DOWN_MILLIS,
                                                backoffMillis(options.kind(), count, 1)))
                                .sum();
        return timeout.multipliedBy(options.attempts()).plusMillis(pauses);
    }

    /// A timeout counts as a failed connection.
    Optional<Pause> afterFailedConnection() {
        if (!countFailure()) return Optional.empty();
        if (context.library() == Library.JEDIS) return pauseOfJedis();
        return Optional.of(
                isCluster ? new Pause(0, true, false) : new Pause(drawBackoff(), false, true));
    }

    /// Jedis throws every error reply at once.
    Optional<Pause> afterError(String code) {
        boolean isRepeated =
                context.library().isRedisPy() && code.equals(isCluster ? "CLUSTERDOWN" : "LOADING");
        if (!isRepeated || !countFailure()) return Optional.empty();
        return Optional.of(
                new Pause(isCluster ? CLUSTER_DOWN_MILLIS : drawBackoff(), isCluster, false));
    }

    private boolean countFailure() {
        return ++failures < context.options().attempts();
    }

    /// After every second failure, it sleeps for a random part of the time that remains.
    private Optional<Pause> pauseOfJedis() {
        int attempts = context.options().attempts();
        long leftMillis =
                attempts * context.workload().timeout().toMillis()
                        - (context.loop().nanoTime() - startNanos) / 1_000_000;
        if (leftMillis < 0) return Optional.empty();
        if (++consecutiveFailures < 2) return Optional.of(new Pause(0, false, false));
        consecutiveFailures = 0;
        long left = attempts - failures;
        return Optional.of(
                new Pause(
                        context.rng().nextLong(leftMillis / (left * left) + 1), isCluster, false));
    }

    private long drawBackoff() {
        return backoffMillis(context.library(), failures, context.rng().nextDouble());
    }

    /// `ExponentialWithJitterBackoff`, with the base and the cap of each release.
    private static long backoffMillis(Library library, int failures, double jitter) {
        boolean isNewer = library == Library.REDIS_PY_8;
        return (long)
                Math.min(
                        isNewer ? 1_000 : 10_000,
                        jitter * Math.scalb(isNewer ? 10.0 : 1_000.0, failures));
    }
}
