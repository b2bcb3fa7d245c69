package hearsay.client.pattern;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.client.SingleNodeExtension;
import hearsay.client.pattern.cache.BackgroundRefresh;
import hearsay.client.pattern.cache.CacheAside;
import hearsay.client.pattern.cache.EarlyExpiry;
import hearsay.client.pattern.cache.KeyCopies;
import hearsay.client.pattern.cache.LocalCache;
import hearsay.client.pattern.cache.OneLoader;
import hearsay.client.pattern.cache.ReadThrough;
import hearsay.client.pattern.cache.ReplicaReads;
import hearsay.client.pattern.cache.WriteBehind;
import hearsay.client.pattern.count.DailyActivity;
import hearsay.client.pattern.count.TimeBuckets;
import hearsay.client.pattern.count.UniqueVisitors;
import hearsay.client.pattern.queue.DelayedJobs;
import hearsay.client.pattern.queue.WorkQueue;
import hearsay.client.routing.RedisClient;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@ExtendWith(SingleNodeExtension.class)
@DisplayName("A cache, queue or counter with invalid settings")
class InvalidArgumentsIT {

    private static final Duration ZERO = Duration.ZERO;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final RedisClient client;

    InvalidArgumentsIT(RedisClient client) {
        this.client = client;
    }

    static List<Arguments> patterns() {
        return List.of(
                invalidCase("ttl", redis -> new CacheAside(redis, "a", ZERO)),
                invalidCase("ttl", redis -> new ReadThrough(redis, "a", ZERO, id -> id)),
                invalidCase("ttl", redis -> new EarlyExpiry(redis, "a", ZERO, id -> id)),
                invalidCase(
                        "leaseTime", redis -> new OneLoader(redis, "a", SECOND, ZERO, id -> id)),
                invalidCase(
                        "a third of ttl",
                        redis ->
                                new BackgroundRefresh(
                                        redis, "a", Duration.ofMillis(2), List.of("b"), id -> id)),
                invalidCase("flushInterval", redis -> new WriteBehind(redis, "a", ZERO, _ -> {})),
                invalidCase("ttl", redis -> new LocalCache(redis, "a", ZERO, 1)),
                invalidCase("maxEntries", redis -> new LocalCache(redis, "a", SECOND, 0)),
                invalidCase("copies", redis -> new KeyCopies(redis, "a", 0, SECOND)),
                invalidCase("maxLag", redis -> new ReplicaReads(redis, SECOND.negated())),
                invalidCase("timeout", redis -> new WorkQueue(redis, "a", ZERO, 1)),
                invalidCase("maxAttempts", redis -> new WorkQueue(redis, "a", SECOND, -1)),
                invalidCase("timeout", redis -> new DelayedJobs(redis, "a", ZERO)),
                invalidCase("idleTimeout", redis -> new Sessions(redis, "a", ZERO)),
                invalidCase("days", redis -> new UniqueVisitors(redis, "a", 0)),
                invalidCase("maxUsers", redis -> new DailyActivity(redis, "a", -1, 1)),
                invalidCase("bucket", redis -> new TimeBuckets(redis, "a", ZERO, 1)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("patterns")
    @DisplayName("is rejected on construction, with the reason")
    void constructor_rejects_non_positive_arguments(
            String argumentName, Function<RedisClient, Object> factory) {
        assertThatThrownBy(() -> factory.apply(client))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(argumentName)
                .hasMessageContaining("must be at least");
    }

    private static Arguments invalidCase(
            String argumentName, Function<RedisClient, Object> factory) {
        return arguments(argumentName, factory);
    }

    @Test
    void rejects_duration_above_100_years() {
        assertThatThrownBy(() -> new CacheAside(client, "a", Duration.ofSeconds(Long.MAX_VALUE)))
                .hasMessageStartingWith("ttl must be at most 100 years");
    }
}
