package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.doubt.Settlement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The results of a few more runs, each with one thing changed and the seeds of the first runs.
/// They settle some doubts, can leave a limit undecided, and otherwise only add sentences.
public final class SecondRuns {
    public static final SecondRuns NONE = new SecondRuns(List.of(), List.of());

    private static final int MAX_SHOWN_REMEDIES = 2;

    /// @param runs empty if the changed scenario was refused
    record Result(Trial trial, Optional<Comparison> runs, Trial.Finding finding) {}

    private final List<Result> results;
    private final List<Trial> untried;
    private final Settlement settlement;

    SecondRuns(List<Result> results, List<Trial> untried) {
        this(results, untried, Settlement.NONE);
    }

    private SecondRuns(List<Result> results, List<Trial> untried, Settlement settlement) {
        this.results = List.copyOf(results);
        this.untried = List.copyOf(untried);
        this.settlement = settlement;
    }

    SecondRuns plus(SecondRuns later) {
        return new SecondRuns(
                Stream.concat(results.stream(), later.results.stream()).toList(),
                Stream.concat(untried.stream(), later.untried.stream()).toList(),
                settlement.plus(later.settlement));
    }

    SecondRuns settling(Settlement found) {
        return new SecondRuns(results, untried, found);
    }

    List<Result> results() {
        return results;
    }

    boolean isComplete() {
        return untried.isEmpty();
    }

    /// Returns the number of runs that the budget has paid for.
    int cost() {
        return results.stream()
                .mapToInt(each ->
                        each.runs.map(runs -> runs.after().size()).orElse(0) * each.trial.cost())
                .sum();
    }

    /// Returns the first runs with their settled doubts.
    public VariantResults applyTo(VariantResults first) {
        return settlement.equals(Settlement.NONE)
                ? first
                : new VariantResults(first.variant(), first.runs(), settlement);
    }

    public RunResult applyTo(RunResult first) {
        return first.settledBy(settlement);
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
        for (Result result : results) {
            if (isRemedy(result.trial)) continue;
            // The finding of a trial that settles a doubt is in the verdict.
            boolean isAdvice = result.finding.matters() && !result.trial.purpose().settles();
            (isAdvice ? advice : details).add(result.finding.sentence());
        }
        for (Result result : remedies) {
            String sentence = result.finding.sentence();
            if (!shown.contains(result)) details.add("Also tried: " + sentence);
            else advice.add((result.finding.matters() ? "What helps: " : "Tried: ") + sentence);
        }
        if (!untried.isEmpty())
            advice.add(
                    "Not tried within the budget (--second-runs) or the heap: %s."
                            .formatted(list(untried)));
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
                                                .put(
                                                        "seeds",
                                                        result.runs
                                                                .map(Comparison::seeds)
                                                                .orElse(""))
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
