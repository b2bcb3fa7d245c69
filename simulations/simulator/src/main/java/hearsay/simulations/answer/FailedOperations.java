package hearsay.simulations.answer;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import java.util.List;
import java.util.Locale;

/// Counts the operations of a run that did not succeed.
///
/// @param unanswered operations that got no reply, and so may or may not have been executed
/// @param refused operations that failed and were certainly not executed
/// @param total all operations of the workloads
public record FailedOperations(int unanswered, int refused, int total) {

    static FailedOperations of(List<Metric> metrics) {
        return new FailedOperations(
                (int) MetricId.UNANSWERED_OPERATIONS.find(metrics).orElse(0),
                (int) MetricId.REFUSED_OPERATIONS.find(metrics).orElse(0),
                (int) MetricId.OPERATIONS.find(metrics).orElse(0));
    }

    int count() {
        return unanswered + refused;
    }

    /// Returns a sentence fragment such as `3 of 4,000 operations got no reply, and 1 was refused`.
    String describe() {
        String first =
                String.format(
                        Locale.ROOT,
                        "%,d of %,d operations ",
                        unanswered > 0 ? unanswered : refused,
                        total);
        String wereRefused = refused == 1 ? "was refused" : "were refused";
        if (unanswered == 0) return first + wereRefused;
        if (refused == 0) return first + "got no reply";
        return first + String.format(Locale.ROOT, "got no reply, and %,d %s", refused, wereRefused);
    }
}
