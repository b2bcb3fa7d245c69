package hearsay.simulations.report;

import hearsay.simulations.answer.OutcomeReport;
import hearsay.simulations.branch.Branch;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.text.Durations;
import java.util.List;

/// Formats the two runs of a branch side by side.
public final class BranchFormatter {

    private BranchFormatter() {}

    /// @param showAll true to include all metrics, even if a violation follows
    public static String of(Branch branch, List<String> faults, boolean showAll) {
        String at = Durations.formatExactSeconds(branch.at());
        String table =
                showAll || ResultFormatter.hasNoFailure(branch.changed())
                        ? ResultFormatter.comparisonTable(
                                        "original",
                                        branch.original(),
                                        "what if",
                                        branch.changed(),
                                        showAll)
                                + "\n"
                        : "";
        return formatSummary("Original run", branch.original())
                + formatSummary(
                        "With " + String.join(" and ", faults) + " at " + at, branch.changed())
                + table
                + "Both runs are identical until %s: hash %s\n"
                        .formatted(at, branch.hashBeforeText());
    }

    private static String formatSummary(String heading, RunResult result) {
        var text = new StringBuilder(heading).append(":\n");
        for (String sentence : OutcomeReport.of(result))
            text.append("  ").append(sentence).append('\n');
        return text.append('\n').toString();
    }
}
