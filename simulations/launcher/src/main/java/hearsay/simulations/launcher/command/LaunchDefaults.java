package hearsay.simulations.launcher.command;

import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.testbed.OwnDefaults;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The settings that launched servers get unless the user chooses others.
public final class LaunchDefaults {
    static final int DOWN_AFTER_SECONDS = 5;
    static final int FAILOVER_TIMEOUT_SECONDS = 60;

    static final List<List<String>> DIRECTIVES =
            List.of(
                    List.of("appendonly", "no"),
                    // A new replica need not wait for others to share its full resync.
                    List.of("repl-diskless-sync-delay", "0"));

    /// The nodes of benchmarks and measurements keep no snapshot, not even that of a full sync.
    static final List<List<String>> NO_SNAPSHOTS =
            List.of(List.of("save", ""), List.of("rdb-del-sync-files", "yes"));

    private LaunchDefaults() {}

    public static OwnDefaults ofNodes() {
        OwnDefaults defaults = OwnDefaults.NONE;
        for (List<String> line : DIRECTIVES)
            defaults = defaults.with(line.getFirst(), line.getLast());
        return defaults;
    }

    public static OwnDefaults withSentinels() {
        return ofNodes()
                .with(OwnDefaults.DOWN_AFTER, DOWN_AFTER_SECONDS * 1000)
                .with(OwnDefaults.FAILOVER_TIMEOUT, FAILOVER_TIMEOUT_SECONDS * 1000);
    }

    /// Returns the line on where a launch differs from stock Redis, and from the deployment that it
    /// copies.
    ///
    /// @param given the user's directives, each with its arguments
    /// @param copied the settings of each copied server, in the form of CONFIG GET
    static Optional<String> describe(
            OwnDefaults defaults,
            List<List<String>> given,
            List<SortedMap<String, String>> copied) {
        Map<String, String> directives = new TreeMap<>();
        for (List<String> line : given)
            directives.merge(
                    StockConfig.canonicalName(line.getFirst()),
                    String.join(" ", line.subList(1, line.size())),
                    (earlier, later) -> earlier + "\n" + later);
        OwnDefaults remaining = defaults.without(directives.keySet());
        directives.putAll(remaining.values());
        var stock =
                new StockConfig(
                        ServerVersion.fromId(directives.getOrDefault("hearsay-version", ""))
                                .orElse(ServerVersion.DEFAULT));
        SortedSet<String> missing = new TreeSet<>();
        copied.forEach(server -> missing.addAll(stock.findMissing(server, directives).keySet()));
        return OwnDefaults.describe(remaining.lines(), missing);
    }
}
