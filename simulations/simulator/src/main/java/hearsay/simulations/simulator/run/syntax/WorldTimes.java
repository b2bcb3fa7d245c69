package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.FullSyncTime;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses times that follow the settings of a world, such as `8s + 2 timeouts`. Unlike a parameter,
/// they also follow a copied deployment.
record WorldTimes(WorldPlan world) {

    private static final Pattern MULTIPLE =
            Pattern.compile("(\\d{1,3}(?:\\.\\d+)?) *(timeout|rejoin|lag)s?");

    /// A cluster node learns its role at once, and the replication cron runs every second.
    private static final Duration CLUSTER_DEMOTION = Duration.ofSeconds(3);

    /// Sentinels demote a returning master within two INFO periods, and need a third to see it in
    /// sync.
    private static final Duration SENTINEL_DEMOTION = Duration.ofSeconds(30);

    static final Duration MAX = Duration.ofNanos(Long.MAX_VALUE);

    Duration parse(String text) {
        Duration sum = Duration.ZERO;
        for (String term : text.split(" \\+ ", -1)) sum = sum.plus(parseTerm(term));
        if (sum.compareTo(MAX) > 0)
            throw new IllegalArgumentException("'" + text + "' is longer than 290 years");
        return sum;
    }

    private Duration parseTerm(String term) {
        Matcher multiple = MULTIPLE.matcher(term.strip());
        if (!multiple.matches()) return Quantities.parseDuration(term);
        Duration unit =
                switch (multiple.group(2)) {
                    case "timeout" -> world.detectionTimeout();
                    case "lag" -> world.longestSeconds("min-replicas-max-lag", 10);
                    default -> rejoinTime();
                };
        return Duration.ofMillis(
                Math.round(unit.toMillis() * Double.parseDouble(multiple.group(1))));
    }

    /// Allows a replaced master to load its own files, to be demoted, and to sync.
    private Duration rejoinTime() {
        DataPlan data = world.platform().data().orElse(DataPlan.EMPTY);
        return data.loadTime()
                .plus(world.isCluster() ? CLUSTER_DEMOTION : SENTINEL_DEMOTION)
                .plus(world.longestSeconds("repl-diskless-sync-delay", 5))
                .plus(data.forkTime())
                .plus(FullSyncTime.of(world));
    }
}
