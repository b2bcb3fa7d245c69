package hearsay.client.pattern;

import hearsay.client.connection.Reply;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A lock that issues fencing tokens, so that the protected resource can reject a stale holder.
///
/// **Guarantee:** each holder gets a greater token than all previous holders. A resource that
/// remembers the greatest token it has seen and rejects smaller ones is modified by one holder at a
/// time, however long a holder pauses. [FencedValue] is such a resource.
///
/// **Failure modes:** a resource that does not check the token, or forgets it. Tokens can repeat if
/// a failover loses the last one and the new master's clock is behind by more than the duration of
/// the failover.
///
/// **Implementation:** the token is the greater of the previous token plus one, which covers a
/// clock that is set back, and the Redis clock in microseconds, which covers a lost counter. The
/// token is also the value of the lock's key and identifies the holder.
///
/// ```
/// try (var held = lock.tryAcquire().orElseThrow()) {
///     balance.write(held.number(), "70");
/// }
/// ```
public final class FencedLock {

    private static final Script ACQUIRE =
            Script.of(
                    """
                    if redis.call('EXISTS', KEYS[1]) == 1 then return 0 end
                    local time = redis.call('TIME')
                    local last = tonumber(redis.call('GET', KEYS[2]) or 0)
                    local number = math.max(last + 1, time[1] * 1000000 + time[2])
                    redis.call('SET', KEYS[2], number)
                    redis.call('SET', KEYS[1], number, 'PX', ARGV[1])
                    return number
                    """);

    private static final Script RELEASE =
            Script.of(
                    """
                    if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
                    return redis.call('DEL', KEYS[1])
                    """);

    private final RedisClient client;
    private final TimeAndChance world;
    private final String key;
    private final String leaseMillis;

    /// @param leaseTime the lease time, after which the lock expires
    public FencedLock(RedisClient client, String key, Duration leaseTime) {
        this(client, TimeAndChance.real(), key, leaseTime);
    }

    /// Creates an instance with the given clock and random source instead of the JVM's, for tests.
    public FencedLock(RedisClient client, TimeAndChance world, String key, Duration leaseTime) {
        this.client = client;
        this.world = world;
        this.key = KeyNames.checked(client, key);
        leaseMillis = "" + Require.millis("leaseTime", leaseTime);
    }

    /// Retries until the lock is acquired or the timeout expires.
    ///
    /// @return empty if others held the lock throughout
    /// @throws RequestFailed if Redis does not reply
    public Optional<Held> acquire(Duration timeout) {
        long startNanos = world.nanoTime();
        while (true) {
            var held = tryAcquire();
            if (held.isPresent() || world.nanoTime() - startNanos >= timeout.toNanos()) return held;
            // Random backoff, so that waiters do not all retry at once.
            world.sleep(Duration.ofMillis(world.random().nextInt(10, 100)));
        }
    }

    /// Makes one attempt to acquire the lock.
    ///
    /// @return empty if another client holds it
    /// @throws RequestFailed if Redis does not reply; the lock may still have been taken for its
    ///   lease time
    public Optional<Held> tryAcquire() {
        var keys = List.of(key, KeyNames.beside(key, ":number"));
        var token = client.run(ACQUIRE, keys, leaseMillis).orThrow().text();
        return token.equals("0") ? Optional.empty() : Optional.of(new Held(token));
    }

    /// A handle to an acquired lock.
    public final class Held implements AutoCloseable {

        private final String token;

        private Held(String token) {
            this.token = token;
        }

        /// Returns the fencing token, which must accompany every request to the resource.
        public long number() {
            return Long.parseLong(token);
        }

        /// Releases the lock.
        ///
        /// @return false if the lease had already expired
        public boolean release() {
            return client.run(RELEASE, List.of(key), token).orThrow().equals(new Reply.Int(1));
        }

        /// Releases the lock, or lets it expire if Redis does not reply.
        @Override
        public void close() {
            try {
                var _ = release();
            } catch (RequestFailed _) {
                // The lock will expire.
            }
        }
    }
}
