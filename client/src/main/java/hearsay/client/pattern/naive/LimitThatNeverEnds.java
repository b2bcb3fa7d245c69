package hearsay.client.pattern.naive;

import hearsay.client.routing.RedisClient;
import java.time.Duration;

/// **Do not use this.** A rate limiter that calls INCR and EXPIRE on every request.
///
/// Every request, even a rejected one, restarts the window. A user who keeps retrying is locked out
/// permanently, and even a slow user is eventually rejected if the requests are less than one
/// window apart. [hearsay.client.pattern.limit.FixedWindow] sets the TTL only once.
public final class LimitThatNeverEnds {

    private final RedisClient client;
    private final String name;
    private final int requests;
    private final Duration window;

    public LimitThatNeverEnds(RedisClient client, String name, int requests, Duration window) {
        this.client = client;
        this.name = name;
        this.requests = requests;
        this.window = window;
    }

    public boolean mayPass(String user) {
        var key = name + ":" + user;
        long count = Long.parseLong(client.call("INCR", key).orThrow().text());
        var _ = client.call("PEXPIRE", key, "" + window.toMillis()).orThrow();
        return count <= requests;
    }
}
