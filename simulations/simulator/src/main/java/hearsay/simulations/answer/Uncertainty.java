package hearsay.simulations.answer;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.scenario.RunResult;
import java.util.Locale;

/// The part of a run's harm that its metrics cannot show.
///
/// @param outageAtMostMillis how long an outage may have been, if requests were too rare to tell
/// @param unreplacedMillis the longest time for which a master was lost and not replaced
/// @param mayEndEarly whether the length of the run depends on its course
/// @param guessesTimeout whether it copies a cluster without knowing its node timeout
/// @param mayHideLoss whether unanswered attempts may hide the loss of acknowledged writes
public record Uncertainty(
        FailoverState failover,
        double outageAtMostMillis,
        double unreplacedMillis,
        boolean mayEndEarly,
        boolean guessesTimeout,
        boolean mayHideLoss) {

    public static final Uncertainty NONE =
            new Uncertainty(FailoverState.MEASURED, 0, 0, false, false, false);

    /// For a run that has not reached its end.
    public static final Uncertainty UNKNOWN =
            new Uncertainty(FailoverState.NOT_MEASURED, 0, 0, false, false, false);

    public enum FailoverState {
        MEASURED,

        /// No master was lost, or it returned before a failover was due.
        NOT_NEEDED,

        /// There was a failover whose start the event log does not show.
        NOT_MEASURED,

        /// A master was lost and not replaced.
        NEVER;

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    static Uncertainty of(RunResult run) {
        double unreplacedMillis =
                run.shards().longestWithoutFailover().map(run.shards()::nanosOf).orElse(0L) / 1e6;
        double atMostMillis = MetricId.OUTAGE.read(run.metrics()).high();
        return new Uncertainty(
                failoverStateOf(run),
                atMostMillis,
                unreplacedMillis,
                run.scenario().schedule().healthyTime().isPresent(),
                run.scenario().world().platform().original().lacksTimeout(),
                MetricId.AMBIGUOUS_KEYS.find(run.metrics()).isPresent());
    }

    public static FailoverState failoverStateOf(RunResult run) {
        if (run.shards().findMissedFailover().isPresent()) return FailoverState.NEVER;
        var failovers = run.shards().failovers();
        if (failovers.isEmpty()) return FailoverState.NOT_NEEDED;
        return failovers.stream().allMatch(each -> each.failedNanos().isPresent())
                ? FailoverState.MEASURED
                : FailoverState.NOT_MEASURED;
    }
}
