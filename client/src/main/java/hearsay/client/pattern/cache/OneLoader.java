package hearsay.client.pattern.cache;

import hearsay.client.connection.Reply;
import hearsay.client.pattern.KeyNames;
import hearsay.client.pattern.Lock;
import hearsay.client.pattern.Require;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestOptions;
import java.time.Duration;
import java.util.function.UnaryOperator;

/// A cache that does not let all of its readers loose on the database when a value that they all
/// want expires: one loads it, the others wait.
///
/// **It promises** one load for each time that a value expires, however many want it.
///
/// **What breaks it:** what breaks a [Lock]: a process that pauses for longer than the lock's time,
/// or a failover. Then the value is loaded twice, which does no harm. But all others wait for the
/// one that loads, and if it crashes, until its lock expires: [EarlyExpiry] lets no reader wait.
///
/// **How it works:** who gets the lock looks once more, since the one before may just have stored
/// the value, and loads if there is still none.
///
/// ```
/// var loading = Duration.ofSeconds(5);
/// var pages = new OneLoader(client, "page", Duration.ofMinutes(1), loading, this::render);
/// String page = pages.get("home");
/// ```
public final class OneLoader {

    private final RedisClient client;
    private final TimeAndChance world;
    private final String name;
    private final long millis;
    private final Duration loading;
    private final UnaryOperator<String> load;

    /// @param name what the keys begin with
    /// @param time for how long a value is served
    /// @param loading after which time without a word from the one that loads another does
    /// @param load the value of an id
    public OneLoader(
            RedisClient client,
            String name,
            Duration time,
            Duration loading,
            UnaryOperator<String> load) {
        this(client, TimeAndChance.real(), name, time, loading, load);
    }

    /// With other clocks and random numbers than those of the JVM, for a test.
    public OneLoader(
            RedisClient client,
            TimeAndChance world,
            String name,
            Duration time,
            Duration loading,
            UnaryOperator<String> load) {
        this.client = client;
        this.world = world;
        this.name = KeyNames.checked(client, name);
        millis = Require.millis("the time of a value", time);
        this.loading = loading;
        this.load = load;
        Require.millis("the time for loading", loading);
    }

    public String get(String id) {
        var key = name + ":" + id;
        var lock = new Lock(client, world, KeyNames.beside(key, ":loading"), loading);
        while (true) {
            var cached = client.call("GET", key).orThrow();
            if (cached != Reply.Nil.NIL) return cached.text();
            try (var turn = lock.tryAcquire().orElse(null)) {
                if (turn != null) return load(key, id);
            }
            world.sleep(Duration.ofMillis(world.random().nextInt(5, 25)));
        }
    }

    private String load(String key, String id) {
        var cached = client.call("GET", key).orThrow();
        if (cached != Reply.Nil.NIL) return cached.text();
        var value = Require.loaded(load.apply(id));
        client.call(RequestOptions.NONE.asIdempotent(), "SET", key, value, "PX", "" + millis)
                .orThrow();
        return value;
    }
}
