package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.millis;
import static hearsay.simulations.simulator.output.page.PageData.time;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Writes client metrics over time: the number of operations that succeeded, were refused or got no
/// reply, and the latency of the successful ones.
final class ClientRows {

    private final Buckets buckets;
    private final int[] succeeded;
    private final int[] refused;
    private final int[] unanswered;

    /// All latencies in nanoseconds, sorted by bucket and then by value.
    private final long[] latencies;

    ClientRows(Buckets buckets, History history) {
        this.buckets = buckets;
        succeeded = new int[buckets.count()];
        refused = new int[buckets.count()];
        unanswered = new int[buckets.count()];
        for (int i = 0; i < history.size(); i++) countOperation(history.get(i));
        latencies = new long[Arrays.stream(succeeded).sum()];
        var next = new int[buckets.count()];
        for (int i = 1; i < next.length; i++) next[i] = next[i - 1] + succeeded[i - 1];
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.get(i);
            if (!Buckets.isRequest(operation) || !operation.isOk()) continue;
            latencies[next[buckets.indexOf(operation.completedNanos())]++] =
                    operation.completedNanos() - operation.invokedNanos();
        }
        for (int i = 0; i < next.length; i++)
            Arrays.sort(latencies, next[i] - succeeded[i], next[i]);
    }

    private void countOperation(Operation operation) {
        if (!Buckets.isRequest(operation)) return;
        int bucket = buckets.indexOf(Buckets.lastEventNanos(operation));
        switch (operation.outcome()) {
            case OperationOutcome.Ok _ -> succeeded[bucket]++;
            case OperationOutcome.Refused _ -> refused[bucket]++;
            case OperationOutcome.Unknown _ -> unanswered[bucket]++;
        }
    }

    JsonObject toJson(ScenarioClock clock) {
        return new JsonObject()
                .put("every", millis(buckets.intervalNanos()))
                .put("from", time(clock, buckets.fromNanos()))
                .put("done", succeeded)
                .put("refused", refused)
                .put("silent", unanswered)
                .put("median", percentiles(50))
                .put("p99", percentiles(99))
                .put("longest", percentiles(100));
    }

    /// Returns a latency percentile for each bucket, or null for a bucket without a success.
    private List<@Nullable Number> percentiles(int percent) {
        List<@Nullable Number> values = new ArrayList<>();
        int next = 0;
        for (int count : succeeded) {
            int first = next;
            next += count;
            LongToDoubleFunction sorted = index -> latencies[first + (int) index];
            values.add(
                    count == 0 ? null : millis((long) Sample.percentile(percent, count, sorted)));
        }
        return values;
    }
}
