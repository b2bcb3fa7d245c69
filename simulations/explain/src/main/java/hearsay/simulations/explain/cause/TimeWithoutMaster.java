package hearsay.simulations.explain.cause;

import static hearsay.simulations.explain.read.Signal.CRASHED;
import static hearsay.simulations.explain.read.Signal.DECLARES_FAILED;
import static hearsay.simulations.explain.read.Signal.EXITED;
import static hearsay.simulations.explain.read.Signal.HEARS_FAILED;
import static hearsay.simulations.explain.read.Signal.MASTER_DOWN;
import static hearsay.simulations.explain.read.Signal.MASTER_LOST;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Signal;
import hearsay.simulations.explain.read.Timeouts;
import java.util.Comparator;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// The time for which a shard had no master.
///
/// A master answers nobody during the save at its shutdown, so that time counts.
///
/// A process that ends closes its connections, so its replicas log the moment. Nobody logs when a
/// master falls silent; that moment is calculated back from its detection, if the timeout is known.
///
/// @param estimateMillis empty if only the lower bound is known
/// @param maxMillis empty if only the lower bound is known
public record TimeWithoutMaster(
        long minMillis,
        OptionalLong estimateMillis,
        OptionalLong maxMillis,
        long endMillis,
        Statement statement) {

    /// A Sentinel pings this often, or more often if `down-after-milliseconds` is shorter. Its
    /// timer adds up to a tick.
    private static final long SENTINEL_PING_MILLIS = 1000;

    private static final long TICK_MILLIS = 100;

    /// A restart by a supervisor or an operator usually takes less than this.
    private static final long MAX_UNWATCHED_MILLIS = 300_000;

    private static final long SHORTEST_USUAL_TIMEOUT_MILLIS = 1000;

    /// The median time, beyond the node timeout, until a small cluster has agreed on a failure.
    /// Pings are half a timeout apart, but each node also pings one at random every second.
    private static final long MAX_TYPICAL_GOSSIP_MILLIS = 4500;

    /// The moment at which the master failed.
    private record Start(
            long earliestMillis, long likelyMillis, long latestMillis, Event evidence) {}

    static Optional<TimeWithoutMaster> of(
            Failure failure,
            Optional<Comeback> comeback,
            Timeline timeline,
            Timeouts timeouts,
            long endOfLogsMillis) {
        Promotion promotion = failure.promotion;
        if (promotion != null
                && failure.firstSign().equals(promotion.order().orElse(promotion.event())))
            return Optional.empty();
        // A master that has restarted answers before it serves, so only its own state ends the
        // outage.
        Optional<Event> back =
                failure.first(Signal.STARTED).isPresent()
                        ? comeback.map(Comeback::event)
                        : Optional.ofNullable(failure.recovery).filter(_ -> promotion == null);
        Event end =
                Stream.concat(Stream.ofNullable(promotion).map(Promotion::event), back.stream())
                        .min(Comparator.comparingLong(Event::millis))
                        .orElse(null);
        Optional<Start> start =
                findExit(failure, timeouts).or(() -> calculateBack(failure, timeouts));
        Event first = start.map(Start::evidence).orElse(failure.firstSign());
        long endMillis = end == null ? endOfLogsMillis : end.millis();
        long minMillis =
                Math.max(0, endMillis - start.map(Start::latestMillis).orElse(first.millis()));
        if (start.isEmpty() && minMillis == 0) return Optional.empty();
        if (end == null && failure.recovery != null)
            return Optional.of(
                    lowerBound(
                            0,
                            failure.recoveryMillisOr(endMillis),
                            Statement.cannotTell(
                                    "The logs do not show when the shard had a master again, or whether it did.",
                                    first)));
        if (end == null)
            return Optional.of(
                    lowerBound(
                            minMillis,
                            endMillis,
                            Statement.cannotTell(
                                    "The logs show no new master in the %s until they end. The log of a replica would tell whether there was one."
                                            .formatted(Times.duration(minMillis)),
                                    first)));
        if (start.isEmpty())
            return Optional.of(
                    lowerBound(
                            minMillis, endMillis, describeUnknownStart(failure, minMillis, end)));
        long likelyMillis = Math.max(0, endMillis - start.get().likelyMillis());
        long maxMillis = Math.max(0, endMillis - start.get().earliestMillis());
        boolean isEndShown =
                promotion != null && end.equals(promotion.event())
                        ? promotion.isOwnRecord()
                                && !failure.isSuccessorGuessed()
                                && failure.recoveryMillisOr(Long.MAX_VALUE) > endMillis
                        : comeback.filter(own -> own.hasKeptRole() || promotion != null)
                                .isPresent();
        Statement statement =
                minMillis == maxMillis
                        ? describeExact(
                                likelyMillis,
                                isEndShown
                                        && isMomentOfExit(first, timeline)
                                        && isWatched(failure, first, end)
                                        && timeline.areAligned(first.log(), end.log()),
                                first,
                                end)
                        : Statement.suggested(
                                "The shard had no master for about %s (%s to %s), as calculated from the timeout."
                                        .formatted(
                                                Times.duration(likelyMillis),
                                                Times.duration(minMillis),
                                                Times.duration(maxMillis)),
                                first,
                                end);
        Statement checked = new CrossCheck(timeline).checkOutage(statement, failure, first, end);
        if (checked.certainty() == Certainty.CANNOT_TELL)
            return Optional.of(lowerBound(0, endMillis, checked));
        return Optional.of(
                new TimeWithoutMaster(
                        minMillis,
                        OptionalLong.of(likelyMillis),
                        OptionalLong.of(maxMillis),
                        endMillis,
                        statement));
    }

    /// After a power cut, a connection breaks only later, as when the machine is back. A refusal
    /// that follows at once shows that the machine was up.
    private static boolean isMomentOfExit(Event first, Timeline timeline) {
        return !first.is(MASTER_LOST)
                || timeline.in(
                                first.log(),
                                first.millis(),
                                first.millis() + TICK_MILLIS,
                                Signal.CONNECT_FAILED)
                        .anyMatch(FailureFinder::isRefusal);
    }

    /// A long outage needs a witness with a continuous log. Otherwise a whole run of the master may
    /// be missing from the input.
    private static boolean isWatched(Failure failure, Event first, Event end) {
        return end.millis() - first.millis() <= MAX_UNWATCHED_MILLIS
                || failure.signs(MASTER_LOST, MASTER_DOWN, DECLARES_FAILED, HEARS_FAILED)
                        .anyMatch(sign ->
                                sign.millis() - first.millis() <= MAX_UNWATCHED_MILLIS
                                        && sign.process()
                                                .isContinuous(sign.millis(), end.millis()));
    }

    private static Statement describeExact(long millis, boolean isShown, Event first, Event end) {
        return isShown
                ? Statement.shown(
                        "The shard had no master for %s.".formatted(Times.duration(millis)),
                        first,
                        end)
                : Statement.suggested(
                        "The shard had no master for about %s, if these clocks agree and no missing log shows another end."
                                .formatted(Times.duration(millis)),
                        first,
                        end);
    }

    private static TimeWithoutMaster lowerBound(
            long minMillis, long endMillis, Statement statement) {
        return new TimeWithoutMaster(
                minMillis, OptionalLong.empty(), OptionalLong.empty(), endMillis, statement);
    }

    private static Statement describeUnknownStart(Failure failure, long minMillis, Event end) {
        String rest =
                failure.first(MASTER_DOWN).isPresent()
                        ? "down-after-milliseconds, which no log shows; --down-after gives the total"
                        : failure.first(DECLARES_FAILED, HEARS_FAILED).isPresent()
                                ? "one to two node timeouts, which no log shows; --cluster-node-timeout gives the total"
                                : "the time before that, which the log of a replica would show";
        return Statement.cannotTell(
                "The shard had no master for %s after the failure was noticed, plus %s."
                        .formatted(Times.duration(minMillis), rest),
                failure.firstSign(),
                end);
    }

    /// A master whose failure is noticed too soon after its exit had stalled before, as when a
    /// probe kills it.
    private static Optional<Start> findExit(Failure failure, Timeouts timeouts) {
        long soonest =
                failure.first(MASTER_DOWN).isPresent()
                        ? Math.max(
                                0,
                                timeouts.downAfterMillis().orElse(0)
                                        - SENTINEL_PING_MILLIS
                                        - TICK_MILLIS)
                        : timeouts.nodeTimeoutMillis().orElse(SHORTEST_USUAL_TIMEOUT_MILLIS)
                                - 2 * TICK_MILLIS;
        Optional<Event> detection = failure.first(MASTER_DOWN, DECLARES_FAILED, HEARS_FAILED);
        return failure.signs(Signal.FINAL_SAVE, CRASHED, EXITED, MASTER_LOST)
                .filter(exit -> exit.is(MASTER_LOST) || !exit.process().endsDuringStart())
                .findFirst()
                .filter(exit ->
                        detection.stream()
                                .allMatch(detected -> exit.millis() + soonest <= detected.millis()))
                .map(exit -> new Start(exit.millis(), exit.millis(), exit.millis(), exit));
    }

    private static Optional<Start> calculateBack(Failure failure, Timeouts timeouts) {
        Optional<Event> down = failure.first(MASTER_DOWN);
        if (down.isPresent() && timeouts.downAfterMillis().isPresent())
            return Optional.of(
                    fromSentinels(failure, down.get(), timeouts.downAfterMillis().getAsLong()));
        Optional<Event> failed = failure.first(DECLARES_FAILED, HEARS_FAILED);
        if (failed.isEmpty() || timeouts.nodeTimeoutMillis().isEmpty()) return Optional.empty();
        long timeout = timeouts.nodeTimeoutMillis().getAsLong();
        long latest = failed.get().millis() - timeout;
        return Optional.of(
                new Start(
                        latest - timeout - 2 * TICK_MILLIS,
                        latest - Math.min(timeout / 2, MAX_TYPICAL_GOSSIP_MILLIS),
                        latest,
                        failed.get()));
    }

    /// Each Sentinel reports the master a timeout after its first unanswered ping, and its previous
    /// ping was answered. The failure lies between the last answered and the first unanswered of
    /// all.
    private static Start fromSentinels(Failure failure, Event first, long downAfter) {
        long period = Math.min(SENTINEL_PING_MILLIS, downAfter) + TICK_MILLIS;
        LongSummaryStatistics reports =
                failure.signs(MASTER_DOWN)
                        .mapToLong(Event::millis)
                        .filter(millis -> millis - first.millis() <= period)
                        .summaryStatistics();
        long latest = reports.getMin() - downAfter;
        long earliest = reports.getMax() - downAfter - period - TICK_MILLIS;
        return new Start(earliest, (earliest + latest) / 2, latest, first);
    }
}
