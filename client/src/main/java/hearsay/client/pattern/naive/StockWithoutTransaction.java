package hearsay.client.pattern.naive;

import hearsay.client.routing.RedisClient;

/// **Do not use this.** A stock that is checked with one command and decremented with another.
///
/// Two concurrent buyers both see the last item, and both get it. The classes in
/// `hearsay.client.pattern.stock` check and decrement atomically.
public final class StockWithoutTransaction {

    private final RedisClient client;
    private final String key;

    public StockWithoutTransaction(RedisClient client, String key) {
        this.client = client;
        this.key = key;
    }

    public void add(int quantity) {
        var _ = client.call("INCRBY", key, "" + quantity).orThrow();
    }

    public boolean take(int quantity) {
        if (Long.parseLong(client.call("GET", key).orThrow().text()) < quantity) return false;
        // Race: another buyer can take the items between the check and the decrement.
        var _ = client.call("DECRBY", key, "" + quantity).orThrow();
        return true;
    }
}
