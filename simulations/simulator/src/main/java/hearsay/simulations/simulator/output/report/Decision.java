package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.answer.Breakdown;
import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.answer.Harms;
import hearsay.simulations.simulator.answer.ImpliedLimit;
import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.RunRow;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.answer.StudyConclusion;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.Candidate;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.limit.Share;
import hearsay.simulations.simulator.judge.measure.MemoryMetrics;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The first part of a sweep's report: which settings meet which limits, what risk remains, and
/// what was assumed.
///
/// @param commandOf returns the command that shows the run of a variant with a seed
record Decision(Results results, BiFunction<Variant, Long, String> commandOf) {

    record Cell(String text, Outcome outcome) {
        JsonObject toJson() {
            return new JsonObject().put("text", text).put("outcome", outcome.label());
        }
    }

    /// @param cells the result, and then each limit in its worst case
    record Row(
            String label,
            Candidate candidate,
            List<Cell> cells,
            VariantResults worstCase,
            long worstSeed) {

        String describeWorstRun() {
            String each = worstCase.variant().eachCase();
            return worstCase.runs().isEmpty()
                    ? "-"
                    : (each.isEmpty() ? "" : each + ", ") + "seed " + worstSeed;
        }
    }

    /// Returns the sentences that name the settings to choose, and all serious harm.
    String headline() {
        Verdict verdict = results.verdict();
        List<String> sentences = new ArrayList<>();
        if (!verdict.violated().isEmpty())
            sentences.add("Some runs violate %s.".formatted(String.join(", ", verdict.violated())));

        if (hasLimits()) sentences.addAll(isChoice() ? describeChoice() : List.of(describeCases()));
        describeHarm().ifPresent(sentences::add);
        if (verdict.outcome() == Outcome.UNDECIDED && (verdict.hasGap() || !hasLimits()))
            verdict.whyUndecided().stream().findFirst().ifPresent(sentences::add);
        if (!hasLimits())
            sentences.add(
                    (isChoice()
                                    ? "No limit is set, so no setting is recommended."
                                    : "No limit is set.")
                            + " Add one, such as \"outage < 10s\".");
        return String.join(" ", sentences);
    }

    boolean hasLimits() {
        return !results.verdict().limits().isEmpty();
    }

    /// Returns false if the rows are the cases of one setting.
    private boolean isChoice() {
        return !results.first().variant().choice().isEmpty();
    }

    /// Returns the settings that meet all limits and do no harm. Those without a warning are
    /// preferred.
    List<Candidate> recommended() {
        List<Candidate> clean =
                harmless().stream()
                        .filter(each -> each.verdict().doubts(Doubt.Level.WARNING).isEmpty())
                        .toList();
        return clean.isEmpty() ? harmless() : clean;
    }

    /// Returns the settings that only a warning keeps from being recommended.
    List<Candidate> doubted() {
        List<Candidate> doubted = new ArrayList<>(harmless());
        doubted.removeAll(recommended());
        return doubted;
    }

    private List<Candidate> harmless() {
        return acceptable().stream().filter(each -> hasLimits() && each.harms().isEmpty()).toList();
    }

    private List<Candidate> acceptable() {
        return results.approved().stream().filter(each -> !each.missesGoal()).toList();
    }

    /// Returns the setting with the best outcome and the least harm. Among equals, it is the first.
    Candidate best() {
        List<Candidate> recommended = recommended();
        return Collections.min(
                results.candidates(),
                Comparator.comparing((Candidate each) -> each.verdict().outcome())
                        .thenComparing(Candidate::missesGoal)
                        .thenComparingInt(each -> each.harms().size())
                        .thenComparing(each -> !recommended.contains(each))
                        .thenComparingDouble(each -> worstOf(MetricId.LOST_WRITES, each))
                        .thenComparingDouble(each -> worstOf(MetricId.NEEDLESS_FAILOVERS, each)));
    }

    private static double worstOf(MetricId metric, Candidate candidate) {
        return RunRow.worst(metric, candidate.rows()).map(Reading::value).orElse(0.0);
    }

    private String describeCases() {
        List<String> failing =
                rows().stream()
                        .filter(row -> row.candidate.verdict().outcome() == Outcome.VIOLATED)
                        .map(Row::label)
                        .toList();
        if (!failing.isEmpty()) return "Some case fails: " + String.join("; ", failing) + ".";
        return results.approved().isEmpty()
                ? "The limits are not shown to be met in every case."
                : "All limits are met in every case.";
    }

    private List<String> describeChoice() {
        if (results.approved().isEmpty()) return List.of("No setting is shown to meet all limits.");
        List<String> sentences = new ArrayList<>();
        if (acceptable().isEmpty())
            sentences.add(
                    "The limits are met by %s, but the study's goal is not."
                            .formatted(labelsOf(results.approved())));
        else
            sentences.add(
                    recommended().isEmpty()
                            ? "The limits are met only with harm, by %s."
                                    .formatted(labelsOf(acceptable()))
                            : "All limits are met by: %s.".formatted(labelsOf(recommended())));
        List<Candidate> doubted = doubted();
        if (!doubted.isEmpty())
            sentences.add("They are met only with a warning by: %s.".formatted(labelsOf(doubted)));
        Verdict verdict = results.verdict();
        if (verdict.outcome() == Outcome.UNDECIDED && !verdict.rejected().isEmpty())
            sentences.add("The sweep does not pass, because of its warnings.");
        else if (verdict.outcome() != Outcome.PASSED)
            sentences.add("The sweep does not pass, because of the runs with other settings.");
        return sentences;
    }

    private static String labelsOf(List<Candidate> candidates) {
        return candidates.stream().map(Candidate::label).collect(Collectors.joining("; "));
    }

    private Optional<String> describeHarm() {
        List<Row> rows = rows();
        List<RunSummary> runs = new Candidate(results.variants()).summaries();
        Map<String, List<String>> clausesByRows = new LinkedHashMap<>();
        for (Harm harm : Harms.worstIn(runs)) {
            List<Row> harmed =
                    rows.stream()
                            .filter(row -> Harms.count(harm, row.candidate.summaries()) > 0)
                            .toList();
            List<String> labels = harmed.stream().map(Row::label).toList();
            String where =
                    labels.size() == rows.size() && rows.size() > 1
                            ? "every " + (isChoice() ? "setting" : "case")
                            : String.join(" or ", labels);
            clausesByRows
                    .computeIfAbsent(where, _ -> new ArrayList<>())
                    .add(Harms.describeWorst(harm, runs) + describeMildest(harm, harmed));
        }
        return clausesByRows.entrySet().stream()
                .map(entry -> "With %s, %s.".formatted(entry.getKey(), Harm.join(entry.getValue())))
                .reduce((first, next) -> first + " " + next);
    }

    /// The worst size alone would suggest that the settings make no difference.
    private static String describeMildest(Harm worst, List<Row> harmed) {
        ToDoubleFunction<Row> size =
                row -> Harms.largestSize(worst.kind(), row.candidate.summaries());
        return harmed.stream()
                .min(Comparator.comparingDouble(size))
                .filter(row -> size.applyAsDouble(row) < worst.size())
                .map(row ->
                        " (up to %s with %s)"
                                .formatted(Unit.COUNT.format(size.applyAsDouble(row)), row.label()))
                .orElse("");
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("headline", headline())
                .put(
                        "approved",
                        results.approved().stream()
                                .map(Candidate::settings)
                                .filter(_ -> !results.verdict().limits().isEmpty())
                                .toList())
                .put("recommended", recommended().stream().map(Candidate::settings).toList())
                .put("headings", headings())
                .put("rows", rows().stream().map(this::toJson).toList())
                .put("notes", sections());
    }

    private JsonObject toJson(Row row) {
        return new JsonObject()
                .put("label", row.label)
                .put("cells", row.cells.stream().map(Cell::toJson).toList())
                .put("configuration", configurationOf(row.candidate))
                .put("worst", row.describeWorstRun())
                .put("worstRun", commandOf.apply(row.worstCase.variant(), row.worstSeed));
    }

    private static Map<String, List<String>> configurationOf(Candidate candidate) {
        return candidate.conclusion().map(StudyConclusion::lines).orElse(Map.of());
    }

    private List<String> headings() {
        List<String> headings = new ArrayList<>(List.of("setting", "result"));
        limits().forEach(limit -> headings.add(limit.text()));
        headings.add("worst run");
        return headings;
    }

    /// A limit may depend on a swept parameter, so the settings need not have the same ones.
    List<Limit> limits() {
        return results.variants().stream()
                .flatMap(each -> each.scenario().criteria().limits().stream())
                .distinct()
                .toList();
    }

    /// Without a choice to make, each case has a row.
    List<Row> rows() {
        if (results.first().variant().choice().isEmpty())
            return results.variants().stream()
                    .map(each -> rowOf(each.variant().eachCase(), new Candidate(List.of(each))))
                    .toList();
        return results.candidates().stream()
                .map(candidate -> rowOf(candidate.label(), candidate))
                .toList();
    }

    private Row rowOf(String label, Candidate candidate) {
        List<Cell> cells = new ArrayList<>(List.of(describe(candidate)));
        List<Limit> own = candidate.cases().getFirst().scenario().criteria().limits();
        for (Limit limit : limits())
            cells.add(
                    own.contains(limit)
                            ? describe(resultOf(worstCase(candidate, limit), limit))
                            : new Cell("-", Outcome.PASSED));
        for (VariantResults each : candidate.cases())
            for (RunRow run : each.rows())
                if (run.outcome() == Outcome.VIOLATED
                        || run.incomplete().isPresent()
                        || run.staysDown()
                        || run.valueOf(MetricId.OOM_KILLS) > 0)
                    return new Row(label, candidate, cells, each, run.seed());
        MetricId metric =
                own.stream()
                        .max(
                                Comparator.comparing(limit ->
                                        resultOf(worstCase(candidate, limit), limit).outcome()))
                        .map(Limit::metric)
                        .orElse(MetricId.OUTAGE);
        int sign = metric.isLowWorse() ? -1 : 1;
        VariantResults worst =
                Collections.max(
                        candidate.cases(),
                        Comparator.comparingDouble(each ->
                                DoubleStream.of(each.neededValuesOf(metric))
                                        .map(value -> sign * value)
                                        .max()
                                        .orElse(Double.NEGATIVE_INFINITY)));
        return new Row(label, candidate, cells, worst, worst.worstSeed(metric));
    }

    private static VariantResults worstCase(Candidate candidate, Limit limit) {
        int sign = limit.bound().excludesHighValues() ? 1 : -1;
        var order =
                Comparator.comparing(LimitResult::outcome)
                        .thenComparingDouble(result ->
                                result.evidence()
                                        .map(shown -> sign * shown.value())
                                        .orElse(Double.NEGATIVE_INFINITY));
        return Collections.max(
                candidate.cases(), Comparator.comparing(each -> resultOf(each, limit), order));
    }

    static LimitResult resultOf(VariantResults point, Limit limit) {
        return point.verdict().limits().get(point.scenario().criteria().limits().indexOf(limit));
    }

    private static Cell describe(Candidate candidate) {
        Verdict verdict = candidate.verdict();
        if (!verdict.violated().isEmpty())
            return new Cell(
                    verdict.violated().contains(Invariants.STEPS.name())
                            ? "STEP FAILED"
                            : "INVARIANT VIOLATED",
                    Outcome.VIOLATED);
        for (LimitResult limit : verdict.limits()) {
            if (!limit.limit().equals(ImpliedLimit.MEMORY.label())
                    || limit.outcome() != verdict.outcome()) continue;
            if (limit.outcome() == Outcome.VIOLATED)
                return new Cell("OUT OF MEMORY", Outcome.VIOLATED);
            if (candidate.cases().stream()
                    .flatMap(each -> each.rows().stream())
                    .mapToDouble(run -> MemoryMetrics.needPercent(run.readings()))
                    .anyMatch(MemoryMetrics::isTooClose))
                return new Cell("too close to tell", Outcome.UNDECIDED);
        }
        if (candidate.cases().stream()
                .flatMap(each -> each.rows().stream())
                .anyMatch(RunRow::staysDown)) return new Cell("STAYS DOWN", verdict.outcome());
        if (verdict.incompleteOperation().isPresent())
            return new Cell(
                    verdict.incompleteOperation().get().summary(),
                    Collections.max(List.of(Outcome.UNDECIDED, verdict.outcome())));
        if (verdict.outcome() == Outcome.PASSED && candidate.missesGoal())
            return new Cell("MISSES THE GOAL", Outcome.PASSED);
        if (verdict.outcome() == Outcome.PASSED && !candidate.harms().isEmpty())
            return new Cell(
                    candidate.harms().getFirst().kind().label(),
                    verdict.limits().isEmpty() && verdict.hasAllowedFailure()
                            ? Outcome.UNDECIDED
                            : Outcome.PASSED);
        return new Cell(
                switch (verdict.outcome()) {
                    case PASSED ->
                            verdict.limits().isEmpty() ? "invariants held" : "meets all limits";
                    case VIOLATED -> describeExceeded(candidate);
                    case UNDECIDED -> verdict.outcome().label();
                },
                verdict.outcome());
    }

    /// The other cells of the row show only the written limits.
    private static String describeExceeded(Candidate candidate) {
        List<String> breakdowns = Stream.of(Breakdown.values()).map(Breakdown::label).toList();
        boolean exceedsOthers =
                candidate.verdict().limits().stream()
                        .anyMatch(limit ->
                                limit.outcome() == Outcome.VIOLATED
                                        && !breakdowns.contains(limit.limit()));
        return exceedsOthers ? "LIMIT EXCEEDED" : candidate.harms().getFirst().kind().label();
    }

    private static Cell describe(LimitResult result) {
        String value =
                result.evidence()
                        .map(shown -> ": " + shown.formatted())
                        .orElse(result.isVacuous() ? ": not needed" : "");
        return new Cell(result.word() + value + describeExceptions(result), result.outcome());
    }

    /// A limit on the median is met although some runs are beyond it.
    private static String describeExceptions(LimitResult result) {
        return result.evidence()
                .map(LimitResult.Evidence::beyond)
                .filter(beyond -> result.outcome() == Outcome.PASSED && beyond.count() > 0)
                .map(beyond ->
                        " (not by %s of %s runs)".formatted(beyond.count(), beyond.runCount()))
                .orElse("");
    }

    private Map<String, List<String>> sections() {
        var findings = new SweepFindings(results);
        Map<String, List<String>> sections = new LinkedHashMap<>();
        sections.put("Problems", findings.problems());
        sections.put(
                "Remaining risk",
                Stream.concat(
                                describeRisks().stream(),
                                results.verdict().doubts(Doubt.Level.WARNING).stream()
                                        .map(Doubt::describe))
                        .toList());
        sections.put(
                "Assumptions",
                Stream.concat(
                                findings.assumptions().stream(),
                                results.verdict().doubts(Doubt.Level.ASSUMPTION).stream()
                                        .map(Doubt::text))
                        .toList());
        sections.values().removeIf(List::isEmpty);
        return sections;
    }

    /// States what the seeds cannot rule out for each recommended setting, by its weakest limit and
    /// case.
    List<String> describeRisks() {
        Map<String, List<String>> labelsByRisk = new LinkedHashMap<>();
        for (Candidate candidate : results.approved())
            for (Limit limit : candidate.cases().getFirst().scenario().criteria().limits()) {
                if (!limit.appliesToEachRun()) continue;
                var weakest =
                        candidate.cases().stream()
                                .flatMap(each -> resultOf(each, limit).evidence().stream())
                                .max(Comparator.comparingDouble(LimitResult.Evidence::maxShare))
                                .orElseThrow();
                String risk =
                        "%s of %s runs%s are beyond '%s', so the risk for another run is at most %s %%."
                                .formatted(
                                        weakest.beyond().count(),
                                        weakest.beyond().runCount(),
                                        candidate.cases().size() > 1 ? " of the worst case" : "",
                                        limit.text(),
                                        Share.formatPercent(Share.roundUp(weakest.maxShare())));
                labelsByRisk.computeIfAbsent(risk, _ -> new ArrayList<>()).add(candidate.label());
            }
        for (Candidate candidate : results.approved())
            for (MetricId metric : List.of(MetricId.OUTAGE, MetricId.LOST_WRITES))
                describeUnlimited(candidate, metric)
                        .ifPresent(risk ->
                                labelsByRisk
                                        .computeIfAbsent(risk, _ -> new ArrayList<>())
                                        .add(candidate.label()));
        for (Candidate candidate : results.approved())
            SweepFindings.recoveryOf(candidate.cases())
                    .atOtherCapacities()
                    .ifPresent(risk ->
                            labelsByRisk
                                    .computeIfAbsent(risk, _ -> new ArrayList<>())
                                    .add(candidate.label()));
        return SweepFindings.toLines(labelsByRisk);
    }

    /// The price of a recommended setting is often in a metric that has no limit.
    private Optional<String> describeUnlimited(Candidate candidate, MetricId metric) {
        if (limits().isEmpty()
                || limits().stream().anyMatch(limit -> limit.metric().equals(metric)))
            return Optional.empty();
        return RunRow.worst(metric, candidate.rows())
                .filter(worst -> worst.value() > 0)
                .map(worst ->
                        "no limit covers the %s; at worst: %s."
                                .formatted(metric.name(), metric.format(worst)));
    }
}
