package hearsay.client.pattern.count;

import hearsay.client.pattern.KeyNames;
import hearsay.client.pattern.Require;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/// How many different people came, on one day or on several, however often each came.
///
/// **It promises** a number that is usually less than 1 % off (its standard error is 0.81 %), from
/// at most 12 KB for each day, be it ten people or a billion.
///
/// **What breaks it:** a failover, which forgets the visitors that had not reached the replica. At
/// midnight it is the clock of each process that decides about the day.
///
/// **How it works:** a HyperLogLog for each day remembers no visitor, only the rarest patterns
/// among the hashes of all that it was shown. Two of them become one that has seen both, so a week
/// is counted without counting anybody twice.
///
/// ```
/// var visitors = new UniqueVisitors(client, "shop", 90);
/// visitors.came("203.0.113.7");
/// long thisWeek = visitors.count(today.minusDays(6), today);
/// ```
///
/// Source: Redis documentation, "HyperLogLog".
public final class UniqueVisitors {

    private static final Script CAME =
            Script.of(
                    """
                    redis.call('PFADD', KEYS[1], ARGV[1])
                    return redis.call('EXPIRE', KEYS[1], ARGV[2])
                    """);

    /// Requests that may be sent twice without harm: the client does so if a connection breaks.
    private static final RequestOptions TWICE = RequestOptions.NONE.asIdempotent();

    private final RedisClient client;
    private final TimeAndChance world;
    private final String name;
    private final String keptSeconds;

    /// @param days for how long each day is remembered
    public UniqueVisitors(RedisClient client, String name, int days) {
        this(client, TimeAndChance.real(), name, days);
    }

    /// With other clocks and random numbers than those of the JVM, for a test.
    public UniqueVisitors(RedisClient client, TimeAndChance world, String name, int days) {
        this.client = client;
        this.world = world;
        this.name = KeyNames.checked(client, name);
        keptSeconds = Long.toString(86_400L * Require.positive("the number of days", days));
    }

    /// Somebody came today, by UTC. Telling it twice does no harm.
    public void came(String who) {
        var now = Instant.ofEpochMilli(world.currentTimeMillis());
        var today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        client.call(TWICE, CAME, List.of(key(today)), who, keptSeconds).orThrow();
    }

    /// How many different ones came on these days, the last one included.
    public long count(LocalDate first, LocalDate last) {
        var days = first.datesUntil(last.plusDays(1)).map(this::key);
        var request = Stream.concat(Stream.of("PFCOUNT"), days).toArray(String[]::new);
        return Long.parseLong(client.call(request).orThrow().text());
    }

    /// All days are in one slot, so that they can be counted together.
    private String key(LocalDate day) {
        return KeyNames.beside(name, ":" + day);
    }
}
