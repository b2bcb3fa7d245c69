package hearsay.simulations.faults.testbed;

import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The settings that Hearsay has chosen for some servers, as far as they differ from stock Redis.
///
/// @param values by their names in redis.conf and sentinel.conf
public record OwnDefaults(SortedMap<String, String> values) {
    public static final String NODE_TIMEOUT = "cluster-node-timeout";
    public static final String DOWN_AFTER = "down-after-milliseconds";
    public static final String FAILOVER_TIMEOUT = "failover-timeout";

    public static final OwnDefaults NONE = new OwnDefaults(new TreeMap<>());

    private static final StockConfig STOCK = new StockConfig(ServerVersion.DEFAULT);
    private static final Map<String, String> STOCK_SENTINEL =
            Map.of(DOWN_AFTER, "30000", FAILOVER_TIMEOUT, "180000", "parallel-syncs", "1");

    public OwnDefaults {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /// Returns the default of a directive, or of a Sentinel's option.
    public static Optional<String> stockValueOf(String name, StockConfig stock) {
        return Optional.ofNullable(STOCK_SENTINEL.get(name)).or(() -> stock.get(name));
    }

    public static boolean differsFromStock(String name, String value, StockConfig stock) {
        String normalized = stock.normalize(name, value).orElse(value);
        return !stockValueOf(name, stock).orElse(normalized).equals(normalized);
    }

    /// Returns the one line that names all differences; empty if there are none.
    public static Optional<String> describe(
            Collection<String> fromStock, Collection<String> fromCopy) {
        List<String> sentences = new ArrayList<>();
        if (!fromCopy.isEmpty())
            sentences.add("Unlike your deployment: " + String.join(", ", fromCopy) + ".");
        if (!fromStock.isEmpty())
            sentences.add("Unlike stock Redis: " + String.join(", ", fromStock) + ".");
        return Optional.of(String.join(" ", sentences)).filter(line -> !line.isEmpty());
    }

    public OwnDefaults with(String name, Object value) {
        String text = value.toString().isEmpty() ? "\"\"" : value.toString();
        var changed = new TreeMap<>(values);
        if (differsFromStock(name, text, STOCK)) changed.put(name, text);
        else changed.remove(name);
        return new OwnDefaults(changed);
    }

    /// Adds the lines of a redis.conf.
    public OwnDefaults withLines(String text) {
        OwnDefaults all = this;
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 2);
            all = all.with(words[0], words[1]);
        }
        return all;
    }

    /// Removes the settings that the user has chosen, under any of their names.
    public OwnDefaults without(Collection<String> names) {
        var remaining = new TreeMap<>(values);
        names.forEach(name -> remaining.remove(StockConfig.canonicalName(name)));
        return new OwnDefaults(remaining);
    }

    /// Returns each name with its value.
    public List<String> lines() {
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .toList();
    }
}
