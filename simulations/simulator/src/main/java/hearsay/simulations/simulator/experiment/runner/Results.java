package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The results of an [Experiment], with its variants in their given order.
///
/// @param isChoice whether it is enough that one variant meets the limits
public record Results(List<VariantResults> variants, boolean isChoice) {

    /// Combines variants of which each must pass.
    public static Results ofEach(Collection<VariantResults> variants) {
        return new Results(List.copyOf(variants), false);
    }

    /// Combines variants among whose settings the user chooses.
    public static Results ofChoice(List<VariantResults> variants) {
        List<VariantResults> judged = new ArrayList<>();
        for (Candidate candidate : ofEach(variants).candidates()) {
            Verdict all = candidate.verdict();
            candidate.cases().forEach(each -> judged.add(each.amongCases(all)));
        }
        return new Results(judged, true);
    }

    public Verdict verdict() {
        Verdict combined =
                isChoice
                        ? Verdict.ofChoice(candidates().stream().map(Candidate::verdict).toList())
                        : Verdict.ofEach(variants.stream().map(VariantResults::verdict).toList());
        if (variants.size() < 2) return combined;
        Map<String, List<Doubt>> byLabel = new LinkedHashMap<>();
        for (VariantResults each : variants)
            byLabel.computeIfAbsent(each.label(), _ -> new ArrayList<>())
                    .addAll(each.verdict().doubts());
        return combined.attributedTo(byLabel)
                .withDoubts(SweepDoubts.of(candidates()), first().scenario().criteria());
    }

    public List<Candidate> candidates() {
        var byChoice =
                variants.stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> each.variant().choice(),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        return byChoice.values().stream().map(Candidate::new).toList();
    }

    /// Returns the settings that may be recommended.
    public List<Candidate> approved() {
        return candidates().stream()
                .filter(candidate -> candidate.verdict().outcome() == Outcome.PASSED)
                .toList();
    }

    public VariantResults first() {
        return variants.getFirst();
    }
}
