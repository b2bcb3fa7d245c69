package hearsay.client.pattern.cache;

import hearsay.client.connection.Reply;
import hearsay.client.pattern.KeyNames;
import hearsay.client.pattern.Require;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import java.time.Duration;
import java.util.function.Supplier;

/// The cache-aside pattern: the application checks the cache first and fills it after a miss.
///
/// **Guarantee:** no value is served for longer than its TTL after it was changed in the database.
/// If the application calls [#forget] after each change, stale values are usually not served at
/// all.
///
/// **Failure modes** of the second part: a reader that loads the old value just before the change
/// and stores it just after [#forget]; a crash between the change and [#forget]; and a failover to
/// a replica that has not received the deletion. [ReadThrough] prevents the first.
///
/// **Implementation:** values expire. The TTL counts from before the load, so that a slow load does
/// not extend it. If Redis does not reply, the value is read from the database.
///
/// ```
/// var prices = new CacheAside(client, "price", Duration.ofMinutes(5));
/// String price = prices.get("shoe", () -> database.price("shoe"));
/// database.setPrice("shoe", "89");
/// prices.forget("shoe");                                     // after the change, never before
/// ```
public final class CacheAside {

    private final RedisClient client;
    private final TimeAndChance world;
    private final String prefix;
    private final long ttlMillis;

    /// @param prefix the key prefix
    /// @param ttl the TTL of a value
    public CacheAside(RedisClient client, String prefix, Duration ttl) {
        this(client, TimeAndChance.real(), prefix, ttl);
    }

    /// Creates an instance with the given clock and random source instead of the JVM's, for tests.
    public CacheAside(RedisClient client, TimeAndChance world, String prefix, Duration ttl) {
        this.client = client;
        this.world = world;
        this.prefix = KeyNames.checked(client, prefix);
        ttlMillis = Require.millis("ttl", ttl);
    }

    /// Returns the value from the cache, or from the database on a miss.
    ///
    /// @param loader queries the database
    public String get(String id, Supplier<String> loader) {
        try {
            var cached = client.call("GET", key(id)).orThrow();
            if (cached != Reply.Nil.NIL) return cached.text();
        } catch (RequestFailed _) {
            return loader.get();
        }
        long loadStartNanos = world.nanoTime();
        var value = Require.loaded(loader.get());
        long remainingMillis = ttlMillis - (world.nanoTime() - loadStartNanos) / 1_000_000;
        if (remainingMillis > 0) put(key(id), value, remainingMillis);
        return value;
    }

    /// Invalidates a value after it was changed in the database.
    ///
    /// @throws RequestFailed if the request fails; the old value may be served until it expires
    public void forget(String id) {
        client.call(RequestOptions.NONE.asIdempotent(), "DEL", key(id)).orThrow();
    }

    private void put(String key, String value, long remainingMillis) {
        try {
            client.call("SET", key, value, "PX", "" + remainingMillis).orThrow();
        } catch (RequestFailed _) {
            // The next reader will load the value again.
        }
    }

    private String key(String id) {
        return prefix + ":" + id;
    }
}
