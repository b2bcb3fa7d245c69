package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.fault.ArgumentChecks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The Sentinels of a non-cluster world, which monitor all its masters.
///
/// @param sentinels the number of Sentinels; 0 for a cluster
/// @param quorum the number of Sentinels that must agree that a master is down
/// @param downAfter `down-after-milliseconds`
/// @param failoverTimeout `failover-timeout`
/// @param parallelSyncs `parallel-syncs`
/// @param priorities `replica-priority` of the first replicas; the others have the default
/// @param sentinelsPerClient the number of Sentinels that each client queries and subscribes to,
///   starting at the index of its client number
/// @param options further options of every master, each as in sentinel.conf but without "sentinel"
///   and the master's name: `rename-command CONFIG HIDDEN`
public record SentinelPlan(
        int sentinels,
        int quorum,
        Duration downAfter,
        Duration failoverTimeout,
        int parallelSyncs,
        List<Integer> priorities,
        int sentinelsPerClient,
        List<String> options) {

    /// The name of the first monitored master, which clients use.
    public static final String MASTER_NAME = "mymaster";

    /// The port of the first Sentinel; the others use consecutive ports.
    public static final int FIRST_PORT = 26_379;

    private static final int DEFAULT_PRIORITY = 100;

    /// Each Sentinel has a link to each other one.
    private static final int MAX_SENTINELS = 1_000;

    /// No Sentinels. The timing is that of a stock Sentinel.
    public static final SentinelPlan NONE =
            new SentinelPlan(
                    0,
                    1,
                    Duration.ofSeconds(30),
                    Duration.ofMinutes(3),
                    1,
                    List.of(),
                    1,
                    List.of());

    public SentinelPlan {
        if (sentinels < 0)
            throw new IllegalArgumentException("count must be at least 0, but was " + sentinels);
        ArgumentChecks.requireAtMost("count", sentinels, MAX_SENTINELS);
        if (quorum < 1)
            throw new IllegalArgumentException("quorum must be at least 1, but was " + quorum);
        if (sentinels > 0 && quorum > sentinels)
            throw new IllegalArgumentException("a quorum of more than all Sentinels is never met");
        if (downAfter.toMillis() < 1 || failoverTimeout.toMillis() < 1)
            throw new IllegalArgumentException(
                    "down-after and failover-timeout must be at least 1ms");
        if (sentinels > 0
                && Math.max(downAfter.toMillis(), failoverTimeout.toMillis()) > Integer.MAX_VALUE)
            throw new IllegalArgumentException(
                    "down-after and failover-timeout must be at most 2147483647ms (24 days), as in a Sentinel");
        if (parallelSyncs < 1)
            throw new IllegalArgumentException(
                    "parallel-syncs must be at least 1, but was " + parallelSyncs);
        for (int priority : priorities) {
            if (priority < 0) throw new IllegalArgumentException("priorities cannot be negative");
        }
        if (sentinelsPerClient < 1)
            throw new IllegalArgumentException(
                    "clients-know must be at least 1, but was " + sentinelsPerClient);
        priorities = List.copyOf(priorities);
        options = List.copyOf(options);
    }

    /// Returns a configuration with the given number of Sentinels and a majority quorum.
    public static SentinelPlan of(int sentinels, Duration downAfter) {
        return new SentinelPlan(
                sentinels,
                sentinels / 2 + 1,
                downAfter,
                Duration.ofSeconds(20),
                1,
                List.of(),
                sentinels,
                List.of());
    }

    public SentinelPlan withOptions(List<String> newOptions) {
        return new SentinelPlan(
                sentinels,
                quorum,
                downAfter,
                failoverTimeout,
                parallelSyncs,
                priorities,
                sentinelsPerClient,
                newOptions);
    }

    /// Returns the quorum and the timing by their names in sentinel.conf.
    public SortedMap<String, String> settings() {
        return new TreeMap<>(
                Map.of(
                        WorldConfig.QUORUM,
                        Integer.toString(quorum),
                        WorldConfig.DOWN_AFTER,
                        Long.toString(downAfter.toMillis()),
                        WorldConfig.FAILOVER_TIMEOUT,
                        Long.toString(failoverTimeout.toMillis()),
                        WorldConfig.PARALLEL_SYNCS,
                        Integer.toString(parallelSyncs)));
    }

    public boolean isNone() {
        return sentinels == 0;
    }

    /// Returns a node's `replica-priority`.
    ///
    /// @param replica the 0-based replica index; -1 for the first master
    public int priority(int replica) {
        return replica >= 0 && replica < priorities.size()
                ? priorities.get(replica)
                : DEFAULT_PRIORITY;
    }

    /// Returns the name of a master: `mymaster`, `mymaster2`, ….
    ///
    /// @param group the 0-based index of the master and its replicas
    public static String masterName(int group) {
        return group == 0 ? MASTER_NAME : MASTER_NAME + (group + 1);
    }

    /// Returns the part of a Sentinel's sentinel.conf that precedes its masters.
    static String baseConfig(String ip, int port) {
        return "port %s\nbind %s\ndir %s\nprotected-mode no\n"
                .formatted(port, ip, SimulatedConfigFiles.DATA_DIR);
    }

    /// Returns the sentinel.conf lines for one master.
    public String monitorConfig(String name, String masterIp, int masterPort) {
        var text = new StringBuilder(timingConfig(name, masterIp, masterPort));
        for (String option : options) {
            String[] words = option.split("\\s+", 2);
            text.append(
                    "sentinel %s %s %s\n"
                            .formatted(words[0], name, words.length > 1 ? words[1] : ""));
        }
        return text.toString();
    }

    private String timingConfig(String name, String masterIp, int masterPort) {
        return """
        sentinel monitor %s %s %s %s
        sentinel down-after-milliseconds %s %s
        sentinel failover-timeout %s %s
        sentinel parallel-syncs %s %s
        """
                .formatted(
                        name,
                        masterIp,
                        masterPort,
                        quorum,
                        name,
                        downAfter.toMillis(),
                        name,
                        failoverTimeout.toMillis(),
                        name,
                        parallelSyncs);
    }
}
