package hearsay.simulations.workload;

import hearsay.simulations.workload.ConnectionOptions.Mode;
import java.util.random.RandomGenerator;

/// A client library whose handling of connections a workload with `retry` imitates.
///
/// Sources: the releases below, and for Lettuce the topology refresh of 7.9.
public enum Library {
    LETTUCE("Lettuce", "6.8", Mode.SHARED),
    IOREDIS("ioredis", "6.2", Mode.SHARED),
    JEDIS("Jedis", "6.2", Mode.POOLED),
    REDIS_PY("redis-py", "7.4", Mode.POOLED),
    REDIS_PY_8("redis-py", "8.1", Mode.POOLED);

    /// The sleep of redis-py's cluster client after CLUSTERDOWN. It has no other.
    static final long CLUSTER_DOWN_MILLIS = 250;

    private final String title;
    private final String release;
    private final Mode mode;

    Library(String title, String release, Mode mode) {
        this.title = title;
        this.release = release;
        this.mode = mode;
    }

    /// Returns the name with the imitated release.
    public String title() {
        return title + " " + release;
    }

    public Mode mode() {
        return mode;
    }

    boolean isRedisPy() {
        return this == REDIS_PY || this == REDIS_PY_8;
    }

    public int defaultPoolSize() {
        return switch (this) {
            case JEDIS -> 8;
            case REDIS_PY_8 -> 100;
            case LETTUCE, IOREDIS, REDIS_PY -> LibraryOptions.UNBOUNDED_POOL;
        };
    }

    /// Returns the attempts that the library makes for one call of the application. A single server
    /// has those of `Redis.from_url` in redis-py 7.4, and those of `Redis(host)` in 8.1.
    public int defaultAttempts(boolean isCluster, boolean hasSentinels) {
        return switch (this) {
            case JEDIS -> isCluster ? 5 : 1;
            case REDIS_PY -> isCluster ? 4 : 1;
            case REDIS_PY_8 -> hasSentinels ? 1 : 11;
            case LETTUCE, IOREDIS -> 1;
        };
    }

    /// Returns whether a command is still sent, resent and redirected after it has timed out. When
    /// a blocking call of Lettuce times out, it cancels its command, but not the wrapper that the
    /// cluster client has queued for it.
    boolean sendsExpiredCommands(boolean isCluster) {
        return this == IOREDIS || (this == LETTUCE && isCluster);
    }

    /// Returns the delay before a shared connection's attempt to reconnect, counted from 1.
    long reconnectDelayMillis(int attempt, RandomGenerator rng) {
        long factor = 1L << Math.min(attempt - 1, 20);
        if (this == IOREDIS) return Math.min(50 * factor, 5_000) + rng.nextLong(200);
        // Lettuce's timer ticks every 100 ms, at other times in each client.
        return attempt == 1
                ? 1 + rng.nextLong(100)
                : 100 * Math.ceilDiv(Math.min(factor, 30_000), 100);
    }

    /// Returns the least time between two refreshes of the slot map that errors cause. Jedis and
    /// redis-py have no such limit, so they get the `retryDelayOnFailover` of ioredis.
    long refreshGapMillis() {
        return this == LETTUCE ? 5_000 : 100;
    }

    /// Returns the pause of redis-py's `ExponentialWithJitterBackoff`, with the base and the cap of
    /// each release.
    long backoffMillis(int failures, double jitter) {
        boolean isNewer = this == REDIS_PY_8;
        return (long)
                Math.min(
                        isNewer ? 1_000 : 10_000,
                        jitter * Math.scalb(isNewer ? 10.0 : 1_000.0, failures));
    }
}
