package hearsay.simulations.testkit.group;

import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.OwnDefaults;
import java.util.ArrayList;
import java.util.List;

/// The settings in which the servers of a group differ from stock Redis, although its test has not
/// set them.
public record KitDefaults(OwnDefaults settings) {

    /// @param redisConf the test's own lines
    public static KitDefaults of(Topology topology, List<String> redisConf) {
        long millis = topology.timeout().toMillis();
        OwnDefaults common = OwnDefaults.NONE.withLines(CommonDirectives.SERVER);
        OwnDefaults all =
                switch (topology.kind()) {
                    case CLUSTER ->
                            common.withLines(CommonDirectives.ofCluster(millis))
                                    .with(OwnDefaults.NODE_TIMEOUT, millis);
                    case SENTINEL ->
                            common.with(OwnDefaults.DOWN_AFTER, millis)
                                    .with(
                                            OwnDefaults.FAILOVER_TIMEOUT,
                                            millis * CommonDirectives.FAILOVER_TIMEOUT_FACTOR);
                    case STANDALONE, MANAGED -> common;
                };
        List<String> others = new ArrayList<>();
        redisConf.stream()
                .flatMap(String::lines)
                .forEach(line -> others.add(line.strip().split("\\s+", 2)[0]));
        if (millis != CommonDirectives.DEFAULT_TIMEOUT_MILLIS)
            others.addAll(List.of(OwnDefaults.NODE_TIMEOUT, OwnDefaults.DOWN_AFTER));
        return new KitDefaults(all.without(others));
    }

    /// Returns the defaults of separate processes, which accept DEBUG only from their own machine.
    public KitDefaults withLocalDebug() {
        String name = "enable-debug-command";
        return settings.values().containsKey(name)
                ? new KitDefaults(settings.with(name, "local"))
                : this;
    }

    /// Returns the line that names them, or nothing if the test has set them all.
    String describe() {
        return OwnDefaults.describe(settings.lines(), List.of())
                .map(line -> line + "\n")
                .orElse("");
    }
}
