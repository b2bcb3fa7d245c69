package hearsay.simulations.answer;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.limit.Limit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Harm so severe that it fails every scenario with a limit, unless a limit allows it. A kill for
/// memory is [ImpliedLimit#MEMORY].
public enum Breakdown {
    LOST_DATA_SET("a shard lost all its declared data", MetricId.EMPTIED_SHARDS),
    EMPTIED_SHARD(
            "a master restarted without its data, and emptied its shard", MetricId.LOST_WRITES),
    NO_RECOVERY("the service never recovers", MetricId.SHARDS_DOWN),
    SYNC_LOOP("a replica got into a full-sync loop", MetricId.FULL_SYNCS);

    private final String clause;

    /// The metric whose limit the user writes to allow it.
    @SuppressWarnings("ImmutableEnumChecker")
    private final MetricId metric;

    Breakdown(String clause, MetricId metric) {
        this.clause = clause;
        this.metric = metric;
    }

    /// Returns the text by which results name the limit that forbids it.
    public String label() {
        return switch (this) {
            case LOST_DATA_SET, EMPTIED_SHARD -> "the shards' data";
            case NO_RECOVERY -> "the service's recovery";
            case SYNC_LOOP -> "the replicas' sync";
        };
    }

    boolean occursIn(RunSummary run) {
        return switch (this) {
            case LOST_DATA_SET -> has(Harm.Kind.LOST_DATA_SET, run);
            case EMPTIED_SHARD -> run.hasEmptiedShard() && !LOST_DATA_SET.occursIn(run);
            case NO_RECOVERY -> has(Harm.Kind.ENDLESS_OUTAGE, run);
            case SYNC_LOOP -> has(Harm.Kind.SYNC_LOOP, run);
        };
    }

    private static boolean has(Harm.Kind kind, RunSummary run) {
        return run.harms().stream().anyMatch(harm -> harm.kind() == kind);
    }

    /// Returns an exceeded limit if some run has this breakdown, and no other limit decides on it.
    Optional<LimitResult> check(List<Limit> written, List<RunRow> rows) {
        List<RunRow> broken =
                rows.stream()
                        .filter(row -> !row.hasGap() && row.breakdowns().contains(this))
                        .filter(row -> !hasUncertainKill(row))
                        .filter(row ->
                                this != NO_RECOVERY || !ImpliedLimit.CAPACITY.isExceededBy(row))
                        .filter(row -> written.stream().noneMatch(limit -> isDecidedBy(limit, row)))
                        .toList();
        if (broken.isEmpty()) return Optional.empty();
        String where =
                rows.size() == 1
                        ? ""
                        : " in %s of %s runs; see seed %s"
                                .formatted(broken.size(), rows.size(), broken.getFirst().seed());
        String detail =
                "%s%s; to allow that, set a limit on '%s'".formatted(clause, where, metric.name());
        return Optional.of(
                new LimitResult(
                        label(),
                        "maximum",
                        Outcome.VIOLATED,
                        detail,
                        Optional.empty(),
                        OptionalInt.empty(),
                        false));
    }

    /// A kill within the margin of the memory model may not happen, and nor may what follows it.
    private static boolean hasUncertainKill(RunRow row) {
        Reading kills = row.reading(MetricId.OOM_KILLS);
        return kills.seen() > 0 && kills.low() == 0;
    }

    /// Returns whether the breakdown shows in the metric of a limit, so that the user has said how
    /// much of it is acceptable.
    private boolean isDecidedBy(Limit limit, RunRow row) {
        Reading reading = row.reading(limit.metric());
        boolean isCeiling = limit.bound().excludesHighValues();
        if (limit.metric().equals(metric))
            // One full sync is normal, so a demand for one allows no loop.
            return reading.low() > 0 && (isCeiling || this != SYNC_LOOP);
        return switch (this) {
            case LOST_DATA_SET -> false;
            case EMPTIED_SHARD ->
                    isCeiling
                            && limit.metric().equals(MetricId.lostBy("crash"))
                            && reading.low() > 0;
            case NO_RECOVERY ->
                    isCeiling
                            && reading.isNever()
                            && List.of(MetricId.OUTAGE, MetricId.FAILOVER).contains(limit.metric());
            case SYNC_LOOP ->
                    limit.metric().equals(MetricId.UNFINISHED_FULL_SYNCS) && reading.low() > 0;
        };
    }
}
