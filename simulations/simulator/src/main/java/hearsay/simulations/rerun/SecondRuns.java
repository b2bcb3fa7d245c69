package hearsay.simulations.rerun;

import hearsay.simulations.answer.Answer;
import hearsay.simulations.answer.Outcome;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.runner.SeedRange;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.runner.Variant;
import hearsay.simulations.runner.VariantResults;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.story.BadStory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a few more runs have shown, each with one thing changed and the seeds of the first runs.
/// They change neither a metric nor the verdict.
public final class SecondRuns {
    public static final SecondRuns NONE = new SecondRuns(List.of(), List.of(), "");

    private static final int MAX_SHOWN_REMEDIES = 2;

    /// Runs the changed scenarios.
    public interface Runner {
        List<VariantResults> run(List<Variant> variants) throws IOException, InterruptedException;
    }

    private record Result(Trial trial, SeedRange seeds, Trial.Finding finding) {}

    private final List<Result> results;
    private final List<Trial> untried;
    private final String symptom;

    private SecondRuns(List<Result> results, List<Trial> untried, String symptom) {
        this.results = results;
        this.untried = untried;
        this.symptom = symptom;
    }

    /// @param loader returns the scenario of the first runs with further settings
    /// @param budget the most runs to make; empty for the default
    /// @param triesRemedies false if the caller has run the scenario's own fix
    public static SecondRuns of(
            VariantResults first,
            Function<SortedMap<String, String>, Scenario> loader,
            OptionalInt budget,
            boolean triesRemedies,
            Runner runner)
            throws IOException, InterruptedException {
        if (budget.equals(OptionalInt.of(0)) || !canBeRepeated(first)) return NONE;
        var remedies = new Remedies(first);
        List<Trial> wanted = new ArrayList<>(Assumptions.of(first));
        if (triesRemedies) wanted.addAll(remedies.trials());
        List<Trial> trials = new ArrayList<>();
        List<Scenario> scenarios = new ArrayList<>();
        List<Result> results = new ArrayList<>();
        for (Trial trial : wanted) {
            try {
                scenarios.add(loader.apply(trial.settings()));
                trials.add(trial);
            } catch (BadStory refusal) {
                // A remedy need not fit this scenario, but a plausible number should.
                if (trial.purpose() == Trial.Purpose.ASSUMPTION)
                    results.add(refused(trial, first.variant().seeds().from(), refusal));
            }
        }

        int[] seedCounts = Budget.divide(budget.orElse(Budget.defaultFor(first)), trials);
        List<Trial> chosen = new ArrayList<>();
        List<Trial> untried = new ArrayList<>();
        List<Variant> variants = new ArrayList<>();
        for (int i = 0; i < seedCounts.length; i++) {
            (seedCounts[i] == 0 ? untried : chosen).add(trials.get(i));
            if (seedCounts[i] > 0)
                variants.add(
                        Variant.of(
                                scenarios.get(i),
                                SeedRange.of(first.variant().seeds().from(), seedCounts[i])));
        }
        List<VariantResults> runs = variants.isEmpty() ? List.of() : runner.run(variants);
        // A scenario's parameter and the key that it fills give the same runs.
        Set<List<Long>> histories = new HashSet<>(); // never iterated
        for (int i = 0; i < chosen.size(); i++) {
            Trial trial = chosen.get(i);
            Trial.Finding finding = trial.judge().apply(runs.get(i));
            if (finding.gain() == 0
                    || histories.add(runs.get(i).runs().stream().map(SeedResult::hash).toList()))
                results.add(new Result(trial, variants.get(i).seeds(), finding));
        }
        return new SecondRuns(results, untried, remedies.symptomName());
    }

    /// Steps expect exact times, real servers are slow, and a user's class may have side effects.
    private static boolean canBeRepeated(VariantResults first) {
        Scenario scenario = first.scenario();
        return first.summaries().size() == first.variant().seeds().count()
                && first.verdict().outcome() != Outcome.INCONCLUSIVE
                && !scenario.hasSteps()
                && !scenario.world().servers().hasRealServers()
                && scenario.programs().stream().noneMatch(each -> each.kind().equals("class"));
    }

    private static Result refused(Trial trial, long seed, BadStory refusal) {
        String reason = refusal.mistakes().getFirst().text().replaceFirst("\\. .*|\\.$", "");
        String sentence =
                "With %s, the scenario cannot start: %s."
                        .formatted(Trial.describe(trial.settings()), reason);
        return new Result(trial, SeedRange.of(seed, 1), new Trial.Finding(true, sentence));
    }

    public Answer addTo(Answer answer) {
        List<Result> remedies =
                results.stream()
                        .filter(each -> isRemedy(each.trial))
                        .sorted(Comparator.comparingDouble(each -> -each.finding.gain()))
                        .toList();
        List<Result> shown =
                remedies.stream()
                        .filter(each -> each.finding.matters())
                        .limit(MAX_SHOWN_REMEDIES)
                        .toList();
        // One that trades the harm for another is still worth knowing, if nothing is better.
        if (shown.isEmpty())
            shown = remedies.stream().filter(each -> each.finding.gain() > 0).limit(1).toList();
        List<String> advice = new ArrayList<>();
        List<String> details = new ArrayList<>();
        for (Result result : results)
            if (!isRemedy(result.trial))
                (result.finding.matters() ? advice : details).add(result.finding.sentence());
        for (Result result : remedies) {
            String sentence = result.finding.sentence();
            if (!shown.contains(result)) details.add("Also tried: " + sentence);
            else advice.add((result.finding.matters() ? "What helps: " : "Tried: ") + sentence);
        }
        if (shown.isEmpty() && !remedies.isEmpty())
            advice.add(
                    "Tried, and no clear remedy for %s: %s."
                            .formatted(
                                    symptom, list(remedies.stream().map(Result::trial).toList())));
        if (!untried.isEmpty())
            advice.add("Not tried within the budget (--second-runs): %s.".formatted(list(untried)));
        return answer.withAdvice(advice, details);
    }

    private static boolean isRemedy(Trial trial) {
        return trial.purpose() == Trial.Purpose.REMEDY;
    }

    private static String list(List<Trial> trials) {
        return trials.stream()
                .map(trial -> Trial.describe(trial.settings()).replace("--set ", ""))
                .collect(Collectors.joining("; "));
    }

    /// Returns the member `secondRuns`, if there were any to make.
    public JsonObject toJson() {
        var json = new JsonObject();
        return results.isEmpty() && untried.isEmpty() ? json : json.put("secondRuns", entries());
    }

    /// A trial that did not fit into the budget has no `seeds`.
    private List<JsonObject> entries() {
        return Stream.concat(
                        results.stream()
                                .map(result ->
                                        toJson(result.trial)
                                                .put("seeds", result.seeds.toString())
                                                .put("matters", result.finding.matters())
                                                .put("text", result.finding.sentence())),
                        untried.stream().map(SecondRuns::toJson))
                .toList();
    }

    private static JsonObject toJson(Trial trial) {
        return new JsonObject()
                .put("purpose", trial.purpose().name().toLowerCase(Locale.ROOT))
                .put("settings", trial.settings());
    }
}
