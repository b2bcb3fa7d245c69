package hearsay.simulations.simulator.load.workload;

import java.util.Optional;

/// Decides whether a pooled library repeats one call by itself, and after which pause.
///
/// Sources: `ClusterCommandExecutor` of Jedis, and `RedisCluster` and `Retry` of redis-py.
final class LibraryRetries {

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

    /// A timeout counts as a failed connection.
    Optional<Pause> afterFailedConnection() {
        if (!countFailure()) return Optional.empty();
        if (context.library() == Library.JEDIS) return pauseOfJedis();
        return Optional.of(
                isCluster
                        ? new Pause(clusterBackoff(), true, false)
                        : new Pause(drawBackoff(), false, true));
    }

    /// Jedis throws every error reply at once.
    Optional<Pause> afterError(String code) {
        boolean isRepeated =
                context.library().isRedisPy() && code.equals(isCluster ? "CLUSTERDOWN" : "LOADING");
        if (!isRepeated || !countFailure()) return Optional.empty();
        return Optional.of(
                new Pause(
                        isCluster ? Library.CLUSTER_DOWN_MILLIS + clusterBackoff() : drawBackoff(),
                        isCluster,
                        false));
    }

    /// Returns whether the call may follow a redirection, which uses up an attempt in Jedis.
    boolean tryRedirect() {
        if (context.library() != Library.JEDIS) return true;
        consecutiveFailures = 0;
        return countFailure();
    }

    /// Before 8.2, the cluster client of redis-py ignores its backoff.
    private long clusterBackoff() {
        return context.library() == Library.REDIS_PY ? drawBackoff() : 0;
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
        return context.library().backoffMillis(failures, context.rng().nextDouble());
    }
}
