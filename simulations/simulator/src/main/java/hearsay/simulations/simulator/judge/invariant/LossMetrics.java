package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Counts the lost writes of a run and those that may be lost, and gives each metric its range.
final class LossMetrics {

    private long acknowledgedCount;
    private final long unreadCount;
    private final Map<String, Integer> countsByCause = new TreeMap<>();
    private final List<Double> agesMillis = new ArrayList<>();
    private long lostCount;
    private long confirmedCount;
    private long staleMasterCount;
    private long possibleCount;
    private long possiblyStaleCount;
    private long possiblyConfirmedCount;
    private boolean isUnbounded;
    private String doubt = "";

    /// @param unreadCount further acknowledged writes, whose keys could not be read back
    LossMetrics(long acknowledgedCount, long unreadCount) {
        this.acknowledgedCount = acknowledgedCount;
        this.unreadCount = unreadCount;
        addPossible(unreadCount, "some keys could not be read back");
    }

    void addAcknowledged(long count) {
        acknowledgedCount += count;
    }

    /// Counts a lost write that WAIT may have confirmed.
    void addPossiblyConfirmed() {
        possiblyConfirmedCount++;
    }

    /// Records that an unknown number of further writes may be lost.
    void setUnbounded(String why) {
        isUnbounded = true;
        doubt = why;
    }

    /// @param isConfirmed whether WAIT had confirmed the write
    void addLost(boolean isConfirmed) {
        lostCount++;
        if (isConfirmed) confirmedCount++;
    }

    void addCause(String cause) {
        countsByCause.merge(cause, 1, Integer::sum);
    }

    /// @param nanos the time from the acknowledgement of a lost write until its master was lost;
    ///   negative if the reply was still in flight
    void addAge(long nanos) {
        agesMillis.add(Math.max(0, nanos) / 1e6);
    }

    /// Counts a lost write that a master acknowledged after it had been replaced.
    void addStale() {
        staleMasterCount++;
    }

    /// Counts such writes among those that may be lost.
    void addPossiblyStale(long count) {
        possiblyStaleCount += count;
    }

    /// Counts writes whose loss the run can neither show nor rule out.
    void addPossible(long count, String why) {
        if (possibleCount == 0 && !isUnbounded) doubt = why;
        possibleCount += count;
    }

    List<Metric> toList() {
        List<Metric> metrics = new ArrayList<>();
        metrics.add(MetricId.ACKNOWLEDGED_WRITES.of(acknowledgedCount));
        metrics.add(MetricId.LOST_WRITES.of(count(lostCount)));
        if (acknowledgedCount > 0) metrics.add(MetricId.LOST_WRITES_PERCENT.of(percent()));
        countsByCause.forEach((cause, lost) -> metrics.add(MetricId.lostBy(cause).of(count(lost))));
        if (!agesMillis.isEmpty()) {
            Sample ages = Sample.of(agesMillis);
            metrics.add(MetricId.MEDIAN_LOST_WRITE_AGE.of(age(ages.median(), 0)));
            metrics.add(MetricId.MAX_LOST_WRITE_AGE.of(age(ages.max(), ages.max())));
        }
        double stale = (double) staleMasterCount;
        double mostStale =
                isUnbounded
                        ? Double.POSITIVE_INFINITY
                        : stale + Math.min(possibleCount, possiblyStaleCount);
        if (mostStale > 0)
            metrics.add(
                    MetricId.STALE_MASTER_WRITES.of(
                            Reading.between(stale, stale, mostStale, doubt)));
        if (confirmedCount + possiblyConfirmedCount > 0)
            metrics.add(MetricId.LOST_CONFIRMED_WRITES.of(confirmed()));
        return metrics;
    }

    private Reading confirmed() {
        Reading known = count(confirmedCount);
        return Reading.between(
                known.seen(),
                known.low(),
                known.high() + possiblyConfirmedCount,
                known.isExact() ? "WAIT is followed only for the writes of workloads" : doubt);
    }

    private Reading count(double seen) {
        if (isUnbounded) return Reading.atLeast(seen, doubt);
        long total = acknowledgedCount + unreadCount;
        return total == 0
                ? Reading.atLeast(0, "no write was acknowledged")
                : Reading.between(seen, seen, Math.min(total, seen + possibleCount), doubt);
    }

    private Reading percent() {
        Reading lost = count(lostCount);
        long total = acknowledgedCount + unreadCount;
        return Reading.between(
                100.0 * lostCount / acknowledgedCount,
                isUnbounded ? 0 : 100 * lost.low() / total,
                Math.min(100, 100 * lost.high() / total),
                doubt);
    }

    private Reading age(double seen, double low) {
        return possibleCount == 0 && !isUnbounded
                ? Reading.exact(seen)
                : Reading.between(seen, low, Double.POSITIVE_INFINITY, doubt);
    }
}
