package hearsay.simulations.simulator.output.report;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.experiment.branch.Branch;
import java.util.List;

/// Formats the two runs of a branch side by side.
public final class BranchFormatter {

    private BranchFormatter() {}

    /// Returns the answer of the changed run, and how the original one differs.
    public static AnswerText of(Branch branch, boolean showAll) {
        String at = Durations.formatExactSeconds(branch.point().at());
        Answer original = Answer.of(branch.original());
        List<String> comparison =
                List.of(
                        "%s run, without %s at %s:"
                                .formatted(
                                        branch.points().size() == 1 ? "Original" : "Previous",
                                        String.join(" and ", branch.point().faults()),
                                        at),
                        (showAll
                                        ? String.join("\n", original.sentences())
                                        : original.headline().text())
                                .indent(2));
        var text =
                new AnswerText(
                        Answer.of(branch.changed()).withAdvice(comparison, List.of()), showAll);
        if (showAll)
            text.table(
                    RunMetricTable.compare(
                            "original", branch.original(), "what if", branch.changed(), showAll));
        return text.footer(
                "Both runs are identical until %s: hash %s".formatted(at, branch.hashBeforeText()));
    }
}
