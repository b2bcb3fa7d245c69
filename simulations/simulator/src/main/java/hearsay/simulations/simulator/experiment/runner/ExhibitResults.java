package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.experiment.museum.BugSymptom;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.limit.Share;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubts;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The same seeds of an exhibit, with the bug and with its fix.
public record ExhibitResults(BugSymptom symptom, VariantResults withBug, VariantResults withFix) {

    private static final double CONFIDENCE = 0.95;

    public ExhibitResults(BugSymptom symptom, Results results) {
        this(symptom, results.first(), results.variants().getLast());
    }

    public SortedSet<Long> seedsWithSymptom(VariantResults variant) {
        return seedsWhere(variant, Judgement.HOLDS::equals);
    }

    /// A seed is cured only if its run with the fix rules the symptom out.
    private SortedSet<Long> uncuredSeeds() {
        return seedsWhere(withFix, judgement -> judgement != Judgement.FAILS);
    }

    private SortedSet<Long> seedsWhere(VariantResults variant, Predicate<Judgement> test) {
        SortedSet<Long> seeds = new TreeSet<>();
        for (SeedResult run : variant.runs())
            if (run.runSummary()
                    .map(summary -> symptom.judge(run.metrics(), summary))
                    .filter(test)
                    .isPresent()) seeds.add(run.seed());
        return seeds;
    }

    /// Returns whether the fix cures more seeds than chance explains, by the sign test on those
    /// that differ.
    public boolean isSignificant() {
        SortedSet<Long> before = seedsWithSymptom(withBug);
        SortedSet<Long> after = uncuredSeeds();
        int cured = (int) before.stream().filter(seed -> !after.contains(seed)).count();
        int harmed = (int) after.stream().filter(seed -> !before.contains(seed)).count();
        return cured > 0
                && new Share(cured, cured + harmed)
                        .isShownAbove(0.5, criteria().confidence().orElse(CONFIDENCE));
    }

    /// The exhibit passes if the fix removes the symptom from all seeds, or significantly from at
    /// least half of them.
    public Outcome outcome() {
        if (!isComplete(withBug) || !isComplete(withFix)) return Outcome.UNDECIDED;
        int before = seedsWithSymptom(withBug).size();
        int after = uncuredSeeds().size();
        boolean isShown = before > 0 && (after == 0 || (2 * after <= before && isSignificant()));
        if (!isShown || !withFix.verdict().violated().isEmpty()) return Outcome.VIOLATED;
        boolean needsProof =
                criteria().confidence().isPresent()
                        || criteria().withRequestedStrictness().rejects(Kind.FEW_SEEDS);
        return needsProof && !isSignificant() ? Outcome.UNDECIDED : Outcome.PASSED;
    }

    private Criteria criteria() {
        return withBug.scenario().criteria();
    }

    public String conclusion() {
        if (!isComplete(withBug) || !isComplete(withFix))
            return "Undecided: some runs did not reach their end.";
        List<String> violated = withFix.verdict().violated();
        if (!violated.isEmpty())
            return "Violated with the fix: " + String.join(", ", violated) + ".";
        if (outcome() == Outcome.VIOLATED) return "These seeds do not show that the fix helps.";
        return isSignificant()
                ? "The fix helps in more seeds than chance explains."
                : (outcome() == Outcome.PASSED ? "The" : "Undecided: the")
                        + " fix helps in these seeds.";
    }

    /// Returns the doubts about the comparison, and about the runs with the fix.
    public List<Doubt> doubts() {
        List<Doubt> doubts = new ArrayList<>(withFix.verdict().doubts());
        if (outcome() != Outcome.VIOLATED && !isSignificant())
            doubts.add(Kind.FEW_SEEDS.of("The difference could be chance. Use more seeds."));
        return Doubts.ordered(doubts);
    }

    private static boolean isComplete(VariantResults results) {
        return results.runs().stream().filter(run -> run.runSummary().isPresent()).count()
                == results.variant().seeds().count();
    }
}
