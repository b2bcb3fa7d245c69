package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.MemoryEstimate;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Makes the [SecondRuns] of finished runs, within one budget.
///
/// @param loader returns the user's scenario with further settings
/// @param budget the most runs to make for a scenario, or for each point of a sweep; empty for the
///   default
public record Rerunner(
        Function<SortedMap<String, String>, Scenario> loader, OptionalInt budget, Runner runner) {
    /// Runs the changed scenarios.
    public interface Runner {
        List<VariantResults> run(List<Variant> variants) throws IOException, InterruptedException;
    }

    /// Makes all second runs.
    public SecondRuns run(VariantResults first) throws IOException, InterruptedException {
        return advise(first, settle(first));
    }

    /// Makes only the runs that can change the verdict.
    public SecondRuns settle(VariantResults first) throws IOException, InterruptedException {
        return settle(first, Map.of(), Budget.defaultFor(first) / 2, /* triesCures= */ true);
    }

    /// Adds the runs that only give advice.
    public SecondRuns advise(VariantResults first, SecondRuns settled)
            throws IOException, InterruptedException {
        List<Trial> fix =
                first.summaries().size() < first.runs().size() || budget.equals(OptionalInt.of(0))
                        ? List.of()
                        : OwnFix.plan(first).stream().toList();
        SecondRuns made =
                settled.plus(
                        runTrials(
                                first,
                                Map.of(),
                                fix,
                                budget.orElse(Integer.MAX_VALUE) - settled.cost()));
        // Real servers are too slow for guesses.
        if (!canBeRepeated(first) || first.scenario().world().servers().hasRealServers())
            return made;
        List<Trial> trials = new ArrayList<>(Assumptions.of(first));
        LongerRun.plan(first).ifPresent(trials::addFirst);
        if (fix.isEmpty() || first.runs().size() > 1) trials.addAll(new Remedies(first).trials());
        int left = budget.isPresent() ? budget.getAsInt() - made.cost() : Budget.defaultFor(first);
        return made.plus(runTrials(first, Map.of(), trials, left));
    }

    /// Settles the doubts at each point of a sweep that passes.
    ///
    /// @param settingsOf returns the settings that make a point of the user's scenario
    public Results settle(Results sweep, Function<Variant, Map<String, String>> settingsOf)
            throws IOException, InterruptedException {
        List<VariantResults> passing =
                sweep.approved().stream().flatMap(each -> each.cases().stream()).toList();
        List<VariantResults> points = new ArrayList<>();
        boolean needsCure = true;
        for (VariantResults point : sweep.variants()) {
            SecondRuns runs =
                    passing.contains(point)
                            ? settle(
                                    point,
                                    settingsOf.apply(point.variant()),
                                    Budget.defaultForPoint(point),
                                    needsCure)
                            : SecondRuns.NONE;
            points.add(runs.applyTo(point));
            needsCure &= !points.getLast().verdict().has(Doubt.Kind.WORSE_LIBRARY);
        }
        return Results.ofChoice(points);
    }

    /// By default, each library gets a run, however large the scenario is.
    private SecondRuns settle(
            VariantResults first, Map<String, String> settings, int share, boolean triesCures)
            throws IOException, InterruptedException {
        if (!canBeRepeated(first)) return SecondRuns.NONE;
        var libraries = new Libraries(first);
        List<Trial> trials = libraries.trials();
        SecondRuns tried =
                runTrials(first, settings, trials, budget.orElse(Math.max(share, trials.size())));
        List<Trial> cures = triesCures ? libraries.cures(tried) : List.of();
        SecondRuns cured =
                runTrials(first, settings, cures, budget.orElse(Integer.MAX_VALUE) - tried.cost());
        return tried.plus(cured).settling(libraries.settle(tried, cured));
    }

    /// Steps expect exact times, and a user's class may have side effects.
    private boolean canBeRepeated(VariantResults first) {
        Scenario scenario = first.scenario();
        return !budget.equals(OptionalInt.of(0))
                && first.summaries().size() == first.variant().seeds().count()
                && !first.verdict().hasGap()
                && !scenario.hasSteps()
                && scenario.programs().stream().noneMatch(each -> each.kind().equals("class"));
    }

    private SecondRuns runTrials(
            VariantResults first, Map<String, String> settings, List<Trial> wanted, int runCount)
            throws IOException, InterruptedException {
        List<Trial> trials = new ArrayList<>();
        List<Scenario> scenarios = new ArrayList<>();
        List<SecondRuns.Result> results = new ArrayList<>();
        for (Trial trial : wanted) {
            try {
                scenarios.add(
                        trial.purpose() == Trial.Purpose.FIX
                                ? first.scenario().fix().orElseThrow().scenario()
                                : load(settings, trial));
                trials.add(trial);
            } catch (InvalidScenarioException refusal) {
                // A remedy or a library need not fit this scenario, but a plausible number should.
                if (trial.purpose() == Trial.Purpose.ASSUMPTION)
                    results.add(refused(trial, refusal));
            }
        }

        int[] seedCounts = Budget.divide(runCount, trials);
        List<Variant> variants = new ArrayList<>();
        for (int i = 0; i < seedCounts.length; i++)
            for (SeedResult run : trials.get(i).runs().subList(0, seedCounts[i]))
                variants.add(Variant.of(scenarios.get(i), SeedRange.of(run.seed(), 1)));
        Iterator<VariantResults> finished;
        try {
            finished =
                    (variants.isEmpty() ? List.<VariantResults>of() : runner.run(variants))
                            .iterator();
        } catch (OutOfMemoryError | InvalidScenarioException _) {
            // The first runs have their answer, which a second one must not take from them.
            return new SecondRuns(results, trials);
        }

        List<Trial> untried = new ArrayList<>();
        // A scenario's parameter and the key that it fills give the same runs.
        Set<List<Long>> histories = new HashSet<>(); // never iterated
        for (int i = 0; i < seedCounts.length; i++) {
            Trial trial = trials.get(i);
            List<SeedResult> after = new ArrayList<>();
            while (after.size() < seedCounts[i]) after.add(finished.next().runs().getFirst());
            if (after.isEmpty()) {
                untried.add(trial);
                continue;
            }
            var runs =
                    new Comparison(
                            first, trial.runs().subList(0, after.size()), scenarios.get(i), after);
            Trial.Finding finding = trial.judge().apply(runs);
            if (finding.gain() == 0 || histories.add(after.stream().map(SeedResult::hash).toList()))
                results.add(new SecondRuns.Result(trial, Optional.of(runs), finding));
        }
        return new SecondRuns(results, untried);
    }

    /// @throws InvalidScenarioException if the changed scenario is invalid, or too large for the
    ///   heap
    private Scenario load(Map<String, String> settings, Trial trial) {
        var all = new TreeMap<>(settings);
        all.putAll(trial.settings());
        Scenario scenario = loader.apply(all);
        var _ = MemoryEstimate.forCurrentJvm().maxWorlds(scenario);
        return scenario;
    }

    private static SecondRuns.Result refused(Trial trial, InvalidScenarioException refusal) {
        String reason = refusal.problems().getFirst().text().replaceFirst("\\. .*|\\.$", "");
        String sentence =
                "With %s, the scenario cannot start: %s."
                        .formatted(Trial.describe(trial.settings()), reason);
        return new SecondRuns.Result(trial, Optional.empty(), new Trial.Finding(true, sentence));
    }
}
