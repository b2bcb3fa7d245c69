package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

public final class AdviceFixture {
    private AdviceFixture() {}

    /// Returns what the second runs add to the answer.
    public static String advice(RunResult result) {
        return advice(VariantResults.of(List.of(result)), OptionalInt.empty());
    }

    /// Returns the advice, and the further second runs that `--all` lists.
    public static String tried(RunResult result) {
        var findings = answer(VariantResults.of(List.of(result)), OptionalInt.empty()).findings();
        return findings.advice() + "\n" + findings.details();
    }

    static String advice(VariantResults first, OptionalInt budget) {
        return String.join("\n", answer(first, budget).findings().advice());
    }

    /// Returns the answer after the second runs that can change the verdict.
    public static Answer settled(RunResult result) {
        var first = VariantResults.of(List.of(result));
        try {
            return Answer.of(rerunnerOf(first, OptionalInt.empty()).settle(first).applyTo(result));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /// Returns the answer with the finding of a scenario's own fix, which the caller has run.
    public static Answer withOwnFix(RunResult first, RunResult fixed) {
        var results = VariantResults.of(List.of(first));
        var runs =
                new Comparison(
                        results, results.runs(), fixed.scenario(), List.of(SeedResult.of(fixed)));
        String sentence = OwnFix.plan(results).orElseThrow().judge().apply(runs).sentence();
        return Answer.of(first).withAdvice(List.of(sentence), List.of());
    }

    static Answer answer(VariantResults first, OptionalInt budget) {
        try {
            SecondRuns runs = rerunnerOf(first, budget).run(first);
            return runs.addTo(runs.applyTo(first).answer());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    static Rerunner rerunnerOf(VariantResults first, OptionalInt budget) {
        String text = ScenarioFormatter.of(first.scenario());
        return new Rerunner(
                settings -> ScenarioFile.read(text, "test.conf", settings),
                budget,
                variants -> new Experiment(variants).run().variants());
    }
}
