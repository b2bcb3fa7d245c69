package hearsay.simulations.claims.claim.metric;

import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Computes metrics beyond the standard ones. A claim selects collectors by keyword: `metrics =
/// [slot-spread]`.
public enum MetricCollector {
    // spotless:off
    SLOT_SPREAD(
            "slot-spread",
            LoadMetrics::slotSpread,
            LoadMetrics.FULLEST_MASTER,
            LoadMetrics.FULLEST_SLOT),
    MASTER_THROUGHPUT(
            "master-throughput", LoadMetrics::masterThroughput, LoadMetrics.MASTER_THROUGHPUT),
    FAILED_OPERATIONS(
            "failed-operations", LoadMetrics::failedOperations, LoadMetrics.FAILED_OPERATIONS),
    REDIRECTS("redirects", LoadMetrics::redirects, LoadMetrics.REDIRECT_RATE),
    ROUND_TRIPS("round-trips", LoadMetrics::roundTrips, LoadMetrics.ROUND_TRIPS),
    FATAL_LOSS("fatal-loss", FailoverMetrics::fatalLoss, FailoverMetrics.FATAL),
    OTHER_SHARDS("other-shards", FailoverMetrics::otherShardsOutage, MetricId.OTHER_SHARDS_OUTAGE),
    MINORITY_SERVICE(
            "minority-service",
            FailoverMetrics::minorityWriteTime,
            FailoverMetrics.MINORITY_SERVICE),
    MASTER_DISCOVERY(
            "search-for-the-master",
            FailoverMetrics::masterDiscovery,
            FailoverMetrics.MASTER_DISCOVERY),
    SENTINEL_STEPS(
            "sentinel-steps", FailoverMetrics::sentinelSteps, FailoverMetrics.SENTINEL_STEPS),
    WINNER_RANK("winner-rank", FailoverMetrics::winnerRank, FailoverMetrics.WINNER_RANK),
    FAILURE_DETECTION(
            "failure-detection",
            GossipMetrics::failureDetection,
            GossipMetrics.FIRST_SUSPICION,
            GossipMetrics.AGREEMENT,
            GossipMetrics.FAIL_SPREAD,
            GossipMetrics.SUSPECTING_NODES,
            GossipMetrics.CONVINCED_NODES),
    LAST_STEP("last-step", GossipMetrics::lastStep, GossipMetrics.LAST_STEP),
    COUNTER_RATE("counter-rate", GossipMetrics::counterRate, GossipMetrics.COUNTER_RATE),
    MISSED_MESSAGES(
            "missed-messages",
            PatternMetrics::missedMessages,
            PatternMetrics.MESSAGES_SENT,
            PatternMetrics.MESSAGES_MISSED),
    /// Violation metrics are named by the workload's code, so they cannot be listed here.
    VIOLATIONS("broken-promises", PatternMetrics::violations);
    // spotless:on

    private final String keyword;

    @SuppressWarnings("ImmutableEnumChecker") // A reference to a static method.
    private final Function<RunResult, List<Metric>> function;

    @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list.
    private final List<MetricId> ids;

    MetricCollector(String keyword, Function<RunResult, List<Metric>> function, MetricId... ids) {
        this.keyword = keyword;
        this.function = function;
        this.ids = List.of(ids);
    }

    /// @throws IllegalArgumentException if no collector has the keyword
    public static MetricCollector parse(String keyword) {
        for (MetricCollector collector : values())
            if (collector.keyword.equals(keyword)) return collector;
        List<String> keywords = Stream.of(values()).map(collector -> collector.keyword).toList();
        throw new IllegalArgumentException(
                "metrics: '%s' is unknown; expected one of %s"
                        .formatted(keyword, String.join(", ", keywords)));
    }

    List<MetricId> ids() {
        return ids;
    }

    List<Metric> collect(RunResult run) {
        return function.apply(run);
    }
}
