package hearsay.simulations.campaign;

import hearsay.simulations.answer.OutcomeReport;
import hearsay.simulations.answer.RunSummary;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.scenario.Fix;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.ScenarioRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The run of a scenario's [Fix], with the seed of the first run.
record SecondRun(Fix fix, RunResult result, RunSummary summary) {

    static SecondRun of(Fix fix, long seed) {
        RunResult result = ScenarioRun.of(fix.scenario(), seed);
        return new SecondRun(fix, result, RunSummary.of(result));
    }

    /// Returns the change, followed by the answer of this run.
    List<String> sentences() {
        String settings =
                fix.settings().entrySet().stream()
                        .map(entry -> ShellQuoting.quote(entry.getKey() + "=" + entry.getValue()))
                        .collect(Collectors.joining(" --set "));
        boolean isFixed = !summary.hasProblems() && ExitCode.of(result) == ExitCode.OK;
        List<String> sentences = new ArrayList<>();
        sentences.add(
                "A second run with %s (--set %s) %s."
                        .formatted(fix.description(), settings, isFixed ? "does not fail" : "still fails"));
        for (String sentence : OutcomeReport.of(List.of(summary)))
            if (!isFixed || !sentence.startsWith(OutcomeReport.ADVICE)) sentences.add(sentence);
        return sentences;
    }

    String format(RunResult first, boolean showAll) {
        return String.join("\n", sentences())
                + "\n\n"
                + ResultFormatter.comparisonTable("first run", first, "second run", result, showAll);
    }
}
