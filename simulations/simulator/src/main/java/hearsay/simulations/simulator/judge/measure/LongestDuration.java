package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.Optional;

/// Finds the longest of several tasks, of which some may not have finished. Only a finished one
/// gives a value; the others widen its range.
final class LongestDuration {

    private static final double NANOS_PER_MILLI = 1e6;
    private static final long NONE = -1;

    private final String task;
    private final RunEnd end;
    private long finishedNanos = NONE;
    private long unfinishedNanos = NONE;
    private long abortedNanos = NONE;

    /// @param task its name with an article, such as "a drain"
    LongestDuration(String task, RunEnd end) {
        this.task = task;
        this.end = end;
    }

    void addFinished(long fromNanos, long untilNanos) {
        finishedNanos = Math.max(finishedNanos, untilNanos - fromNanos);
        if (end.mayHaveReleased(fromNanos, untilNanos)) addUnfinished(fromNanos, untilNanos);
    }

    /// Adds a task that might have taken any longer time.
    void addUnfinished(long fromNanos, long untilNanos) {
        unfinishedNanos = Math.max(unfinishedNanos, untilNanos - fromNanos);
    }

    /// Adds a task that remains to be done.
    void addOutstanding() {
        addUnfinished(0, 0);
    }

    /// Adds an attempt that was given up, and was then repeated or no longer needed.
    void addAborted(long fromNanos, long untilNanos) {
        abortedNanos = Math.max(abortedNanos, untilNanos - fromNanos);
    }

    /// Returns empty if no task has begun.
    Optional<Reading> reading() {
        long lowNanos = Math.max(finishedNanos, unfinishedNanos);
        if (lowNanos == NONE && abortedNanos == NONE) return Optional.empty();
        boolean isOpen = finishedNanos == NONE || unfinishedNanos != NONE;
        return Optional.of(
                Reading.between(
                        finishedNanos == NONE ? Double.NaN : finishedNanos / NANOS_PER_MILLI,
                        Math.max(0, lowNanos) / NANOS_PER_MILLI,
                        isOpen
                                ? Double.POSITIVE_INFINITY
                                : Math.max(lowNanos, abortedNanos) / NANOS_PER_MILLI,
                        task
                                + (isOpen
                                        ? " had not finished when the scenario ended"
                                        : " was aborted after a longer time")));
    }
}
