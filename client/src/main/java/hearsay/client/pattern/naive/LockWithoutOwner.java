package hearsay.client.pattern.naive;

import hearsay.client.connection.Reply;
import hearsay.client.routing.RedisClient;
import java.time.Duration;

/// **Do not use this.** A lock that is released with DEL, regardless of who holds it.
///
/// A holder whose lease has expired deletes its successor's lock, which lets a third worker in
/// while the second is still working. [hearsay.client.pattern.Lock] checks the owner first.
public final class LockWithoutOwner {

    private final RedisClient client;
    private final String key;
    private final Duration leaseTime;

    public LockWithoutOwner(RedisClient client, String key, Duration leaseTime) {
        this.client = client;
        this.key = key;
        this.leaseTime = leaseTime;
    }

    public boolean tryAcquire() {
        var reply = client.call("SET", key, "locked", "NX", "PX", "" + leaseTime.toMillis());
        return reply.orThrow() != Reply.Nil.NIL;
    }

    public void release() {
        var _ = client.call("DEL", key).orThrow();
    }
}
