package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.simulator.answer.Harms;
import hearsay.simulations.simulator.answer.Headline;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.scenario.Fix;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/// Plans the trial of the [Fix] that a scenario proposes.
final class OwnFix {
    private static final int MAX_SEEDS = 3;

    private OwnFix() {}

    static Optional<Trial> plan(VariantResults first) {
        List<SeedResult> seeds = first.runs().stream().limit(MAX_SEEDS).toList();
        return first.scenario()
                .fix()
                .map(fix ->
                        new Trial(
                                Trial.Purpose.FIX,
                                fix.settings(),
                                seeds,
                                1,
                                1,
                                runs -> judge(fix, runs)));
    }

    private static Trial.Finding judge(Fix fix, Comparison runs) {
        var seeds = new SeedRange(runs.after().getFirst().seed(), runs.after().getLast().seed());
        var fixed = new VariantResults(Variant.of(runs.changed(), seeds), runs.after());
        Headline headline = fixed.answer().headline();
        boolean hasPassed = fixed.verdict().outcome() == Outcome.PASSED;
        String effect;
        if (fails(fixed)) effect = fails(runs.first()) ? "still fails" : "fails, unlike the first";
        else if (!hasPassed) effect = "cannot be judged";
        else effect = fails(runs.first()) ? "avoids this failure" : "was made for comparison";
        var sentence =
                new StringJoiner(" ")
                        .add(
                                "A second run with %s (%s) %s."
                                        .formatted(
                                                fix.description(),
                                                Trial.describe(fix.settings()),
                                                effect))
                        .add("Its result: " + (hasPassed ? headline.reason() : headline.text()));
        for (Doubt warning : fixed.verdict().doubts(Doubt.Level.WARNING))
            if (!runs.first().verdict().has(warning.kind())) sentence.add(warning.describe());
        return new Trial.Finding(true, sentence.toString());
    }

    private static boolean fails(VariantResults results) {
        return results.verdict().outcome() == Outcome.VIOLATED
                || results.verdict().hasAllowedFailure()
                || Harms.worstIn(results.summaries()).stream()
                        .anyMatch(harm -> harm.kind().isSerious() && !harm.isSlight());
    }
}
