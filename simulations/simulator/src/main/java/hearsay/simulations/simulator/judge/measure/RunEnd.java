package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;

/// The two moments that can cut a duration short.
///
/// @param healedNanos the time of the final healing
/// @param hasLiftedFault whether that ended a fault, which may have been holding something up
/// @param nanos when the run ended
record RunEnd(long healedNanos, boolean hasLiftedFault, long nanos) {

    static RunEnd of(Timeline timeline, long healedNanos, long nanos) {
        boolean hasLiftedFault =
                timeline.all(State.Resumed.class).stream()
                                .anyMatch(span -> span.fromNanos() == healedNanos)
                        || timeline.all(State.Impaired.class).stream()
                                .anyMatch(span ->
                                        span.untilNanos() == healedNanos
                                                && span.state().reach() != State.Reach.CLIENTS);
        return new RunEnd(healedNanos, hasLiftedFault, nanos);
    }

    /// Returns whether the final healing may have ended something that lasted for this interval.
    boolean mayHaveReleased(long fromNanos, long untilNanos) {
        return hasLiftedFault && fromNanos < healedNanos && untilNanos >= healedNanos;
    }
}
