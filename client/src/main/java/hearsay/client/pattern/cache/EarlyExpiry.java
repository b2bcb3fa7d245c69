package hearsay.client.pattern.cache;

import hearsay.client.connection.Reply;
import hearsay.client.pattern.KeyNames;
import hearsay.client.pattern.Require;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/// A cache whose readers renew a value before it expires, so that it never does while many want it.
///
/// **It promises** that of many readers usually one loads the value again shortly before its time
/// is up, while the others go on with the old one: no reader waits, and nothing is agreed upon.
///
/// **What breaks it:** few readers, so that no one comes in time; and a load that suddenly takes
/// much longer than the last one did. Then the value expires, and all load it. The first load of
/// all is not protected either: see [OneLoader].
///
/// **How it works:** each reader throws dice. The nearer the end is, and the longer the last load
/// took, the more likely it is that the reader loads now, as if the value had expired already.
///
/// ```
/// var pages = new EarlyExpiry(client, "page", Duration.ofMinutes(1), this::render);
/// String page = pages.get("home");
/// ```
///
/// Source: Vattani, Chierichetti, Lowenstein, "Optimal Probabilistic Cache Stampede Prevention".
public final class EarlyExpiry {

    private static final Script FIND =
            Script.onlyReading(
                    """
                    local value, took = unpack(redis.call('HMGET', KEYS[1], 'value', 'took'))
                    return value and {redis.call('PTTL', KEYS[1]), took, value}
                    """);

    private static final Script STORE =
            Script.of(
                    """
                    redis.call('HSET', KEYS[1], 'took', ARGV[2], 'value', ARGV[3])
                    return redis.call('PEXPIRE', KEYS[1], ARGV[1])
                    """);

    /// Requests that may be sent twice without harm: the client does so if a connection breaks.
    private static final RequestOptions TWICE = RequestOptions.NONE.asIdempotent();

    private final RedisClient client;
    private final TimeAndChance world;
    private final String name;
    private final String millis;
    private final UnaryOperator<String> load;

    /// @param name what the keys begin with
    /// @param time for how long a value is served at most
    /// @param load the value of an id
    public EarlyExpiry(RedisClient client, String name, Duration time, UnaryOperator<String> load) {
        this(client, TimeAndChance.real(), name, time, load);
    }

    /// With other clocks and random numbers than those of the JVM, for a test.
    public EarlyExpiry(
            RedisClient client,
            TimeAndChance world,
            String name,
            Duration time,
            UnaryOperator<String> load) {
        this.client = client;
        this.world = world;
        this.name = KeyNames.checked(client, name);
        millis = Long.toString(Require.millis("the time of a value", time));
        this.load = load;
    }

    public String get(String id) {
        var key = List.of(name + ":" + id);
        var cached = client.run(FIND, key).orThrow();
        if (cached != Reply.Nil.NIL) {
            long left = Long.parseLong(cached.items().get(0).text());
            long took = Long.parseLong(cached.items().get(1).text());
            if (left > early(took)) return cached.items().get(2).text();
        }
        long begun = world.nanoTime();
        var value = Require.loaded(load.apply(id));
        long took = (world.nanoTime() - begun) / 1_000_000;
        client.call(TWICE, STORE, key, millis, Long.toString(took), value).orThrow();
        return value;
    }

    /// By how many milliseconds this reader is early: in the mean as many as the last load took,
    /// and seldom many times that.
    private double early(long took) {
        return -took * Math.log(1 - world.random().nextDouble());
    }
}
