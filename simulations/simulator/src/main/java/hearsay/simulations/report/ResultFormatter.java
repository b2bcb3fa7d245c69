package hearsay.simulations.report;

import hearsay.simulations.answer.MetricExplanations;
import hearsay.simulations.answer.OutcomeReport;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.console.Table;
import hearsay.simulations.runner.VariantResults;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.Scenario;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// Formats results: the summary first, then metrics and invariants.
public final class ResultFormatter {

    private ResultFormatter() {}

    /// Without `showAll`, a violation or the table of a second run takes the place of the metrics.
    ///
    /// @param showAll true to include all metrics and list every invariant by name
    public static String of(RunResult result, boolean showAll) {
        var text = new StringBuilder();
        Verdict verdict = Verdict.of(result);
        for (String sentence : OutcomeReport.of(result)) text.append(sentence).append('\n');
        text.append('\n');
        if (showAll || hasNoFailure(result) && result.scenario().fix().isEmpty())
            text.append(metricTable(result, showAll)).append('\n');
        if (showAll) text.append(verdict.details()).append('\n');
        text.append(verdict.conclusion()).append(".\n");
        return text.append(formatUnchecked(result.scenario())).toString();
    }

    /// Returns the line that follows the verdicts if some invariants have none; otherwise "".
    public static String formatUnchecked(Scenario scenario) {
        List<String> names = scenario.uncheckedInvariants();
        return names.isEmpty() ? "" : "Not checked: " + String.join(", ", names) + "\n";
    }

    static boolean hasNoFailure(RunResult result) {
        return result.verdicts().stream().noneMatch(InvariantResult::isFailure);
    }

    private static String metricTable(RunResult result, boolean showAll) {
        var selection =
                MetricSelection.of(
                        result.metrics().stream()
                                .filter(Metric::wasSeen)
                                .filter(metric -> showAll || metric.value() != 0)
                                .map(Metric::id)
                                .toList(),
                        !showAll);
        var table = new Table("metric", "", "");
        for (Metric metric : result.metrics())
            if (selection.shown().contains(metric.id()))
                table.addRow(
                        metric.name(),
                        value(metric),
                        MetricExplanations.explain(metric, result.verdicts()));
        return table + selection.footer();
    }

    /// Tabulates the metrics of two runs side by side.
    ///
    /// @param showAll true to include all metrics, false for the main ones that differ
    public static String comparisonTable(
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
        var selection = MetricSelection.of(ids.toList(), !showAll);
        for (MetricId id : selection.shown()) {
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
        return table + selection.footer();
    }

    private static String value(Metric metric) {
        return (MetricTable.formatNumber(metric.value()) + " " + metric.unit()).strip();
    }

    /// Formats the results of many seeds.
    ///
    /// @param isBrief true to keep the report within one screen
    public static String of(VariantResults results, boolean showAll, boolean isBrief) {
        var text = new StringBuilder();
        results.answer().sentences().forEach(sentence -> text.append(sentence).append('\n'));
        text.append('\n');
        var violations = new ViolationTable(results.runs());
        if (!isBrief || violations.isEmpty())
            text.append(new MetricTable(results.runs()).format(showAll, isBrief)).append('\n');
        if (showAll) text.append(results.verdict().details()).append('\n');
        text.append(violations.isEmpty() ? results.verdict().conclusion() + ".\n" : violations);
        return text.append(formatUnchecked(results.scenario())).toString();
    }
}
