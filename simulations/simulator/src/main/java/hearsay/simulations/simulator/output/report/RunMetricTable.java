package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.Table;
import hearsay.simulations.simulator.answer.MetricExplanations;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// Tabulates the metrics of one run, or of two side by side.
public final class RunMetricTable {

    private RunMetricTable() {}

    static Table of(RunResult result) {
        var table = new Table("metric", "", "");
        for (Metric metric : result.metrics())
            if (metric.wasSeen())
                table.addRow(
                        metric.name(),
                        value(metric),
                        MetricExplanations.explain(metric, result.verdicts()));
        return table;
    }

    /// Tabulates the metrics of two runs side by side.
    ///
    /// @param showAll true to include all metrics, false for the main ones that differ
    public static Table compare(
            String firstHeading,
            RunResult first,
            String secondHeading,
            RunResult second,
            boolean showAll) {
        var table = new Table("metric", firstHeading, secondHeading, "");
        var ids =
                Stream.concat(first.metrics().stream(), second.metrics().stream())
                        .filter(Metric::wasSeen)
                        .map(Metric::id)
                        .distinct()
                        .filter(id ->
                                showAll
                                        || !id.find(first.metrics())
                                                .equals(id.find(second.metrics())));
        for (MetricId id : showAll ? ids.toList() : MetricSelection.of(ids.toList())) {
            OptionalDouble before = id.find(first.metrics());
            OptionalDouble after = id.find(second.metrics());

            table.addRow(
                    id.name(),
                    before.isEmpty() ? "-" : value(id.of(before.getAsDouble())),
                    after.isEmpty() ? "-" : value(id.of(after.getAsDouble())),
                    after.isEmpty()
                            ? ""
                            : MetricExplanations.explain(
                                    id.of(after.getAsDouble()), second.verdicts()));
        }
        return table;
    }

    private static String value(Metric metric) {
        return metric.id().unit().format(metric.value());
    }
}
