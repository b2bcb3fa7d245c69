package hearsay.client.pattern.naive;

import hearsay.client.connection.Reply;
import hearsay.client.routing.RedisClient;
import java.time.Duration;

/// **Do not use this.** A lock that is released by DEL, whichever worker holds it.
///
/// A holder whose time has run out deletes the lock of the next one, and lets a third one in while
/// the second still works. [hearsay.client.pattern.Lock] asks whose lock it is.
public final class LockWithoutOwner {

    private final RedisClient client;
    private final String key;
    private final Duration time;

    public LockWithoutOwner(RedisClient client, String key, Duration time) {
        this.client = client;
        this.key = key;
        this.time = time;
    }

    public boolean tryAcquire() {
        var reply = client.call("SET", key, "locked", "NX", "PX", "" + time.toMillis());
        return reply.orThrow() != Reply.Nil.NIL;
    }

    public void release() {
        var unused = client.call("DEL", key).orThrow();
    }
}
