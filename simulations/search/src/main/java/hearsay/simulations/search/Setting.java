package hearsay.simulations.search;

import hearsay.gossip.model.Slot;
import hearsay.gossip.routing.HashSlot;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The world of a trial.
///
/// @param masters 0 for one master without a cluster
/// @param replicas of each master
/// @param hasSpare whether the cluster has a master without slots
/// @param hasPods whether the nodes are pods, which return with a new address
/// @param directives lines of `redis-conf`
/// @param isPlain whether that one master lacks the three Sentinels
record Setting(
        int masters,
        int replicas,
        boolean hasSpare,
        int timeoutMillis,
        boolean hasPods,
        boolean hasClients,
        List<String> directives,
        boolean isPlain) {

    static final int FIRST_PORT = 7000;
    static final int FIRST_SENTINEL_PORT = 26379;
    static final int SENTINELS = 3;

    /// The slots of the last of several masters. They are few, so that moving them all is quick.
    static final String SMALL_SHARD = "16381-16383";

    /// The slot of the key that clients write most.
    static final int BUSY_SLOT = 14356;

    static final String BUSY_SLOTS = BUSY_SLOT + "-" + (BUSY_SLOT + 1);

    /// Only with this directive must a replica replace its master, however long faults delay that.
    static final String ALWAYS_ELIGIBLE = "cluster-replica-validity-factor = 0";

    private static final List<String> CLUSTER_DIRECTIVES =
            List.of(
                    "cluster-allow-replica-migration = no",
                    "cluster-require-full-coverage = no",
                    "cluster-migration-barrier = 0",
                    "appendonly = yes");

    Setting(
            int masters,
            int replicas,
            boolean hasSpare,
            int timeoutMillis,
            boolean hasPods,
            boolean hasClients,
            List<String> directives) {
        this(masters, replicas, hasSpare, timeoutMillis, hasPods, hasClients, directives, false);
    }

    /// Draws a master with replicas, which only an operator reconfigures.
    static Setting drawPlain(RandomGenerator random) {
        return new Setting(
                0,
                random.nextInt(4) == 0 ? 3 : 2,
                false,
                1000,
                false,
                false,
                random.nextInt(4) == 0 ? List.of("appendonly = yes") : List.of(),
                true);
    }

    /// Draws a cluster or a Sentinel group.
    static Setting draw(RandomGenerator random) {
        int timeoutMillis = List.of(1000, 1000, 2000, 3000).get(random.nextInt(4));
        boolean hasClients = random.nextInt(4) == 0;
        if (random.nextInt(10) == 0)
            return new Setting(
                    0,
                    random.nextInt(1, 4),
                    false,
                    timeoutMillis,
                    false,
                    hasClients,
                    random.nextBoolean() ? List.of("appendonly = yes") : List.of());
        int masters = List.of(1, 2, 3, 3, 3, 3, 4).get(random.nextInt(7));
        boolean hasPods = random.nextInt(10) == 0;
        return new Setting(
                masters,
                masters == 4 ? 1 : random.nextInt(1, masters == 3 ? 3 : 4),
                !hasPods && random.nextInt(3) == 0,
                timeoutMillis,
                hasPods,
                hasClients,
                Stream.concat(
                                CLUSTER_DIRECTIVES.stream().filter(_ -> random.nextInt(4) == 0),
                                Stream.of(ALWAYS_ELIGIBLE).filter(_ -> random.nextBoolean()))
                        .toList());
    }

    Setting withClients() {
        return new Setting(
                masters, replicas, hasSpare, timeoutMillis, hasPods, true, directives, isPlain);
    }

    Setting withoutPods() {
        return new Setting(
                masters, replicas, hasSpare, timeoutMillis, false, hasClients, directives, isPlain);
    }

    Setting withDirectives(List<String> lines) {
        return new Setting(
                masters, replicas, hasSpare, timeoutMillis, hasPods, hasClients, lines, isPlain);
    }

    boolean hasSentinels() {
        return !isCluster() && !isPlain;
    }

    boolean hasDatabases() {
        return !isCluster() || directives.contains(DataDirectives.CLUSTER_DATABASES);
    }

    /// Returns a hash tag whose keys are in a slot.
    static String tagOf(int slot) {
        int number = 0;
        while (HashSlot.of(Integer.toString(number)) != slot) number++;
        return Integer.toString(number);
    }

    boolean isCluster() {
        return masters > 0;
    }

    int nodeCount() {
        return Math.max(1, masters) * (1 + replicas) + (hasSpare ? 1 : 0);
    }

    /// Returns the first master or replica of [#BUSY_SLOTS].
    int busyNode(boolean isReplica) {
        return FIRST_PORT + Math.max(0, masters - 2) + (isReplica ? Math.max(1, masters) : 0);
    }

    /// Returns a slot of the shard in which a node starts; for the spare node, of the first shard.
    int slotOf(int port) {
        int shard = (port - FIRST_PORT) % masters;
        if (masters > 1 && shard == masters - 1) return Slot.COUNT - 1;
        return (2 * shard + 1) * Slot.COUNT / (2 * Math.max(1, masters - 1));
    }

    /// Returns the `world` and `workloads` of a scenario.
    String toScenarioText() {
        var nodes = new ArrayList<String>();
        if (masters > 1)
            nodes.add("%s { slots = %s }".formatted(FIRST_PORT + masters - 1, SMALL_SHARD));
        if (hasSpare) nodes.add("%s {}".formatted(FIRST_PORT + nodeCount() - 1));
        // Short timers of replication let a run settle sooner.
        return """
        world {
          %s
          %s
          %s
          redis-conf { %s repl-timeout = 15, %s }
        }
        workloads = [%s]
        """
                .formatted(
                        topologyText(),
                        nodes.isEmpty() ? "" : "nodes { %s }".formatted(String.join(", ", nodes)),
                        hasPods
                                ? "kubernetes { pod-management = parallel, start-delay = 1s, grace-period = 5s, address = new }"
                                : "",
                        directives.contains(DataDirectives.SYNC_DELAY)
                                ? ""
                                : "repl-diskless-sync-delay = 0,",
                        String.join(", ", directives),
                        hasClients
                                ? "{ kind = counters, rate = 10, clients = 2, keys = 20, distribution = zipf 1.1 }"
                                : "");
    }

    private String topologyText() {
        if (isCluster())
            return "masters = %s, replicas = %s, node-timeout = %sms"
                    .formatted(masters, replicas, timeoutMillis);
        if (isPlain) return "standalone = yes, replicas = " + replicas;
        return "masters = 1, replicas = %s, sentinels { count = %s, down-after = %sms, failover-timeout = 6s }"
                .formatted(replicas, SENTINELS, timeoutMillis);
    }
}
