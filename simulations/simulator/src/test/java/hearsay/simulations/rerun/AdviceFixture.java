package hearsay.simulations.rerun;

import hearsay.simulations.runner.Experiment;
import hearsay.simulations.runner.VariantResults;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.ScenarioFile;
import hearsay.simulations.scenario.ScenarioFormatter;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

public final class AdviceFixture {
    private AdviceFixture() {}

    /// Returns what the second runs add to the answer.
    public static String advice(RunResult result) {
        return advice(VariantResults.of(List.of(result)), OptionalInt.empty());
    }

    static String advice(VariantResults first, OptionalInt budget) {
        String text = ScenarioFormatter.of(first.scenario());
        try {
            SecondRuns runs =
                    SecondRuns.of(
                            first,
                            settings -> ScenarioFile.read(text, "test.conf", settings),
                            budget,
                            /* triesRemedies= */ true,
                            variants -> new Experiment(variants).run().variants());
            return String.join("\n", runs.addTo(first.answer()).findings().advice());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
