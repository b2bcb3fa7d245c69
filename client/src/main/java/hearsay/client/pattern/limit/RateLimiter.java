package hearsay.client.pattern.limit;

import hearsay.client.connection.Reply;
import hearsay.client.pattern.KeyNames;
import hearsay.client.pattern.Require;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Base class of the rate limiters. Each is one script that checks and counts atomically, so that
/// two processes cannot both take the last permit.
///
/// ```
/// Duration wait = limiter.ask("user:7");
/// if (wait.isPositive()) refuse(429, "Retry-After", wait);
/// ```
public abstract sealed class RateLimiter
        permits FixedWindow, SlidingLog, SlidingCounter, TokenBucket {

    /// Time for which Redis is skipped after it failed to reply, so that not every request waits
    /// for the timeout.
    private static final Duration FAILURE_BACKOFF = Duration.ofSeconds(1);

    /// Error codes of a Redis that temporarily cannot write.
    private static final Set<String> WRITE_ERROR_CODES = Set.of("OOM", "MISCONF", "NOREPLICAS");

    private final RedisClient client;
    private final TimeAndChance world;
    private final String prefix;
    private final IfDown ifDown;
    private final Script script;
    private final String[] arguments;
    private volatile long retryAtNanos;

    /// @param prefix the key prefix
    /// @param script returns the milliseconds to wait, or 0 if the request may pass
    RateLimiter(
            RedisClient client,
            TimeAndChance world,
            String prefix,
            IfDown ifDown,
            Script script,
            String... arguments) {
        this.client = client;
        this.world = world;
        this.prefix = KeyNames.checked(client, prefix);
        this.ifDown = ifDown;
        this.script = script;
        this.arguments = arguments;
        retryAtNanos = world.nanoTime();
    }

    /// Checks whether a request may pass, and counts it if so.
    ///
    /// @param user the identity whose requests share one limit
    /// @return zero if the request may pass, otherwise the delay after which to retry
    public final Duration ask(String user) {
        if (world.nanoTime() - retryAtNanos < 0) return ifDown.waiting();
        try {
            var options = RequestOptions.NONE.within(ifDown.patience());
            var reply = client.call(options, script, List.of(prefix + ":" + user), arguments);
            if (reply instanceof Reply.Failure failure
                    && WRITE_ERROR_CODES.contains(failure.code())) return ifDown.waiting();
            return Duration.ofMillis(Long.parseLong(reply.orThrow().text()));
        } catch (RequestFailed _) {
            retryAtNanos = world.nanoTime() + FAILURE_BACKOFF.toNanos();
            return ifDown.waiting();
        }
    }

    /// @throws IllegalArgumentException if the limit is not positive, so that no request could pass
    static String limitArgument(int requests) {
        return Integer.toString(Require.positive("requests", requests));
    }

    /// @throws IllegalArgumentException if the window is shorter than 1 ms, the resolution of Redis
    static String windowArgument(Duration window) {
        return Long.toString(Require.millis("window", window));
    }
}
