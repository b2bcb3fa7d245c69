package hearsay.simulations.simulator.run;

import static java.util.Map.entry;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.syntax.FaultKeywords;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.load.pattern.Demonstrations;
import hearsay.simulations.simulator.load.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A short scenario with one feature of each of the [#DIMENSIONS]. Versions, fault keywords and
/// workloads come from the product's tables, so that a new one is combined with all others.
record Combination(List<String> features) {

    private static final String SENTINELS = "masters = 1, replicas = 2, sentinels.count = 3";
    private static final String KUBERNETES = "kubernetes.start-delay = 500ms";

    // spotless:off
    private static final List<String> TOPOLOGIES = List.of(
            "masters = 3, replicas = 1",
            "masters = 1, replicas = 1",
            SENTINELS,
            "replicas = 2, managed.endpoint = relay",
            "replicas = 2, managed.endpoint = dns, dns.ttl = 1s",
            "masters = 3, replicas = 1, " + KUBERNETES,
            SENTINELS + ", " + KUBERNETES + ", kubernetes.announce = hostname, dns.ttl = 1s");

    /// Lines of the scenario file. Those that start with `workload.` go into the workload.
    private static final List<String> OPTIONS = List.of(
            "command-log = off",
            "command-log = on",
            "world.nat = yes",
            "world.first-port = 9000",
            "world.heartbeats = fast",
            "world { machines = 3, zones = a b c, network.between-zones = 2ms }",
            "world.nodes.7001.redis-conf.repl-backlog-size = 16kb",
            "world.network { loss = 1%, duplication = 1%, reordering = 1% }",
            "world.network.bandwidth = 1mb",
            "world.clocks { offset = 100ms, drift = 100 }",
            "world.data = 20mb",
            "world.redis-conf { appendonly = yes, appendfsync = always }",
            "world { redis-conf.appendonly = yes, disk.file-system = xfs }",
            "world.redis-conf.save = \"1 1\"",
            "world.redis-conf.repl-diskless-sync = no",
            "world.redis-conf.repl-diskless-load = swapdb",
            "world.redis-conf.min-replicas-to-write = 1",
            "world.redis-conf.rename-command = \"FLUSHALL HIDDEN\"",
            "world { redis-conf { requirepass = secret, masterauth = secret }, sentinels.sentinel-conf = [\"auth-pass secret\"] }",
            "world.nodes.7001.redis-conf.replica-priority = 0",
            "workload.pipeline = 4",
            "workload.wait { replicas = 1, timeout = 100ms }",
            "workload.connection.resend = yes",
            "workload.connection { socket-timeout = 300ms, on-readonly = reconnect }",
            "workload.connection.address = reader");

    /// The target and required options of the keywords for which a master alone is not enough.
    private static final Map<String, String> ARGUMENTS = Map.ofEntries(
            entry("rolling-restart", "all, down = 100ms, gap = 200ms"),
            entry("pause-worker", "any"),
            entry("clock-jump", "master of slot 0, by = 5s"),
            entry("clock-drift", "master of slot 0, ppm = 5000"),
            entry("halves", "all"),
            entry("ring", "all"),
            entry("delay", "all, latency = 50ms"),
            entry("loss", "all, probability = 10%"),
            entry("duplication", "all, probability = 50%"),
            entry("reordering", "all, probability = 50%"),
            entry("bandwidth", "all, bytes = 50k"),
            entry("drop", "all, type = ping"),
            entry("error-reply", "all, error = \"LOADING try later\""),
            entry("delay-command", "all, by = 100ms"),
            entry("delay-reply", "all, by = 100ms"),
            entry("slow-reply", "all, bytes = 100"),
            entry("slow-lookup", "all, takes = 200ms"),
            entry("slow-disk", "master of slot 0, sync = 200ms"),
            entry("unreadable-file", "master of slot 0, file = dump.rdb"),
            entry("lose-file", "master of slot 0, file = dump.rdb"),
            entry("failover", "best replica of slot 0"),
            entry("reshard", "master of slot 16383, slots = 0-19"),
            entry("move-slots", "master of slot 16383, slots = 0-19"),
            entry("send", "master of slot 0, command = BGSAVE"),
            entry("rolling-update", "all"));

    /// Options that select another code path of their keyword.
    private static final List<String> FAULT_VARIANTS = List.of(
            "restart = master of slot 0, disk = lost",
            "restart = master of slot 0, signal = term",
            "failover = master of slot 0",
            "failover = best replica of slot 0, kind = takeover",
            "delete-pod = master of slot 0, volume = lost");
    // spotless:on

    /// The features of each dimension: topologies, versions, faults, options and workloads.
    static final List<List<String>> DIMENSIONS =
            List.of(TOPOLOGIES, versions(), faults(), OPTIONS, workloads());

    /// Returns the combinations among which every feature finds what it requires: a topology, a
    /// recent version, or a workload with workers.
    static List<Combination> plain() {
        List<Combination> combinations = new ArrayList<>();
        for (String version : List.of(versions().getFirst(), versions().getLast()))
            for (String workload : List.of(workloads().getFirst(), "counter"))
                for (String topology : TOPOLOGIES)
                    combinations.add(
                            new Combination(
                                    List.of(
                                            topology,
                                            version,
                                            faults().getFirst(),
                                            OPTIONS.getFirst(),
                                            workload)));
        return combinations;
    }

    Combination with(int dimension, String feature) {
        List<String> changed = new ArrayList<>(features);
        changed.set(dimension, feature);
        return new Combination(List.copyOf(changed));
    }

    String text() {
        String option = features.get(3);
        boolean isForWorkload = option.startsWith("workload.");
        return """
        world { node-timeout = 500ms, version = %s, %s }
        faults = [{ at = 500ms, %s }]
        workloads = [{ kind = %s, clients = 2
          %s }]
        %s
        lasts = 3s
        """
                .formatted(
                        features.get(1),
                        features.get(0),
                        features.get(2),
                        features.get(4),
                        isForWorkload ? option.substring("workload.".length()) : "",
                        isForWorkload ? "" : option);
    }

    private static List<String> versions() {
        return Stream.of(ServerVersion.values()).map(ServerVersion::id).toList();
    }

    private static List<String> faults() {
        Stream<String> keywords =
                FaultKeywords.PARSERS.keySet().stream()
                        .map(key -> key + " = " + ARGUMENTS.getOrDefault(key, "master of slot 0"));
        return Stream.concat(keywords, FAULT_VARIANTS.stream()).toList();
    }

    /// Leaves out `conversation`, which runs a script that a scenario has to supply.
    private static List<String> workloads() {
        return Stream.concat(
                        Stream.of(Workload.Kind.values())
                                .map(kind ->
                                        ScenarioSection.keyword(kind) + ", rate = 20, keys = 10"),
                        Demonstrations.BY_KIND.keySet().stream()
                                .filter(kind -> !kind.equals("conversation")))
                .toList();
    }
}
