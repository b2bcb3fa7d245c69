package hearsay.simulations.answer;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.shard.LossCause;
import hearsay.simulations.testbed.OwnDefaults;
import hearsay.simulations.world.Origin;
import hearsay.simulations.world.WorldConfig;
import hearsay.simulations.world.WorldPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Names the defaults of Hearsay on which a result may rest. Second runs with the stock value then
/// confirm or refute each doubt.
public final class DecisiveDefaults {
    /// The subject of the doubt about a missing snapshot.
    public static final String PERSISTENCE = "save";

    /// The subject of the doubt about Hearsay's own client.
    public static final String CLIENT = "connection.library";

    private DecisiveDefaults() {}

    /// Returns the timeout of stock Redis, if the world has a shorter one that nobody chose.
    public static Optional<Duration> stockTimeoutOf(WorldPlan world) {
        String name = timeoutNameOf(world);
        boolean isUnchosen =
                world.originOf(name) == Origin.HEARSAY
                        || (world.originOf(name) == Origin.STUDY
                                && !world.observedNodes().isEmpty());
        return OwnDefaults.stockValueOf(name, world.stock())
                .map(millis -> Duration.ofMillis(Long.parseLong(millis)))
                .filter(stock -> isUnchosen && world.detectionTimeout().compareTo(stock) < 0);
    }

    /// Returns the stock values of the directives with which Hearsay avoids snapshots.
    public static SortedMap<String, String> stockPersistenceOf(WorldPlan world) {
        SortedMap<String, String> stock = new TreeMap<>();
        for (String name : List.of("save", "rdb-del-sync-files"))
            if (world.originOf(name) == Origin.HEARSAY)
                world.stock().get(name).ifPresent(value -> stock.put(name, value));
        return stock;
    }

    /// Returns a warning for the limits of runs whose failovers stock Redis would have begun later.
    static Optional<Doubt> ofTimeout(Scenario scenario, List<RunRow> runs) {
        WorldPlan world = scenario.world();
        return stockTimeoutOf(world)
                .filter(_ -> runs.stream().anyMatch(run -> waitedForTimeout(run, world)))
                .map(stock ->
                        Kind.DECISIVE_DEFAULT.about(
                                timeoutNameOf(world),
                                "The failovers rest on Hearsay's timeout of %s, and stock Redis waits for %s. Set %s."
                                        .formatted(
                                                Quantities.of(world.detectionTimeout()),
                                                Quantities.of(stock),
                                                world.isCluster()
                                                        ? "node-timeout"
                                                        : "world.sentinels.down-after")));
    }

    /// Most restarts do not depend on a snapshot, so only a second run can make this a warning.
    static Optional<Doubt> ofPersistence(RunResult run) {
        WorldPlan world = run.scenario().world();
        boolean hasExited = run.service().entries().stream().anyMatch(NodeStatuses::isExit);
        return hasExited && !stockPersistenceOf(world).isEmpty()
                ? Optional.of(
                        Kind.SIMPLIFICATION.about(
                                PERSISTENCE,
                                "A restarted node lacks the snapshots that stock Redis may have left on its disk."))
                : Optional.empty();
    }

    /// Unlike most libraries, Hearsay's own client subscribes to the Sentinels' announcements.
    static Optional<Doubt> ofClient(RunResult run) {
        Scenario scenario = run.scenario();
        boolean mayMatter =
                !scenario.hasSteps()
                        && !scenario.world().sentinelPlan().isNone()
                        && scenario.workloads().stream()
                                .anyMatch(load -> load.retry().isEmpty() && load.reads() < 1)
                        && run.shards().failovers().stream()
                                .anyMatch(failover -> failover.cause() == LossCause.ORDERED);
        return mayMatter
                ? Optional.of(
                        Kind.DECISIVE_DEFAULT.about(
                                CLIENT,
                                "Hearsay's client leaves a replaced master at once. Most libraries stay connected, and can lose more writes. Set retry and connection.library."))
                : Optional.empty();
    }

    /// An ordered failover takes only milliseconds.
    public static boolean waitedForTimeout(RunRow run, WorldPlan world) {
        return run.valueOf(MetricId.LONGEST_FAILOVER) > world.detectionTimeout().toMillis() / 2.0;
    }

    public static String timeoutNameOf(WorldPlan world) {
        return world.isCluster() ? WorldConfig.NODE_TIMEOUT : WorldConfig.DOWN_AFTER;
    }
}
