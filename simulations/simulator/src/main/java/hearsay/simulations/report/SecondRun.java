package hearsay.simulations.report;

import hearsay.simulations.answer.Outcome;
import hearsay.simulations.answer.OutcomeReport;
import hearsay.simulations.answer.RunSummary;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.doubt.Doubts;
import hearsay.simulations.scenario.Fix;
import hearsay.simulations.scenario.MemoryResults;
import hearsay.simulations.scenario.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The run of a scenario's [Fix], with the seed of the first run.
public record SecondRun(Fix fix, RunResult first, RunResult result) {

    /// Returns the change and its effect, followed by the answer of this run.
    public List<String> sentences() {
        String settings =
                fix.settings().entrySet().stream()
                        .map(entry -> ShellQuoting.quote(entry.getKey() + "=" + entry.getValue()))
                        .collect(Collectors.joining(" --set "));
        List<String> sentences = new ArrayList<>();
        sentences.add(
                "A second run with %s (--set %s) %s"
                        .formatted(fix.description(), settings, effect()));
        sentences.addAll(OutcomeReport.of(result));
        // A caveat about what this run has not shown stays, even if the first run had it too.
        List<String> repeated =
                new ArrayList<>(MemoryResults.assumptions(first.scenario().world()));
        repeated.addAll(Doubts.texts(first.scenario().world().platform().original().notes()));
        sentences.removeAll(repeated);
        return sentences;
    }

    private String effect() {
        if (fails(result)) return fails(first) ? "still fails." : "fails, unlike the first.";
        if (RunSummary.of(result).verdict().outcome() != Outcome.PASSED) return "cannot be judged.";
        return fails(first) ? "avoids this failure." : "gives this result:";
    }

    private static boolean fails(RunResult run) {
        return Verdict.of(run).outcome() == Outcome.VIOLATED || RunSummary.of(run).hasProblems();
    }

    public String format(boolean showAll) {
        String answer = String.join("\n", sentences()) + "\n";
        if (!showAll && !ResultFormatter.hasNoFailure(first)) return answer;
        return answer
                + "\n"
                + ResultFormatter.comparisonTable(
                        "first run", first, "second run", result, showAll);
    }
}
