package hearsay.simulations.scenario;

import hearsay.simulations.recovery.Margin;
import hearsay.simulations.recovery.Recovery;
import hearsay.simulations.recovery.RecoverySummary;
import hearsay.simulations.recovery.RecoverySummary.Reruns;
import hearsay.simulations.world.CapacityPlan;
import java.util.Optional;
import java.util.function.Function;

/// Repeats a run at another scale and at other capacities, to find out how firm its finding is.
///
/// @param first the outcome of the run itself
/// @param rerun runs a variant with the same seed
record LoadReruns(ScaledScenario scenario, Trial first, Function<ScaledScenario, Trial> rerun) {

    /// A lower capacity may be one that its author has scaled down together with the rates.
    private static final double MIN_USUAL_CAPACITY = 5_000;

    private static final int ENLARGEMENT = 20;

    /// The outcome of one run.
    ///
    /// @param hadLongRound whether a round of an event loop was long enough to cause a failover
    record Trial(Recovery worst, int failovers, boolean hadLongRound) {}

    /// Withdraws a finding that another scale contradicts.
    RecoverySummary checkScale(RecoverySummary found) {
        int factor = scenario.scale().factor();
        if (factor > 1 && isContradictedBy(ScaledScenario.of(scenario.written(), 2 * factor)))
            return found.undecided(
                    "the result depends on the scale, because it differs between simulating 1 in %s requests and 1 in %s. Lower world.capacity.scale"
                            .formatted(factor, 2 * factor));
        if (factor == 1
                && mayOweRecoveryToSmallScale()
                && isContradictedBy(scenario.enlarged(ENLARGEMENT)))
            return found.undecided(
                    "a failover ends the overload, but not with %s times the capacity and rate. Write your real figures, or confirm these with world.capacity.scale = 1"
                            .formatted(ENLARGEMENT));
        return found;
    }

    /// A read holds as many requests at any capacity. At a low one it takes so long that the master
    /// is replaced, which discards its backlog.
    private boolean mayOweRecoveryToSmallScale() {
        CapacityPlan capacity = scenario.written().world().platform().capacity();
        return first.worst.serves()
                && first.failovers > 0
                && first.hadLongRound
                && capacity.scale().isEmpty()
                && capacity.commands().orElse(MIN_USUAL_CAPACITY) < MIN_USUAL_CAPACITY;
    }

    private boolean isContradictedBy(ScaledScenario other) {
        if (first.worst.serves()) return rerun.apply(other).worst.staysDown();
        return first.worst.staysDown() && rerun.apply(other).worst.serves();
    }

    RecoverySummary addOtherCapacities(RecoverySummary found) {
        Trial half = withLoss(50);
        var reruns = new Reruns(half.worst, rerun.apply(scenario.withCapacityTimes(2)).worst);
        if (found.worst().serves()) return found.withReruns(reruns, Optional.of(findMargin(half)));
        return found.withReruns(
                reruns, found.worst().staysDown() ? Optional.of(Margin.NONE) : Optional.empty());
    }

    /// Bisects the losses of 10, 25, 40 and 50 %.
    private Margin findMargin(Trial half) {
        Margin margin = narrow(new Margin(0, 100), 50, half);
        if (margin.percent() > 0) return margin;
        margin = narrow(margin, 25, withLoss(25));
        int next = margin.percent() > 0 ? 40 : Margin.NARROW_PERCENT;
        return narrow(margin, next, withLoss(next));
    }

    /// A run that the overload gives a further failover says nothing about smaller losses.
    private Margin narrow(Margin margin, int percent, Trial trial) {
        if (trial.worst.staysDown()) return new Margin(margin.percent(), percent);
        boolean isShown = trial.worst.serves() && trial.failovers <= first.failovers;
        return isShown ? new Margin(percent, margin.failingPercent()) : margin;
    }

    private Trial withLoss(int percent) {
        return rerun.apply(scenario.withCapacityTimes(1 - percent / 100.0));
    }
}
