package hearsay.client.pattern.cache;

import hearsay.client.connection.Reply;
import hearsay.client.pattern.Require;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.Invalidations;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// A client-side cache that keeps values in process memory until Redis invalidates them.
///
/// **Guarantee:** a value that is read repeatedly costs one Redis request per change, and a change
/// is visible as soon as its invalidation arrives.
///
/// **Failure modes:** a network that drops invalidations without closing the connection, or a
/// master that does not yet know that it has been replaced. The stale value is then served until
/// the connection is detected as dead, after a few seconds, or until the value expires.
///
/// **Implementation:** each master reports changed keys on a dedicated connection. An invalidation
/// may arrive while the value is still being read, in which case the value must not be cached. A
/// placeholder is therefore inserted before the read. An invalidation removes it, and the value is
/// cached only if its placeholder is still present.
///
/// ```
/// try (var pages = new LocalCache(client, "page:", Duration.ofMinutes(1), 10_000)) {
///     pages.get("page:home").ifPresent(this::show);
/// }
/// ```
///
/// Source: Redis documentation, "Client-side caching in Redis".
public final class LocalCache implements AutoCloseable {

    /// A cached value, or the placeholder for a read in progress. Compared by identity.
    private static final class Entry {
        private final @Nullable String value;
        private final long expiresAtNanos;
        private final boolean isPlaceholder;

        Entry(@Nullable String value, long expiresAtNanos, boolean isPlaceholder) {
            this.value = value;
            this.expiresAtNanos = expiresAtNanos;
            this.isPlaceholder = isPlaceholder;
        }
    }

    private final RedisClient client;
    private final TimeAndChance world;
    private final String prefix;
    private final long ttlNanos;
    private final int maxEntries;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final Invalidations invalidations;

    /// @param prefix the common prefix of all keys; Redis reports changes only to those keys
    /// @param ttl the maximum time for which a value is cached
    /// @param maxEntries the maximum number of cached values; the whole cache is cleared when it is
    ///   full
    public LocalCache(RedisClient client, String prefix, Duration ttl, int maxEntries) {
        this(client, TimeAndChance.real(), prefix, ttl, maxEntries);
    }

    /// Creates an instance with the given clock and random source instead of the JVM's, for tests.
    public LocalCache(
            RedisClient client, TimeAndChance world, String prefix, Duration ttl, int maxEntries) {
        this.client = client;
        this.world = world;
        this.prefix = prefix;
        this.maxEntries = Require.positive("maxEntries", maxEntries);
        ttlNanos = Require.millis("ttl", ttl) * 1_000_000;
        invalidations =
                client.invalidations(
                        prefix,
                        new Invalidations.Listener() {
                            @Override
                            public void changed(String key) {
                                entries.remove(key);
                            }

                            @Override
                            public void uncertain() {
                                entries.clear();
                            }
                        });
    }

    public Optional<String> get(String key) {
        if (!key.startsWith(prefix))
            throw new IllegalArgumentException(key + " does not begin with " + prefix);
        var cached = entries.get(key);
        long now = world.nanoTime();
        if (cached != null && !cached.isPlaceholder && cached.expiresAtNanos - now > 0)
            return Optional.ofNullable(cached.value);
        var placeholder = new Entry(null, now, true);
        if (isTracked(key)) {
            if (entries.size() >= maxEntries) entries.clear();
            entries.put(key, placeholder);
        }
        var reply = client.call("GET", key).orThrow();
        var value = reply == Reply.Nil.NIL ? null : reply.text();
        entries.replace(key, placeholder, new Entry(value, now + ttlNanos, false));
        return Optional.ofNullable(value);
    }

    /// Returns whether invalidations will be delivered for this key. False while its master is
    /// being replaced.
    private boolean isTracked(String key) {
        try {
            invalidations.follow(key);
            return true;
        } catch (RequestFailed _) {
            return false;
        }
    }

    /// Writes a value and evicts the local copy without waiting for the invalidation.
    public void set(String key, String value) {
        try {
            client.call("SET", key, value).orThrow();
        } finally {
            entries.remove(key);
        }
    }

    @Override
    public void close() {
        invalidations.close();
    }
}
