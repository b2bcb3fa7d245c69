package hearsay.simulations.run;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.console.Table;
import hearsay.simulations.runner.VariantResults;
import hearsay.simulations.statistics.Sample;
import hearsay.simulations.text.Durations;
import java.io.PrintWriter;

/// The text about the runs of a scenario on real processes.
public final class RealRunReport {

    private RealRunReport() {}

    /// Prints the conclusion of all runs, and the statistics of each metric.
    public static void print(VariantResults results, boolean showsEvidence, PrintWriter out) {
        out.println();
        results.answer().sentences().forEach(out::println);
        if (results.scenario().fix().isPresent())
            out.println(
                    "The scenario's fix was not run; only sim does that. To try it here, pass its parameters with --set.");
        out.println();
        var metrics = new WorldMetrics("", results.metrics());
        var table = new Table("metric", "min", "median", "p90", "max", "runs");
        for (MetricId id : metrics.ids()) {
            Sample sample = Sample.of(metrics.of(id));
            table.addRow(
                    id.title(),
                    formatNumber(sample.min()),
                    formatNumber(sample.median()),
                    formatNumber(sample.p90()),
                    formatNumber(sample.max()),
                    Integer.toString(sample.size()));
        }
        out.println(table);
        if (showsEvidence) out.println(results.verdict().details());
        out.println(results.verdict().conclusion() + ".");
        out.flush();
    }

    private static String formatNumber(double number) {
        return Durations.formatDecimal(number, number == Math.rint(number) ? 0 : 1);
    }
}
