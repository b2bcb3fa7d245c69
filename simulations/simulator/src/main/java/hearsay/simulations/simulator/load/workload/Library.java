package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.load.workload.ConnectionOptions.Mode;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A client library whose handling of connections a workload imitates. A plain name follows the
/// latest release, and an older one has a name of its own only where it gives other results.
public enum Library {
    LETTUCE("lettuce", "Lettuce 7.9", Mode.SHARED),
    IOREDIS("ioredis", "ioredis 6.2", Mode.SHARED),
    JEDIS("jedis", "Jedis 8.0", Mode.POOLED),
    REDIS_PY("redis-py", "redis-py 8.2", Mode.POOLED),
    REDIS_PY_8_1("redis-py-8.1", "redis-py 8.1", Mode.POOLED),
    REDIS_PY_7("redis-py-7", "redis-py 7.4", Mode.POOLED);

    /// The sleep of redis-py's cluster client after CLUSTERDOWN.
    static final long CLUSTER_DOWN_MILLIS = 250;

    private final String keyword;
    private final String title;
    private final Mode mode;

    Library(String keyword, String title, Mode mode) {
        this.keyword = keyword;
        this.title = title;
        this.mode = mode;
    }

    /// @throws IllegalArgumentException if no library has this [#keyword]
    public static Library parse(String text) {
        return ScenarioSection.parseChoice(text, "library", values(), Library::keyword);
    }

    /// Returns the value of `connection.library`.
    public String keyword() {
        return keyword;
    }

    /// Returns the name with the imitated release.
    public String title() {
        return title;
    }

    public Mode mode() {
        return mode;
    }

    boolean isRedisPy() {
        return this == REDIS_PY_7 || isRedisPy8();
    }

    boolean isRedisPy8() {
        return this == REDIS_PY || this == REDIS_PY_8_1;
    }

    /// The other libraries leave TCP keepalive off, or to the two hours of the operating system.
    Optional<KeepAlive> keepAlive() {
        if (this == LETTUCE)
            return Optional.of(new KeepAlive(Duration.ofSeconds(13), Duration.ofSeconds(13), 3));
        return isRedisPy8()
                ? Optional.of(new KeepAlive(Duration.ofSeconds(30), Duration.ofSeconds(5), 3))
                : Optional.empty();
    }

    public int defaultPoolSize() {
        return switch (this) {
            case JEDIS -> 8;
            case REDIS_PY, REDIS_PY_8_1 -> 100;
            case LETTUCE, IOREDIS, REDIS_PY_7 -> LibraryOptions.UNBOUNDED_POOL;
        };
    }

    /// Returns the attempts that the library makes for one call of the application. A single server
    /// has those of `Redis.from_url` in redis-py 7.4, and those of `Redis(host)` in 8.
    public int defaultAttempts(boolean isCluster, boolean hasSentinels) {
        return switch (this) {
            case JEDIS -> isCluster ? 5 : 1;
            case REDIS_PY_7 -> isCluster ? 4 : 1;
            case REDIS_PY, REDIS_PY_8_1 -> hasSentinels ? 1 : 11;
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

    /// Returns the longest pause of redis-py after a number of failures.
    long longestPauseMillis(int failures) {
        long backoff = backoffMillis(failures, 1);
        return this == REDIS_PY
                ? CLUSTER_DOWN_MILLIS + backoff
                : Math.max(CLUSTER_DOWN_MILLIS, backoff);
    }

    /// Returns the pause of redis-py's `ExponentialWithJitterBackoff`, with the base and the cap of
    /// each release.
    long backoffMillis(int failures, double jitter) {
        boolean isNewer = isRedisPy8();
        return (long)
                Math.min(
                        isNewer ? 1_000 : 10_000,
                        jitter * Math.scalb(isNewer ? 10.0 : 1_000.0, failures));
    }
}
