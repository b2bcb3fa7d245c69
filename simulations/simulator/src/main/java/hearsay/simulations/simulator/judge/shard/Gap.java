package hearsay.simulations.simulator.judge.shard;

import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.Request;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/// A time in which requests were tried and none succeeded.
///
/// ```
///   served    from                   resumed   until
///   ──●─────────○───✗───○───✗···········○────────●──      ○ sent  ✗ failed  ● succeeded
/// ```
///
/// @param servedNanos the success before it, or -1
/// @param resumedNanos when the oldest request was sent that was pending at its end
/// @param untilNanos the success after it, or [ShardHistory#OPEN]
/// @param failures in the order in which they ended
record Gap(
        long servedNanos,
        long fromNanos,
        long resumedNanos,
        long untilNanos,
        List<Request> failures) {

    /// Shorter gaps are only slow replies.
    static final long MIN_NANOS = 50_000_000;

    /// Returns the gaps among sent requests in order. Of those below [#MIN_NANOS], it keeps only
    /// each new maximum.
    static List<Gap> among(List<Request> requests) {
        return new GapFinder(requests).gaps();
    }

    /// Returns the times of all successes in order, followed by [ShardHistory#OPEN].
    static long[] successTimes(List<Request> requests) {
        var times = new long[requests.size() + 1];
        int count = 0;
        for (Request request : requests)
            if (request.outcome().isServed()) times[count++] = request.operation().completedNanos();
        times[count++] = ShardHistory.OPEN;
        Arrays.sort(times, 0, count);
        return Arrays.copyOf(times, count);
    }

    /// Returns the last time about which a request tells something. One without a reply may wait
    /// for a dead master long after its successor has begun to serve.
    static long testedUntil(Request request) {
        long completed = request.operation().completedNanos();
        return completed == Operation.NEVER ? request.sentNanos() : completed;
    }

    boolean isLast() {
        return untilNanos == ShardHistory.OPEN;
    }

    /// Returns the end without the time in which no request tested the service.
    long testedUntilNanos() {
        return withoutIdleTimeAfter(failures.stream().mapToLong(Gap::testedUntil));
    }

    /// Returns the end without the time in which no request was pending.
    long waitedUntilNanos() {
        return withoutIdleTimeAfter(failures.stream().mapToLong(Request::endNanos));
    }

    private long withoutIdleTimeAfter(LongStream times) {
        return untilNanos - Math.max(0, resumedNanos - times.max().orElse(resumedNanos));
    }
}
