package hearsay.simulations.rerun;

import hearsay.simulations.answer.Harm;
import hearsay.simulations.answer.Suggestion;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.runner.VariantResults;
import java.util.List;
import java.util.stream.Stream;

/// Plans the trials of the settings that might reduce the harm in the headline.
final class Remedies {
    /// They run the first seeds. The worst would seem to improve with any change.
    private static final int MAX_SEEDS = 3;

    /// A remedy helps clearly if at most this share of the harm remains.
    private static final double MAX_REMAINING = 2.0 / 3;

    private static final List<Symptom.Amount> PRICES =
            Stream.of(MetricId.LOST_WRITES, MetricId.OUTAGE, MetricId.AVAILABILITY)
                    .map(Symptom.Amount::new)
                    .toList();

    private final Symptom symptom;
    private final VariantResults first;
    private final List<SeedResult> before;

    Remedies(VariantResults first) {
        this.first = first;
        symptom = Symptom.of(first);
        before = first.runs().stream().limit(MAX_SEEDS).toList();
    }

    String symptomName() {
        return symptom.name();
    }

    /// Returns none for harm that is so slight or rare that a few runs cannot show a difference.
    List<Trial> trials() {
        long harmedCount = before.stream().filter(run -> symptom.least(run) > 0).count();
        if (2 * harmedCount <= before.size()
                || Symptom.mean(before, symptom::least) < symptom.resolution()) return List.of();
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
        double harm = Symptom.mean(before, symptom::least);
        double remaining = Symptom.mean(runs.after(), symptom::most);
        boolean helps =
                remaining <= MAX_REMAINING * harm && harm - remaining >= symptom.resolution();
        if (!helps)
            return new Trial.Finding(
                    false, "%s %s.".formatted(subject, symptom.describeRest(runs.after())));
        String effect = subject + " " + symptom.describeGain(before, runs.after());
        if (before.size() > 1) effect += " (seeds %s)".formatted(runs.seeds());
        List<String> damage = runs.newDamage();
        double gain = Double.isInfinite(harm) ? 1 : 1 - remaining / harm;
        if (!damage.isEmpty())
            return new Trial.Finding(false, effect + ", but " + Harm.join(damage) + ".", gain);
        return new Trial.Finding(
                true, effect + "." + describePrice(suggestion, runs.after()), gain);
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
