package hearsay.simulations.runner;

import hearsay.simulations.answer.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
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
    static Results ofChoice(List<VariantResults> variants) {
        List<VariantResults> judged = new ArrayList<>();
        for (Candidate candidate : ofEach(variants).candidates()) {
            Verdict all = candidate.verdict();
            candidate.cases().forEach(each -> judged.add(each.amongCases(all)));
        }
        return new Results(judged, true);
    }

    public Verdict verdict() {
        if (isChoice)
            return Verdict.ofChoice(candidates().stream().map(Candidate::verdict).toList());
        return Verdict.ofEach(variants.stream().map(VariantResults::verdict).toList());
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
        return candidates().stream().filter(candidate -> candidate.verdict().approves()).toList();
    }

    public VariantResults first() {
        return variants.getFirst();
    }
}
