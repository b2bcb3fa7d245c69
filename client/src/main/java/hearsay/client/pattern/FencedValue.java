package hearsay.client.pattern;

import hearsay.client.connection.Reply;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import hearsay.client.routing.TimeLimit;
import java.util.List;

/// A value that only the latest holder of a [FencedLock] can read and write.
///
/// **Guarantee:** a superseded holder is rejected as soon as its successor has read or written the
/// value.
///
/// **Failure modes:** requests that bypass this class, and a failover that loses the last writes,
/// including the stored token.
///
/// **Implementation:** the greatest fencing token seen is stored with the value, and smaller tokens
/// are rejected. Reads update the token too; otherwise a stale holder could write between its
/// successor's read and write. A database table does the same with a token column:
///
/// ```
/// UPDATE account SET balance = 70, number = 34 WHERE id = 1 AND number <= 34
/// ```
public final class FencedValue {

    /// Thrown when a fencing token is stale: a later holder has accessed the value.
    public static final class TooLate extends RuntimeException {
        private TooLate(String key, long token) {
            super(
                    "number "
                            + token
                            + " is stale for "
                            + key
                            + ": a newer lock holder has accessed it");
        }
    }

    private static final Script READ =
            Script.of(
                    """
                    local greatest = tonumber(redis.call('HGET', KEYS[1], 'number') or 0)
                    if greatest > tonumber(ARGV[1]) then return 0 end
                    redis.call('HSET', KEYS[1], 'number', ARGV[1])
                    return redis.call('HGET', KEYS[1], 'value') or ''
                    """);

    private static final Script WRITE =
            Script.of(
                    """
                    local greatest = tonumber(redis.call('HGET', KEYS[1], 'number') or 0)
                    if greatest > tonumber(ARGV[1]) then return 0 end
                    redis.call('HSET', KEYS[1], 'number', ARGV[1], 'value', ARGV[2])
                    return ''
                    """);

    private final RedisClient client;
    private final String key;
    private final RequestOptions options;

    public FencedValue(RedisClient client, String key) {
        this(client, key, RequestOptions.NONE);
    }

    /// @param timeout the timeout of each request; with a small fraction of the lease time, a
    ///   holder gives up before its lock expires
    public FencedValue(RedisClient client, String key, TimeLimit timeout) {
        this(client, key, RequestOptions.NONE.within(timeout));
    }

    private FencedValue(RedisClient client, String key, RequestOptions options) {
        this.client = client;
        this.key = KeyNames.checked(client, key);
        this.options = options;
    }

    /// @param token the fencing token, from [FencedLock.Held#number] or [Redlock.Held#number]
    /// @return the value, or "" if nothing has been written yet
    /// @throws TooLate if a later holder has accessed the value
    public String read(long token) {
        return requireCurrentToken(token, client.call(options, READ, List.of(key), "" + token));
    }

    /// @throws TooLate if a later holder has accessed the value; nothing was written
    public void write(long token, String value) {
        var _ =
                requireCurrentToken(
                        token, client.call(options, WRITE, List.of(key), "" + token, value));
    }

    private String requireCurrentToken(long token, Reply reply) {
        if (reply.orThrow().equals(new Reply.Int(0))) throw new TooLate(key, token);
        return reply.text();
    }
}
