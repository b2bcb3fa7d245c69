package hearsay.simulations.runner;

import java.util.Collection;
import java.util.List;
import hearsay.simulations.answer.Verdict;

/// The results of an [Experiment], with its variants in their given order.
///
/// @param isChoice whether it is enough that one variant meets the limits
public record Results(List<VariantResults> variants, boolean isChoice) {

    /// Combines variants of which each must pass.
    public static Results ofEach(Collection<VariantResults> variants) {
        return new Results(List.copyOf(variants), false);
    }

    public Verdict verdict() {
        List<Verdict> verdicts = variants.stream().map(VariantResults::verdict).toList();
        return isChoice ? Verdict.ofChoice(verdicts) : Verdict.ofEach(verdicts);
    }

    public VariantResults first() {
        return variants.getFirst();
    }
}
