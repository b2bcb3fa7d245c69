package hearsay.simulations.dev.experiment.reviewcheck;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.faults.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/// Compares outages on redis-server with those in virtual time, for each machine or zone failure.
///
/// @param measuredOutages for each failure, the outages measured on redis-server, in milliseconds;
///   an outage is empty if the cluster did not recover
record OutageComparison(List<SimulatedFailure> failures, List<List<OptionalLong>> measuredOutages) {

    private static final String NEVER = "never";

    Table table() {
        var table = new Table("failure", "runs", "redis-server", "virtual time", "difference");
        for (int i = 0; i < failures.size(); i++) {
            SimulatedFailure failure = failures.get(i);
            boolean isComparable = !failure.isFatal() && !isFatal(i);
            table.addRow(
                    failure.name(),
                    Integer.toString(measuredOutages.get(i).size()),
                    isFatal(i) ? NEVER : formatSeconds(realMedianMillis(i)),
                    failure.isFatal() ? NEVER : formatSeconds(virtualMedianMillis(failure)),
                    isComparable
                            ? String.format(
                                    Locale.ROOT, "%.0f %%", 100 * Math.abs(relativeError(i)))
                            : "");
        }
        return table;
    }

    /// Returns the median outages of each failure; null if the cluster does not recover.
    List<JsonObject> toJson() {
        List<JsonObject> json = new ArrayList<>();
        for (int i = 0; i < failures.size(); i++) {
            SimulatedFailure failure = failures.get(i);
            json.add(
                    new JsonObject()
                            .put("name", failure.name())
                            .put("runs", measuredOutages.get(i).size())
                            .put("redisServerMillis", isFatal(i) ? null : realMedianMillis(i))
                            .put(
                                    "virtualMillis",
                                    failure.isFatal() ? null : virtualMedianMillis(failure)));
        }
        return json;
    }

    String summary() {
        if (!agreesOnFatalFailures())
            return "Virtual time is wrong about which failures are fatal: compare the rows with 'never'.";
        double maxError = 0;
        for (int i = 0; i < failures.size(); i++)
            if (!isFatal(i)) maxError = Math.max(maxError, Math.abs(relativeError(i)));
        return "The same failures are fatal in both."
                + (failures.stream().allMatch(SimulatedFailure::isFatal)
                        ? ""
                        : String.format(
                                Locale.ROOT,
                                " Where replicas take over, the medians differ by at most %.0f %%.",
                                100 * maxError));
    }

    boolean agreesOnFatalFailures() {
        for (int i = 0; i < failures.size(); i++)
            if (failures.get(i).isFatal() != isFatal(i)) return false;
        return true;
    }

    private boolean isFatal(int failure) {
        return measuredOutages.get(failure).stream().anyMatch(OptionalLong::isEmpty);
    }

    /// Returns how much longer the outage is in virtual time, as a fraction of the outage on
    /// redis-server.
    private double relativeError(int failure) {
        return virtualMedianMillis(failures.get(failure)) / realMedianMillis(failure) - 1;
    }

    private double realMedianMillis(int failure) {
        return Sample.of(measuredOutages.get(failure), OptionalLong::getAsLong).median();
    }

    private static double virtualMedianMillis(SimulatedFailure failure) {
        return Sample.of(failure.outagesMillis()).median();
    }

    private static String formatSeconds(double millis) {
        return Durations.formatSeconds(millis / 1000, 1);
    }

    static String formatOutage(OptionalLong outage) {
        return outage.isEmpty() ? NEVER : formatSeconds(outage.getAsLong());
    }
}
