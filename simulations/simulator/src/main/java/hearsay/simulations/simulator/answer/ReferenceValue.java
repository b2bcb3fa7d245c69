package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.SentinelPlan;
import java.util.List;
import java.util.function.Predicate;

/// A reference value to compare one of our metrics with: either measured by others or derived from
/// the timeouts in a specification.
///
/// @param from lower bound, in the metric's unit
/// @param to upper bound; equal to `from` for a single measurement
/// @param description a description, as a sentence fragment
/// @param source a URL
public record ReferenceValue(
        MetricId id, double from, double to, String description, String source) {

    /// URL of the Redis Cluster specification.
    public static final String SPECIFICATION_URL =
            "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/";

    private static final String SENTINEL_DOCS_URL =
            "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/";

    /// Returns the name of the metric.
    public String metricName() {
        return id.name();
    }

    /// Returns the reference values for a scenario; empty if none are published.
    public static List<ReferenceValue> of(Scenario scenario) {
        if (scenario.world().managed().isPresent() || scenario.world().isStandalone())
            return List.of();
        if (scenario.name().equals("sentinel-split-brain")) return List.of(jepsen());
        if (allFaultsMatch(scenario, ReferenceValue::makesUnresponsive))
            return List.of(forUnresponsiveMaster(scenario));
        boolean isManual = allFaultsMatch(scenario, Fault.ManualFailover.class::isInstance);
        return isManual && scenario.world().sentinelPlan().isNone()
                ? List.of(manualFailover())
                : List.of();
    }

    private static boolean allFaultsMatch(Scenario scenario, Predicate<Fault> predicate) {
        return !scenario.faults().isEmpty()
                && scenario.faults().stream()
                        .allMatch(scheduled -> predicate.test(scheduled.fault()));
    }

    private static boolean makesUnresponsive(Fault fault) {
        return fault instanceof Fault.Crash
                || fault instanceof Fault.PowerCut
                || fault instanceof Fault.Pause;
    }

    /// In a cluster, an unresponsive master is suspected after 1 to 1.5 node timeouts, all nodes
    /// know up to a second later, and a replica requests votes 0.5 to 1 s after that. Sentinels
    /// suspect it after `down-after-milliseconds`, and need 0.2 to 2.5 s to agree, elect a leader,
    /// and observe the replica's promotion.
    private static ReferenceValue forUnresponsiveMaster(Scenario scenario) {
        SentinelPlan sentinels = scenario.world().sentinelPlan();
        if (!sentinels.isNone()) {
            double downAfterMillis = sentinels.downAfter().toMillis();
            return new ReferenceValue(
                    MetricId.FAILOVER,
                    downAfterMillis + 200,
                    downAfterMillis + 2500,
                    "what Sentinel's timers add up to",
                    SENTINEL_DOCS_URL);
        }
        double timeoutMillis = scenario.world().nodeTimeout().toMillis();
        return new ReferenceValue(
                MetricId.FAILOVER,
                timeoutMillis + 500,
                1.5 * timeoutMillis + 2000,
                "what the times in Redis' specification add up to",
                SPECIFICATION_URL);
    }

    private static ReferenceValue manualFailover() {
        return new ReferenceValue(
                MetricId.FAILOVER,
                224,
                224,
                "from a Redis user's log",
                "https://github.com/redis/redis/issues/7944");
    }

    /// Jepsen's test had five nodes, with the master and one replica partitioned from the others.
    private static ReferenceValue jepsen() {
        return new ReferenceValue(
                MetricId.LOST_WRITES_PERCENT,
                56.4,
                56.4,
                "in Jepsen's experiment of 2013, 1,126 of 1,998 writes",
                "https://aphyr.com/posts/283-jepsen-redis");
    }
}
