package hearsay.simulations.simulator.judge.shard;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// The times that begin within the window, in which a range of slots could not be served. Its
/// master's vacancies show them without a request. The gaps among its requests add what only
/// clients can see, such as a stale address.
///
/// ```
///   vacancy        |←──────────────────→|
///   requests   ──●───────○────────○───────○·········●──
///   outage         |←────────────────────→|
/// ```
public final class Downtime {

    /// Failures that span less time when the clients stop do not show a lasting outage.
    static final long MIN_ONGOING_NANOS = 500_000_000;

    /// @param isOpen whether it lasted until the clients stopped, and no request was served after
    ///   it
    /// @param isOngoing whether it is open, and the run has shown that it cannot end by itself
    public record Period(long fromNanos, long untilNanos, boolean isOpen, boolean isOngoing) {
        public long nanos() {
            return untilNanos - fromNanos;
        }

        JsonObject toJson(ScenarioClock clock) {
            return new JsonObject()
                    .put("fromNanos", clock.nanos(fromNanos))
                    .put("untilNanos", clock.nanos(untilNanos))
                    .put("open", isOpen);
        }
    }

    private final ShardHistory shards;
    private final Predicate<Request> isPicked;
    private final Spans vacant = new Spans();
    private final Spans certain = new Spans();
    private final Spans seen = new Spans();
    private final Spans possible = new Spans();
    private final long lastSuccessNanos;
    private final long lastSentNanos;
    private final long stuckNanos;

    /// The run shows no end of an outage that reaches this time.
    private long horizonNanos;

    /// Whether requests went on failing after `stuckNanos`, and none succeeded.
    private boolean keepsFailing;

    private boolean mayBeOpen;
    private boolean isEndUntested;

    /// @param requests either the writes or the reads that were sent to the range
    /// @param isPicked see [SelectiveFaults#hasPicked]
    /// @param stuckNanos see [ServiceHistory#of]
    Downtime(
            ShardHistory shards,
            List<Vacancy> vacancies,
            List<Request> requests,
            Predicate<Request> isPicked,
            List<BlindSpots.Spot> blindSpots,
            long stuckNanos) {
        this.shards = shards;
        this.stuckNanos = stuckNanos;
        this.isPicked = isPicked;
        horizonNanos = shards.healedNanos();
        for (Vacancy vacancy : vacancies)
            add(vacancy.fromNanos(), vacancy.untilNanos(), vacant, certain, seen, possible);
        for (Gap gap : Gap.among(requests)) {
            if (gap.fromNanos() >= shards.endNanos()) break;
            addGap(gap);
        }
        lastSuccessNanos =
                requests.reversed().stream()
                        .filter(each -> each.outcome().isServed())
                        .mapToLong(Gap::testedUntil)
                        .findFirst()
                        .orElse(-1);
        lastSentNanos = requests.isEmpty() ? -1 : requests.getLast().sentNanos();
        for (var spot : blindSpots) addUntestedTimes(spot, requests);
    }

    /// Returns the outages of at least some length, in order.
    public List<Period> atLeast(long minNanos) {
        return periodsOf(seen).stream().filter(period -> period.nanos() >= minNanos).toList();
    }

    /// An outage that cannot end is cut, so that its length does not depend on how long the run has
    /// waited to be sure.
    private List<Period> periodsOf(Spans spans) {
        long end = shards.endNanos();
        long healed = shards.healedNanos();
        boolean staysVacant = stuckNanos != ShardHistory.OPEN && vacant.lastEndAt(healed) >= healed;
        List<Period> periods = new ArrayList<>();
        spans.forEach((from, until) -> {
            if (from >= end) return;
            boolean isUnended = until >= horizonNanos;
            boolean isUnserved = lastSuccessNanos < until && lastSentNanos >= from;
            boolean isOngoing = isUnended && (keepsFailing || staysVacant);
            long cut = Math.max(end, from + MIN_ONGOING_NANOS);
            periods.add(
                    new Period(
                            from,
                            isOngoing ? Math.min(until, cut) : until,
                            isUnended || (until >= end && isUnserved),
                            isOngoing));
        });
        return periods;
    }

    private double longestMillis(Spans spans) {
        return periodsOf(spans).stream().mapToLong(Period::nanos).max().orElse(0) / 1e6;
    }

    /// Returns the length of the longest outage in milliseconds.
    public Reading longest() {
        double millis = longestMillis(seen);
        double low = longestMillis(certain);
        List<Period> periods = atLeast(0);
        if (periods.stream().anyMatch(Period::isOngoing)) return Reading.never(millis);
        if (mayBeOpen || periods.stream().anyMatch(Period::isOpen))
            return Reading.between(
                    millis, low, Double.POSITIVE_INFINITY, "the clients stopped during an outage");
        if (isEndUntested)
            return Reading.between(
                    millis,
                    low,
                    Double.POSITIVE_INFINITY,
                    "no write tested a fault that may stop a master, so let a workload write during it");
        double high = longestMillis(possible);
        return Reading.between(
                millis,
                low,
                high,
                "the requests were too rare to rule out an outage of "
                        + Durations.formatMillis(high));
    }

    private void addGap(Gap gap) {
        long from = gap.fromNanos();
        long tested = gap.testedUntilNanos();
        long until = gap.isLast() ? gap.waitedUntilNanos() : gap.untilNanos();
        boolean endsUnexplained = endsWithUnexplainedFailure(gap);
        boolean isOpen = gap.isLast() && endsUnexplained && until - from >= MIN_ONGOING_NANOS;
        boolean isExplained = vacant.overlaps(gap.servedNanos(), until);
        addTestedTimes(gap, tested);
        if (!isOpen && !gap.failures().isEmpty() && gap.failures().stream().allMatch(isPicked))
            return;
        if (isOpen) horizonNanos = Math.min(horizonNanos, until);
        keepsFailing |= isOpen && until > stuckNanos;
        if (isOpen || (!isExplained && !gap.isLast())) add(from, until, seen, possible);
        if (!endsUnexplained) return;
        // Clients take a moment to find a new master, and the history shows that it served.
        boolean isAftermath =
                isExplained && tested - vacant.lastEndAt(until) < shards.failoverNanos();
        // Nothing shows that clients could write between a vacancy and their first failure.
        long untested = Math.max(gap.servedNanos() + 1, Math.min(from, vacant.lastEndAt(from)));
        if (!isAftermath) add(untested, until, possible);
        mayBeOpen |= gap.isLast();
    }

    /// Failures in two different vacancies say nothing about the time between them. But a moment in
    /// which no request succeeds does not end an outage.
    private void addTestedTimes(Gap gap, long untilNanos) {
        long from = gap.fromNanos();
        long tested = from;
        boolean wasExplained = false;
        for (Request failure :
                gap.failures().stream()
                        .sorted(Comparator.comparingLong(Request::sentNanos))
                        .toList()) {
            boolean isExplained = isExplained(failure);
            if (isExplained
                    && wasExplained
                    && tested + MIN_ONGOING_NANOS
                            < Math.min(failure.sentNanos(), gap.resumedNanos())) {
                add(from, Math.min(tested, untilNanos), certain, seen, possible);
                from = Math.min(failure.sentNanos(), gap.resumedNanos());
            }
            tested = Math.max(tested, Gap.testedUntil(failure));
            wasExplained = isExplained;
        }
        add(from, untilNanos, certain, seen, possible);
    }

    private boolean endsWithUnexplainedFailure(Gap gap) {
        return gap.failures().stream()
                .max(Comparator.comparingLong(Gap::testedUntil))
                .filter(last -> !isExplained(last))
                .isPresent();
    }

    /// Returns whether a vacancy explains a failure. A request takes a moment to arrive, and its
    /// error to return.
    private boolean isExplained(Request failure) {
        long tested = Gap.testedUntil(failure);
        return vacant.overlaps(
                Math.max(failure.sentNanos(), tested - MIN_ONGOING_NANOS), tested + Gap.MIN_NANOS);
    }

    private void addUntestedTimes(BlindSpots.Spot spot, List<Request> requests) {
        long from = spot.fromNanos();
        long longest = 0;
        for (long success : Gap.successTimes(spot.isBrokenBySuccess() ? requests : List.of())) {
            long until =
                    success < spot.untilNanos()
                            ? Math.min(success, spot.recoveredNanos())
                            : spot.recoveredNanos();
            if (until - from > longest) add(from, until, possible);
            if (until == spot.recoveredNanos()) break;
            longest = Math.min(Gap.MIN_NANOS, Math.max(longest, until - from));
            from = Math.max(from, until + 1);
        }
        isEndUntested |= spot.recoveredNanos() >= shards.endNanos();
    }

    private void add(long fromNanos, long untilNanos, Spans... sets) {
        for (Spans set : sets)
            set.add(
                    Math.max(fromNanos, shards.startNanos()),
                    Math.min(untilNanos, shards.healedNanos()));
    }
}
