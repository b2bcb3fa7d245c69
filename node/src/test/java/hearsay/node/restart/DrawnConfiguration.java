package hearsay.node.restart;

import hearsay.node.config.DirectiveSamples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The directives of a server that takes writes, and of the one that must then have its data.
///
/// Both have the same directives, but each draws its own values, as after an edit of redis.conf.
record DrawnConfiguration(Route route, Map<String, String> writer, Map<String, String> reader) {

    /// The way on which the data gets from the writer to the reader.
    enum Route {
        AOF,
        REWRITTEN_AOF,
        RDB,
        REPLICA,
        /// A replica that restarts from its own AOF while its master is down.
        RESTARTED_REPLICA;

        boolean hasReplica() {
            return this == REPLICA || this == RESTARTED_REPLICA;
        }
    }

    /// Each directive occurs within this many consecutive seeds.
    static final int SEEDS_PER_ROUND = 15;

    /// The directives that make a server refuse commands. They are drawn more often.
    private static final Set<String> REFUSING =
            Set.of(
                    "min-replicas-to-write",
                    "replica-serve-stale-data",
                    "replicaof",
                    "maxmemory",
                    "requirepass");

    private static final List<String> TLS_BASICS =
            List.of(
                    "tls-port",
                    "tls-cert-file",
                    "tls-key-file",
                    "tls-client-cert-file",
                    "tls-client-key-file",
                    "tls-ca-cert-file");

    static DrawnConfiguration of(long seed) {
        var random = new SplittableRandom(seed);
        Set<String> names = drawNames(seed, random);
        var routes = new ArrayList<>(List.of(Route.values()));
        // A cluster refuses `replicaof`. RestartsIT has the replicas of clusters.
        if (names.contains("cluster-enabled")) {
            routes.removeIf(Route::hasReplica);
            names.remove("replicaof");
        }
        Route route = pick(routes, random);
        return new DrawnConfiguration(
                route, drawValues(names, route, random), drawValues(names, route, random));
    }

    private static Set<String> drawNames(long seed, RandomGenerator random) {
        var names = new LinkedHashSet<String>();
        long position = seed;
        for (var name : DirectiveSamples.BY_NAME.keySet()) {
            boolean isDrawn = random.nextInt(REFUSING.contains(name) ? 3 : 15) == 0;
            if (position++ % SEEDS_PER_ROUND == 0 || isDrawn) names.add(name);
        }
        if (names.stream().anyMatch(name -> name.startsWith("tls-"))) names.addAll(TLS_BASICS);
        if (names.contains("masterauth") || names.contains("requirepass"))
            names.addAll(List.of("masterauth", "requirepass", "masteruser"));
        // Redis refuses to start with both.
        if (names.contains("aclfile")) names.remove("user");
        return names;
    }

    private static Map<String, String> drawValues(
            Set<String> names, Route route, RandomGenerator random) {
        var values = new LinkedHashMap<String, String>();
        values.put("enable-debug-command", "yes");
        values.put("repl-diskless-sync-delay", "0");
        for (var name : names) values.put(name, pick(DirectiveSamples.BY_NAME.get(name), random));
        if (route != Route.REPLICA) values.put("appendonly", route == Route.RDB ? "no" : "yes");
        // No two servers evict the same keys.
        if (!values.getOrDefault("maxmemory-policy", "noeviction").equals("noeviction"))
            values.replace("maxmemory", "1gb");
        return values;
    }

    private static <T> T pick(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean isCluster() {
        return writer.containsKey("cluster-enabled");
    }
}
