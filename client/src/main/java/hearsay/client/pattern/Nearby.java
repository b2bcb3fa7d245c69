package hearsay.client.pattern;

import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import java.time.Duration;
import java.util.List;

/// Proximity search over moving objects, such as drivers, bicycles or players.
///
/// **Guarantee:** returns the nearest members among those that reported their position recently,
/// using the last position that each reported.
///
/// **Failure modes:** after a failover, some members appear at an earlier position until they
/// report again.
///
/// **Implementation:** a geo index has no per-member expiry, and EXPIRE on the index would remove
/// all members at once. A second sorted set therefore stores the time of each member's last report,
/// and every search first removes stale members. Positions are accurate to less than a metre.
///
/// ```
/// var drivers = new Nearby(client, "drivers:berlin", Duration.ofSeconds(30));
/// drivers.moved("Ada", 13.405, 52.520);
/// drivers.find(13.400, 52.518, 5_000, 10).forEach(System.out::println);
/// ```
///
/// Source: Redis documentation, "GEOADD", "GEOSEARCH".
public final class Nearby {

    private static final Script UPDATE_POSITION =
            Script.of(
                    """
                    redis.call('GEOADD', KEYS[1], ARGV[1], ARGV[2], ARGV[3])
                    redis.call('ZADD', KEYS[2], redis.call('TIME')[1], ARGV[3])
                    """);

    private static final Script SEARCH =
            Script.of(
                    """
                    local longAgo = '(' .. redis.call('TIME')[1] - ARGV[5]
                    while true do
                        local silent = redis.call('ZRANGEBYSCORE', KEYS[2], '-inf', longAgo,
                            'LIMIT', 0, 1000)
                        if #silent == 0 then break end
                        redis.call('ZREM', KEYS[1], unpack(silent))
                        redis.call('ZREM', KEYS[2], unpack(silent))
                    end
                    return redis.call('GEOSEARCH', KEYS[1], 'FROMLONLAT', ARGV[1], ARGV[2],
                        'BYRADIUS', ARGV[3], 'm', 'ASC', 'COUNT', ARGV[4], 'WITHDIST')
                    """);

    public record Found(String who, double metres) {}

    /// Options for idempotent requests, which the client resends if a connection breaks.
    private static final RequestOptions IDEMPOTENT = RequestOptions.NONE.asIdempotent();

    private final RedisClient client;
    private final List<String> keys;
    private final String maxAgeSeconds;

    /// @param key the index key; use one per town or region, because an index lives on one node
    /// @param maxAge the time without a report after which a member is no longer found, in whole
    ///   seconds
    public Nearby(RedisClient client, String key, Duration maxAge) {
        this.client = client;
        keys = List.of(KeyNames.checked(client, key), KeyNames.beside(key, ":heard"));
        if (maxAge.toSeconds() < 1)
            throw new IllegalArgumentException("maxAge must be at least 1 s, but was " + maxAge);
        maxAgeSeconds = Long.toString(maxAge.toSeconds());
    }

    /// Reports a member's current position. Must be called periodically, even for members that are
    /// not moving.
    ///
    /// @param longitude degrees east
    /// @param latitude degrees north, up to 85.05
    public void moved(String member, double longitude, double latitude) {
        requireCoordinates(longitude, latitude);
        client.call(IDEMPOTENT, UPDATE_POSITION, keys, "" + longitude, "" + latitude, member)
                .orThrow();
    }

    /// Returns up to `count` members within the radius, nearest first.
    public List<Found> find(double longitude, double latitude, double metres, int count) {
        requireCoordinates(longitude, latitude);
        var _ = Require.positive("count", count);
        if (!(metres > 0))
            throw new IllegalArgumentException("invalid radius: " + metres + " metres");
        var args = List.of("" + longitude, "" + latitude, "" + metres, "" + count, maxAgeSeconds);
        var matches =
                client.call(IDEMPOTENT, SEARCH, keys, args.toArray(String[]::new))
                        .orThrow()
                        .items();
        return matches.stream()
                .map(match -> match.items())
                .map(match ->
                        new Found(match.get(0).text(), Double.parseDouble(match.get(1).text())))
                .toList();
    }

    private static void requireCoordinates(double longitude, double latitude) {
        if (!(Math.abs(longitude) <= 180 && Math.abs(latitude) <= 85.05))
            throw new IllegalArgumentException(
                    "%s, %s is not a valid position: expected a longitude from -180 to 180, then a latitude from -85.05 to 85.05"
                            .formatted(longitude, latitude));
    }
}
