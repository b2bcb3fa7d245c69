package hearsay.client.pattern.naive;

import hearsay.client.connection.Reply;
import hearsay.client.routing.RedisClient;
import java.time.Duration;

/// **Do not use this.** A lock that is acquired with INCR and given a TTL with a separate EXPIRE.
///
/// A crash between the two commands leaves a lock that never expires, which blocks all other
/// processes until an operator deletes the key. [hearsay.client.pattern.Lock] does both in one
/// command.
public final class LockByIncr {

    private final RedisClient client;
    private final String key;
    private final Duration leaseTime;

    public LockByIncr(RedisClient client, String key, Duration leaseTime) {
        this.client = client;
        this.key = key;
        this.leaseTime = leaseTime;
    }

    public boolean tryAcquire() {
        if (!client.call("INCR", key).orThrow().equals(new Reply.Int(1))) return false;
        // A crash here leaves the lock without a TTL.
        var _ = client.call("PEXPIRE", key, "" + leaseTime.toMillis()).orThrow();
        return true;
    }

    public void release() {
        var _ = client.call("DEL", key).orThrow();
    }
}
