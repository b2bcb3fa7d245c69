package hearsay.client.pattern.stock;

import hearsay.client.connection.Reply;
import hearsay.client.pattern.KeyNames;
import hearsay.client.pattern.Require;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import java.util.List;

/// The stock of one product, decremented by a script.
///
/// **Guarantee:** the product is never oversold, and an order takes its items only once, however
/// often it is sent.
///
/// **Failure modes:** a failover that loses the last orders, whose items are then sold again. WAIT
/// after each order makes that rare, but not impossible.
///
/// **Implementation:** the check and the decrement are atomic, because Redis runs one script at a
/// time. Orders are stored with the item count, so that an order whose reply was lost can be
/// retried. [StockByWatch] does the same without a script.
public final class StockByScript {

    private static final Script TAKE =
            Script.of(
                    """
                    if redis.call('HEXISTS', KEYS[1], ARGV[1]) == 1 then return 1 end
                    local left = tonumber(redis.call('HGET', KEYS[1], 'left') or 0)
                    if left < tonumber(ARGV[2]) then return 0 end
                    redis.call('HSET', KEYS[1], 'left', left - ARGV[2], ARGV[1], ARGV[2])
                    return 1
                    """);

    private static final Script RESTOCK =
            Script.of(
                    """
                    local pieces = redis.call('HGET', KEYS[1], ARGV[1])
                    if not pieces then return 0 end
                    redis.call('HINCRBY', KEYS[1], 'left', pieces)
                    return redis.call('HDEL', KEYS[1], ARGV[1])
                    """);

    private static final RequestOptions IDEMPOTENT = RequestOptions.NONE.asIdempotent();

    private final RedisClient client;
    private final String key;

    /// @param key the product's key
    public StockByScript(RedisClient client, String key) {
        this.client = client;
        this.key = KeyNames.checked(client, key);
    }

    /// Adds items to the stock.
    public void add(int quantity) {
        Require.positive("quantity", quantity);
        var _ = client.call("HINCRBY", key, "left", "" + quantity).orThrow();
    }

    /// @param order the order number; repeating an order takes its items only once
    /// @return false if there are not enough items
    public boolean take(String order, int quantity) {
        Require.positive("quantity", quantity);
        return run(TAKE, "order:" + order, "" + quantity);
    }

    /// @return false if the order does not exist or has already been given back
    public boolean giveBack(String order) {
        return run(RESTOCK, "order:" + order);
    }

    public long left() {
        var remaining = client.call("HGET", key, "left").orThrow();
        return remaining == Reply.Nil.NIL ? 0 : Long.parseLong(remaining.text());
    }

    private boolean run(Script script, String... arguments) {
        var reply = client.call(IDEMPOTENT, script, List.of(key), arguments);
        return reply.orThrow().equals(new Reply.Int(1));
    }
}
