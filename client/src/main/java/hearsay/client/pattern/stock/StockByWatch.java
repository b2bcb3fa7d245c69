package hearsay.client.pattern.stock;

import hearsay.client.connection.Reply;
import hearsay.client.pattern.KeyNames;
import hearsay.client.pattern.Require;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.Session;
import java.time.Duration;

/// The stock of one product, decremented with WATCH and a transaction.
///
/// **Guarantee:** the same as for [StockByScript], with the same failure modes. It is slower under
/// contention, because all but one of the concurrent buyers have to retry.
///
/// **Implementation:** WATCH makes Redis abort the transaction if the product has changed. The
/// process can therefore read the stock, decide in Java, and commit only if the values it read are
/// still current; otherwise it retries. Orders are stored with the item count, so that a retry is
/// safe even if the transaction committed and its reply was lost.
public final class StockByWatch {

    /// Total time to keep retrying; longer than a failover.
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private enum AttemptResult {
        TAKEN,
        OUT_OF_STOCK,
        RETRY
    }

    private final RedisClient client;
    private final TimeAndChance world;
    private final String key;

    /// @param key the product's key, the same as for [StockByScript]
    public StockByWatch(RedisClient client, String key) {
        this(client, TimeAndChance.real(), key);
    }

    /// Creates an instance with the given clock and random source instead of the JVM's, for tests.
    public StockByWatch(RedisClient client, TimeAndChance world, String key) {
        this.client = client;
        this.world = world;
        this.key = KeyNames.checked(client, key);
    }

    /// Takes items from the stock.
    ///
    /// @param order the order number; repeating an order takes its items only once
    /// @return false if there are not enough items
    /// @throws IllegalStateException if contention or an unavailable Redis made every attempt fail
    ///   until the timeout
    public boolean take(String order, int quantity) {
        Require.positive("quantity", quantity);
        long startNanos = world.nanoTime();
        while (world.nanoTime() - startNanos < TIMEOUT.toNanos()) {
            var result = tryTake("order:" + order, quantity);
            if (result != AttemptResult.RETRY) return result == AttemptResult.TAKEN;
            // Random backoff, so that clients that conflicted do not retry at the same time.
            world.sleep(Duration.ofMillis(world.random().nextInt(1, 20)));
        }
        throw new IllegalStateException(
                "order " + order + " gave up after repeated concurrent changes to " + key);
    }

    private AttemptResult tryTake(String order, int quantity) {
        try (var session = client.openSession(key)) {
            if (session.call("WATCH", key) instanceof Reply.Failure) return AttemptResult.RETRY;
            var fields = session.call("HMGET", key, "left", order).orThrow().items();
            long remaining =
                    fields.get(0) == Reply.Nil.NIL ? 0 : Long.parseLong(fields.get(0).text());
            if (fields.get(1) != Reply.Nil.NIL) return unwatch(session, AttemptResult.TAKEN);
            if (remaining < quantity) return unwatch(session, AttemptResult.OUT_OF_STOCK);

            session.call("MULTI").orThrow();
            session.call("HSET", key, "left", "" + (remaining - quantity), order, "" + quantity);
            return session.call("EXEC") instanceof Reply.Array
                    ? AttemptResult.TAKEN
                    : AttemptResult.RETRY;
        } catch (RequestFailed _) {
            return AttemptResult.RETRY;
        }
    }

    /// Sends UNWATCH so that the connection can be reused.
    private static AttemptResult unwatch(Session session, AttemptResult result) {
        session.call("UNWATCH").orThrow();
        return result;
    }
}
