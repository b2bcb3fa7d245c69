package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.answer.Suggestion;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.List;
import java.util.stream.Stream;

/// Plans the trials of the settings that might reduce a harm in the headline.
final class Remedies {
    /// They run the first seeds. The worst would seem to improve with any change.
    private static final int MAX_SEEDS = 3;

    /// A remedy helps clearly if at most this share of the harm remains.
    private static final double MAX_REMAINING = 2.0 / 3;

    private static final List<Symptom.Amount> PRICES =
            Stream.of(MetricId.LOST_WRITES, MetricId.OUTAGE, MetricId.AVAILABILITY)
                    .map(Symptom.Amount::new)
                    .toList();

    private final List<Symptom> symptoms;

    /// The symptoms that are so large and frequent that a few runs can show a difference.
    private final List<Symptom> targets;

    private final VariantResults first;
    private final List<SeedResult> before;

    Remedies(VariantResults first) {
        this.first = first;
        symptoms = Symptom.allOf(first);
        before = first.runs().stream().limit(MAX_SEEDS).toList();
        targets = symptoms.stream().filter(symptom -> isClearIn(before, symptom)).toList();
    }

    private static boolean isClearIn(List<SeedResult> runs, Symptom symptom) {
        long harmedCount = runs.stream().filter(run -> symptom.least(run) > 0).count();
        return 2 * harmedCount > runs.size()
                && Symptom.mean(runs, symptom::least) >= symptom.resolution();
    }

    List<Trial> trials() {
        if (targets.isEmpty()) return List.of();
        return before.stream()
                .flatMap(run -> run.runSummary().stream())
                .flatMap(run -> run.suggestions().stream())
                .distinct()
                .map(suggestion ->
                        new Trial(
                                Trial.Purpose.REMEDY,
                                suggestion.settings(),
                                before,
                                before.size(),
                                1,
                                runs -> judge(suggestion, runs)))
                .toList();
    }

    private Trial.Finding judge(Suggestion suggestion, Comparison runs) {
        String subject = Trial.describe(suggestion.settings());
        List<SeedResult> after = runs.after();
        Symptom cured =
                targets.stream().filter(each -> gainOf(each, after) > 0).findFirst().orElse(null);
        if (cured == null)
            return new Trial.Finding(
                    false, "%s %s.".formatted(subject, targets.getFirst().describeRest(after)));
        String effect = subject + " " + cured.describeGain(before, after);
        if (before.size() > 1) effect += " (seeds %s)".formatted(runs.seeds());
        for (Symptom symptom : symptoms)
            if (isWorse(symptom, after))
                return new Trial.Finding(
                        false, "%s, but makes %s worse.".formatted(effect, symptom.name()));
        List<String> damage = runs.newDamage();
        double gain = targets.size() - 1 - targets.indexOf(cured) + gainOf(cured, after);
        if (!damage.isEmpty())
            return new Trial.Finding(false, effect + ", but " + Harm.join(damage) + ".", gain);
        return new Trial.Finding(true, effect + "." + describePrice(suggestion, after), gain);
    }

    /// Returns the share of a harm that a change removes; 0 unless it helps clearly.
    private double gainOf(Symptom symptom, List<SeedResult> after) {
        double harm = Symptom.mean(before, symptom::least);
        double remaining = Symptom.mean(after, symptom::most);
        if (!(remaining <= MAX_REMAINING * harm && harm - remaining >= symptom.resolution()))
            return 0;
        return Double.isInfinite(harm) ? 1 : 1 - remaining / harm;
    }

    /// An event is worse if one more run has it. An amount varies by chance, so it must grow by a
    /// tenth.
    private boolean isWorse(Symptom symptom, List<SeedResult> after) {
        double was = Symptom.mean(before, symptom::most);
        double is = Symptom.mean(after, symptom::least);
        return switch (symptom) {
            case Symptom.Event _ -> is > was;
            case Symptom.Amount _ -> is - was >= Math.max(symptom.resolution(), was / 10);
        };
    }

    private String describePrice(Suggestion suggestion, List<SeedResult> after) {
        for (Symptom.Amount price : PRICES) {
            double was = Symptom.mean(before, price::most);
            double is = Symptom.mean(after, price::least);
            if (was < MAX_REMAINING * is && is - was >= price.resolution())
                return " The price is in %s: %s instead of %s."
                        .formatted(price.name(), price.formatMean(after), price.formatMean(before));
        }
        return suggestion.study().isEmpty() || suggestion.study().equals(first.scenario().name())
                ? ""
                : " sim %s shows its price.".formatted(suggestion.study());
    }
}
