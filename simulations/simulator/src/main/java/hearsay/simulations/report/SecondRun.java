package hearsay.simulations.report;

import hearsay.simulations.answer.Answer;
import hearsay.simulations.answer.Headline;
import hearsay.simulations.answer.Outcome;
import hearsay.simulations.answer.RunSummary;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.scenario.Fix;
import hearsay.simulations.scenario.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The run of a scenario's [Fix], with the seed of the first run.
public record SecondRun(Fix fix, RunResult first, RunResult result) {

    /// Returns the change and its effect, followed by the answer of this run.
    public List<String> sentences() {
        List<String> sentences = new ArrayList<>(List.of(describeChange()));
        sentences.addAll(Answer.of(result).sentences());
        sentences.removeAll(Answer.of(first).details());
        return sentences;
    }

    /// Returns the change and its effect, followed by this run's verdict and its own warnings.
    public List<String> summary() {
        Answer answer = Answer.of(result);
        List<String> sentences = new ArrayList<>(answer.warnings());
        sentences.removeAll(Answer.of(first).warnings());
        Headline headline = answer.headline();
        sentences.addFirst(
                describeChange()
                        + " Its result: "
                        + (answer.verdict().outcome() == Outcome.PASSED
                                ? headline.reason()
                                : headline.text()));
        return sentences;
    }

    private String describeChange() {
        String settings =
                fix.settings().entrySet().stream()
                        .map(entry -> ShellQuoting.quote(entry.getKey() + "=" + entry.getValue()))
                        .collect(Collectors.joining(" --set "));
        return "A second run with %s (--set %s) %s"
                .formatted(fix.description(), settings, effect());
    }

    private String effect() {
        if (fails(result)) return fails(first) ? "still fails." : "fails, unlike the first.";
        if (RunSummary.of(result).verdict().outcome() != Outcome.PASSED) return "cannot be judged.";
        return fails(first) ? "avoids this failure." : "was made for comparison.";
    }

    private static boolean fails(RunResult run) {
        return Verdict.of(run).outcome() == Outcome.VIOLATED || RunSummary.of(run).hasProblems();
    }

    /// Adds this run to the answer of the first.
    public void addTo(AnswerText text, boolean showAll) {
        text.remedy(showAll ? sentences() : summary());
        if (showAll)
            text.table(RunMetricTable.compare("first run", first, "second run", result, showAll));
    }
}
