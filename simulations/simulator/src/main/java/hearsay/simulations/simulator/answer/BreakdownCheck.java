package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Judges the limit that forbids a [Breakdown].
final class BreakdownCheck {
    private BreakdownCheck() {}

    /// Returns an exceeded limit if some run has a breakdown, and no other limit decides on it.
    static Optional<LimitResult> check(
            Breakdown breakdown, List<Limit> written, List<RunRow> rows) {
        List<RunRow> broken =
                rows.stream()
                        .filter(row -> !row.hasGap() && row.breakdowns().contains(breakdown))
                        .filter(row -> !hasUncertainKill(row))
                        .filter(row ->
                                breakdown != Breakdown.NO_RECOVERY
                                        || !ImpliedLimit.CAPACITY.isExceededBy(row))
                        .filter(row ->
                                written.stream()
                                        .noneMatch(limit -> isDecidedBy(breakdown, limit, row)))
                        .toList();
        if (broken.isEmpty()) return Optional.empty();
        String where =
                rows.size() == 1
                        ? ""
                        : " in %s of %s runs; see seed %s"
                                .formatted(broken.size(), rows.size(), broken.getFirst().seed());
        String detail =
                "%s%s; to allow that, set a limit on '%s'"
                        .formatted(breakdown.clause(), where, breakdown.metric().name());
        return Optional.of(
                new LimitResult(
                        breakdown.label(),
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
    private static boolean isDecidedBy(Breakdown breakdown, Limit limit, RunRow row) {
        Reading reading = row.reading(limit.metric());
        boolean isCeiling = limit.bound().excludesHighValues();
        if (limit.metric().equals(breakdown.metric()))
            // One full sync is normal, so a demand for one allows no loop.
            return reading.low() > 0 && (isCeiling || breakdown != Breakdown.SYNC_LOOP);
        return switch (breakdown) {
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
