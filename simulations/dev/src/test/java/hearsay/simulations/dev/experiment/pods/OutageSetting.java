package hearsay.simulations.dev.experiment.pods;

import java.util.List;
import java.util.random.RandomGenerator;

/// A deployment with one replica for each master, a fault of its first shard, and a load.
///
/// @param detectionSeconds the node timeout, or the Sentinels' `down-after`
/// @param directive a line of redis.conf
/// @param workload the kind of the simulated workload
record OutageSetting(
        String version,
        Topology topology,
        int detectionSeconds,
        String directive,
        Fault fault,
        int faultSeconds,
        String workload,
        int timeoutMillis) {

    enum Topology {
        STANDALONE,
        SENTINELS,
        CLUSTER
    }

    enum Fault {
        CRASH_MASTER,
        PAUSE_MASTER,
        CRASH_REPLICA,
        CRASH_SHARD
    }

    static final int SECONDS = 30;
    static final int FAULT_AT_SECOND = 3;
    static final int RATE = 50;

    static OutageSetting draw(RandomGenerator random) {
        Fault fault = pick(random, List.of(Fault.values()));
        var directives =
                List.of(
                        "appendonly no",
                        "appendonly yes",
                        "min-replicas-to-write 1",
                        "cluster-require-full-coverage no");
        return new OutageSetting(
                pick(random, List.of("redis-7.2", "valkey-9.1")),
                pick(random, List.of(Topology.values())),
                random.nextInt(2, 7),
                // Clients notice the loss of a replica only with this directive.
                fault == Fault.CRASH_REPLICA ? "min-replicas-to-write 1" : pick(random, directives),
                fault,
                random.nextInt(2, 16),
                pick(random, List.of("counters", "registers", "lists", "sets")),
                pick(random, List.of(300, 1000, 2000)));
    }

    private static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    int masters() {
        return topology == Topology.CLUSTER ? 3 : 1;
    }

    /// Returns the indexes of the fault's nodes. The masters come first, and then their replicas.
    List<Integer> victims() {
        return switch (fault) {
            case CRASH_MASTER, PAUSE_MASTER -> List.of(0);
            case CRASH_REPLICA -> List.of(masters());
            case CRASH_SHARD -> List.of(0, masters());
        };
    }

    /// Returns a scenario with the default clients, which wait for each reply. It keeps the files
    /// of a sync as stock Redis does, because a restarted replica resumes from them.
    String scenario() {
        String world =
                switch (topology) {
                    case STANDALONE -> "standalone = yes";
                    case SENTINELS ->
                            "masters = 1, sentinels { count = 3, quorum = 2, failover-timeout = 180s, down-after = "
                                    + detectionSeconds
                                    + "s }";
                    case CLUSTER -> "node-timeout = " + detectionSeconds + "s";
                };
        String verb = fault == Fault.PAUSE_MASTER ? "pause" : "crash";
        var faults =
                victims().stream()
                        .map(index ->
                                "{ at = %ss, %s = %s, for = %ss }"
                                        .formatted(
                                                FAULT_AT_SECOND, verb, 7000 + index, faultSeconds))
                        .toList();
        return """
        about = "One shard fails."
        world { version = %s.%s, %s, redis-conf { rdb-del-sync-files = no, %s } }
        lasts = %ss
        workloads = [{ kind = %s, reads = 0, rate = %s, timeout = %sms }]
        faults = %s
        """
                .formatted(
                        version,
                        version.startsWith("redis") ? 11 : 0,
                        world,
                        directive.replace(" ", " = "),
                        SECONDS,
                        workload,
                        RATE,
                        timeoutMillis,
                        faults);
    }
}
