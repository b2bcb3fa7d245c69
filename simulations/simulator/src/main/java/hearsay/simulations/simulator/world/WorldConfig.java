package hearsay.simulations.simulator.world;

import hearsay.node.config.StockConfig;
import hearsay.simulations.faults.testbed.OwnDefaults;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The directives that all nodes of a world share, and the origin of each setting. Settings have
/// their names in redis.conf and sentinel.conf.
///
/// @param directives one that occurs several times has a line for each value
/// @param origins of the settings that the user did not write
/// @param replaced the values of a copied deployment that the world does not have
public record WorldConfig(
        SortedMap<String, String> directives,
        SortedMap<String, Origin> origins,
        SortedMap<String, String> replaced) {

    public static final String NODE_TIMEOUT = OwnDefaults.NODE_TIMEOUT;
    public static final String DOWN_AFTER = OwnDefaults.DOWN_AFTER;
    public static final String FAILOVER_TIMEOUT = OwnDefaults.FAILOVER_TIMEOUT;
    public static final String PARALLEL_SYNCS = "parallel-syncs";
    public static final String QUORUM = "quorum";

    /// The `cluster-node-timeout` of stock Redis.
    public static final Duration STOCK_NODE_TIMEOUT = Duration.ofSeconds(15);

    static final WorldConfig EMPTY =
            new WorldConfig(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    public WorldConfig {
        directives = Collections.unmodifiableSortedMap(new TreeMap<>(directives));
        origins = Collections.unmodifiableSortedMap(new TreeMap<>(origins));
        replaced = Collections.unmodifiableSortedMap(new TreeMap<>(replaced));
    }

    /// Returns a copy with a directive that the user has chosen.
    WorldConfig with(String directive, String value) {
        var newDirectives = new TreeMap<>(directives);
        newDirectives.put(directive, value);
        var newOrigins = new TreeMap<>(origins);
        newOrigins.remove(StockConfig.canonicalName(directive));
        return new WorldConfig(newDirectives, newOrigins, replaced);
    }
}
