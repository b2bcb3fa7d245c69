package hearsay.simulations.runner;

import hearsay.simulations.answer.Outcome;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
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
    static Results ofChoice(List<VariantResults> variants) {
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
        return variants.size() < 2
                ? combined
                : combined.withDoubts(doubts(), first().scenario().criteria());
    }

    /// Names the settings that the scenario cannot tell apart.
    public List<Doubt> doubts() {
        Map<List<Long>, List<String>> labelsByHashes = new LinkedHashMap<>();
        for (Candidate point : candidates()) {
            List<Long> hashes =
                    point.cases().stream()
                            .flatMap(each -> each.runs().stream())
                            .map(Results::fingerprint)
                            .filter(hash -> hash != 0)
                            .toList();
            if (!hashes.isEmpty() && first().variant().isInVirtualTime())
                labelsByHashes
                        .computeIfAbsent(hashes, unused -> new ArrayList<>())
                        .add(point.label());
        }
        return labelsByHashes.values().stream()
                .filter(labels -> labels.size() > 1)
                .map(labels ->
                        "Warning: %s give identical runs, so this experiment does not test their difference."
                                .formatted(String.join(" and ", labels)))
                .map(Kind.IDENTICAL_RUNS::of)
                .toList();
    }

    /// Memory below its limit does not change the history, but it is a result all the same.
    private static long fingerprint(SeedResult run) {
        double peak = MetricId.PEAK_MEMORY.find(run.metrics()).orElse(0);
        double share = MetricId.PEAK_MEMORY_SHARE.find(run.metrics()).orElse(0);
        return run.hash() ^ Double.doubleToLongBits(peak + share);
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
                // Without any limit, an incomplete operation is only a warning.
                .filter(candidate -> candidate.verdict().incompleteOperation().isEmpty())
                .toList();
    }

    public VariantResults first() {
        return variants.getFirst();
    }
}
