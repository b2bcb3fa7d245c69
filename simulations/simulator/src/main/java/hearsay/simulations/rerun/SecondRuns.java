package hearsay.simulations.rerun;

import hearsay.simulations.answer.Answer;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Settlement;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.runner.VariantResults;
import hearsay.simulations.scenario.RunResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The results of a few more runs, each with one thing changed and the seeds of the first runs.
/// They settle some warnings and correct an estimated availability, and otherwise only add
/// sentences.
public final class SecondRuns {
    public static final SecondRuns NONE = new SecondRuns(List.of(), List.of(), "");

    private static final int MAX_SHOWN_REMEDIES = 2;
    private static final List<MetricId> CORRECTED =
            List.of(MetricId.AVAILABILITY, MetricId.POSSIBLE_AVAILABILITY);

    /// @param runs empty if the changed scenario was refused
    record Result(Trial trial, Optional<Comparison> runs, Trial.Finding finding) {}

    private final List<Result> results;
    private final List<Trial> untried;
    private final String symptom;

    /// @param symptom the harm that the remedies were to reduce
    SecondRuns(List<Result> results, List<Trial> untried, String symptom) {
        this.results = List.copyOf(results);
        this.untried = List.copyOf(untried);
        this.symptom = symptom;
    }

    SecondRuns plus(SecondRuns later, String laterSymptom) {
        return new SecondRuns(
                Stream.concat(results.stream(), later.results.stream()).toList(),
                Stream.concat(untried.stream(), later.untried.stream()).toList(),
                laterSymptom);
    }

    /// Returns the number of runs that the budget has paid for.
    int cost() {
        return results.stream()
                .mapToInt(each ->
                        each.runs.map(runs -> runs.after().size()).orElse(0) * each.trial.cost())
                .sum();
    }

    /// Returns the first runs with their settled doubts and their corrected availability.
    public VariantResults applyTo(VariantResults first) {
        return applyTo(first, settlement());
    }

    VariantResults applyTo(VariantResults first, Settlement settlement) {
        if (results.isEmpty()) return first;
        List<SeedResult> runs = new ArrayList<>();
        for (SeedResult run : first.runs())
            runs.add(run.withMetrics(correct(run.metrics(), runs.size())));
        return new VariantResults(first.variant(), runs, settlement);
    }

    public RunResult applyTo(RunResult first) {
        return first.settledBy(settlement(), correct(first.metrics(), 0));
    }

    /// @param run the index of the first run
    private List<Metric> correct(List<Metric> metrics, int run) {
        for (Result result : results) {
            if (result.trial.purpose() != Trial.Purpose.AVAILABILITY || !result.finding.matters())
                continue;
            List<Metric> measured = result.runs.orElseThrow().after().get(run).metrics();
            return metrics.stream()
                    .map(metric ->
                            CORRECTED.contains(metric.id())
                                    ? metric.id().of(metric.id().read(measured))
                                    : metric)
                    .toList();
        }
        return metrics;
    }

    /// A doubt remains as it is if the changed runs still have it, or cannot tell.
    Settlement settlement() {
        List<Doubt> refuted = new ArrayList<>();
        List<Doubt> confirmed = new ArrayList<>();
        for (Result result : results) {
            List<Doubt> doubts = result.trial.suspicions();
            if (doubts.isEmpty()) continue;
            Comparison runs = result.runs.orElseThrow();
            if (result.finding.matters()) {
                Doubt doubt = doubts.getFirst();
                confirmed.add(doubt.kind().about(doubt.subject(), result.finding.sentence()));
                refuted.addAll(doubts.subList(1, doubts.size()));
            } else if (runs.decidesAsMuch()
                    && runs.after().stream().noneMatch(run -> Suspicions.hasAny(run, doubts)))
                refuted.addAll(doubts);
        }
        return new Settlement(refuted, confirmed);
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
            boolean isWarning = result.finding.matters() && !result.trial.suspicions().isEmpty();
            if (!isRemedy(result.trial) && !isWarning)
                (result.finding.matters() ? advice : details).add(result.finding.sentence());
        }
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
