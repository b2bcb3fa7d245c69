package hearsay.simulations.simulator.output.page;

import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Operation;

/// Equal time intervals in which the operations of a run are counted. Each is 100 ms, or longer if
/// the run is so long that the difference would not be visible.
record Buckets(long fromNanos, long intervalNanos, int count) {

    private static final int MAX_BUCKETS = 2000;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int[] INTERVALS_MILLIS = {
        100, 200, 500, 1000, 2000, 5000, 10_000, 30_000, 60_000
    };

    /// @param longestUntilNanos the end of the longest run that is to have the same interval
    static Buckets of(long fromNanos, long untilNanos, long longestUntilNanos) {
        long interval = 0;
        for (int millis : INTERVALS_MILLIS) {
            interval = millis * NANOS_PER_MILLI;
            if ((longestUntilNanos - fromNanos) / interval < MAX_BUCKETS) break;
        }
        return new Buckets(fromNanos, interval, (int) ((untilNanos - fromNanos) / interval) + 1);
    }

    /// Returns the bucket index of a time, clamped to the first and last bucket.
    int indexOf(long nanos) {
        return Math.clamp((nanos - fromNanos) / intervalNanos, 0, count - 1);
    }

    /// Returns whether an operation is a workload request, as opposed to a final read-back or a
    /// pushed message.
    static boolean isRequest(Operation operation) {
        return operation.client() != Operation.READ_BACK && operation.call() != ClientCall.MESSAGE;
    }

    /// Returns the completion time of an operation, or its invocation time if it never completed.
    static long lastEventNanos(Operation operation) {
        return operation.completedNanos() == Operation.NEVER
                ? operation.invokedNanos()
                : operation.completedNanos();
    }
}
