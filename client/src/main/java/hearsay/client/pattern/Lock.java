package hearsay.client.pattern;

import hearsay.client.connection.Reply;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// A distributed lock on one Redis server or one cluster.
///
/// **Guarantee:** one holder at a time, provided that no holder keeps working after its lease has
/// expired.
///
/// **Failure modes:** a holder that pauses for longer than the lease, for example in garbage
/// collection, and continues as if it still held the lock; and a failover to a replica that has not
/// received the lock yet. A [FencedLock] protects against both.
///
/// **Implementation:** the lock is a key that is set only if absent. It expires, so that a crashed
/// holder does not keep it. Its value is a token unique to the holder, so that a stale holder
/// cannot release its successor's lock. A watchdog extends the lease while the lock is held.
///
/// ```
/// try (var held = lock.acquire(Duration.ofSeconds(5)).orElseThrow()) {
///     // at most one process is here
/// }
/// ```
public final class Lock {

    private static final Script RELEASE =
            Script.of(
                    """
                    if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
                    return redis.call('DEL', KEYS[1])
                    """);

    private static final Script EXTEND =
            Script.of(
                    """
                    if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
                    return redis.call('PEXPIRE', KEYS[1], ARGV[2])
                    """);

    private final RedisClient client;
    private final TimeAndChance world;
    private final String key;
    private final Duration leaseTime;
    private final String leaseMillis;
    private boolean watchdogEnabled = true;

    /// @param leaseTime the lease time, after which the lock of a crashed holder expires
    public Lock(RedisClient client, String key, Duration leaseTime) {
        this(client, TimeAndChance.real(), key, leaseTime);
    }

    /// Creates an instance with the given clock and random source instead of the JVM's, for tests.
    public Lock(RedisClient client, TimeAndChance world, String key, Duration leaseTime) {
        this.client = client;
        this.world = world;
        this.key = KeyNames.checked(client, key);
        this.leaseTime = leaseTime;
        leaseMillis = "" + Require.millis("leaseTime", leaseTime);
    }

    /// Returns the same lock without a watchdog, so that only [Held#extend] extends the lease.
    public Lock withoutWatchdog() {
        var copy = new Lock(client, world, key, leaseTime);
        copy.watchdogEnabled = false;
        return copy;
    }

    /// Retries until the lock is acquired or the timeout expires.
    ///
    /// @return empty if others held the lock throughout
    public Optional<Held> acquire(Duration timeout) {
        long startNanos = world.nanoTime();
        while (true) {
            var held = tryAcquire();
            if (held.isPresent() || world.nanoTime() - startNanos >= timeout.toNanos()) return held;
            // Random backoff, so that waiters do not all retry at once.
            world.sleep(Duration.ofMillis(world.random().nextInt(10, 100)));
        }
    }

    /// Makes one attempt to acquire the lock. Returns empty if another client holds it.
    ///
    /// @throws RequestFailed if Redis does not reply; the lock may still have been taken for its
    ///   lease time
    public Optional<Held> tryAcquire() {
        var held = new Held(); // the local lease starts now, before the TTL in Redis
        // SET ... GET returns the previous token, which is our own if the client had to resend.
        var idempotent = RequestOptions.NONE.asIdempotent();
        var previous =
                client.call(idempotent, "SET", key, held.token, "NX", "GET", "PX", leaseMillis);
        boolean isOwner = previous == Reply.Nil.NIL || previous.orThrow().text().equals(held.token);
        if (!isOwner || !held.isHeld()) return Optional.empty();
        if (watchdogEnabled)
            held.watchdog = world.every(leaseTime.dividedBy(3), held::extendIfPossible);
        return Optional.of(held);
    }

    /// A handle to an acquired lock.
    public final class Held implements AutoCloseable {

        private final String token = HexFormat.of().toHexDigits(world.random().nextLong());
        private TimeAndChance.Timer watchdog = () -> {};
        private volatile long expiresAtNanos = world.nanoTime() + leaseTime.toNanos();
        private volatile boolean released;

        /// Returns whether the lease is still valid. It may expire immediately after this call.
        public boolean isHeld() {
            return !released && world.nanoTime() - expiresAtNanos < 0;
        }

        /// Renews the lease.
        ///
        /// @return false if the lease had expired, so another client may hold the lock
        public boolean extend() {
            long sentNanos = world.nanoTime();
            var reply = client.run(EXTEND, List.of(key), token, leaseMillis).orThrow();
            boolean isOwner = reply.equals(new Reply.Int(1));
            expiresAtNanos = isOwner ? sentNanos + leaseTime.toNanos() : sentNanos;
            return isOwner;
        }

        /// Releases the lock. Returns false if the lease had expired, so another client may have
        /// held the lock since.
        public boolean release() {
            released = true;
            watchdog.cancel();
            return client.run(RELEASE, List.of(key), token).orThrow().equals(new Reply.Int(1));
        }

        /// Releases the lock, or lets it expire if Redis does not reply.
        @Override
        public void close() {
            try {
                var _ = released || release();
            } catch (RequestFailed _) {
                // The lock will expire.
            }
        }

        private void extendIfPossible() {
            try {
                if (!released && !extend()) watchdog.cancel();
            } catch (RequestFailed _) {
                // The watchdog makes two more attempts before the lease expires.
            }
        }
    }
}
