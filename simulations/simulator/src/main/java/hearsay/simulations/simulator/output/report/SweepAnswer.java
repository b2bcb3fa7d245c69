package hearsay.simulations.simulator.output.report;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.Findings;
import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.answer.Headline;
import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.MemoryFindings;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.RunRow;
import hearsay.simulations.simulator.answer.StudyConclusion;
import hearsay.simulations.simulator.answer.Tone;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.Candidate;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.limit.Share;
import hearsay.simulations.simulator.judge.measure.MemoryMetrics;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.output.page.Question;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Selects the parts of a [Decision] that fit on one screen.
///
/// @param metrics those that are worth a column, the most important first
record SweepAnswer(Decision decision, List<MetricId> metrics) {

    /// Smaller differences are often chance.
    private static final double MIN_RATIO = 1.5;

    private static final double MIN_MILLIS = 500;

    private static final List<MetricId> STATE_METRICS =
            List.of(
                    MetricId.FAILOVERS,
                    MetricId.MISSED_MESSAGES,
                    MetricId.TIME_WITHOUT_REPLICA,
                    MetricId.FULL_SYNCS,
                    MetricId.TIME_WITH_OPEN_SLOT,
                    MetricId.CLIENT_OUTAGE);

    /// The price of a setting is often in these metrics, even if they have no limit.
    private static final List<MetricId> PRICES =
            List.of(
                    MetricId.OUTAGE,
                    MetricId.LOST_WRITES,
                    MetricId.RECOVERY_TIME,
                    MetricId.CAPACITY_MARGIN);

    private static final int MAX_COLUMNS = 4;
    private static final int MAX_CAUSES = 2;

    Answer toAnswer() {
        var findings = new SweepFindings(results());
        List<String> details =
                Stream.of(findings.problems(), decision.describeRisks(), findings.assumptions())
                        .flatMap(List::stream)
                        .collect(Collectors.toCollection(ArrayList::new));
        List<String> happened =
                Stream.of(describeDifferences(), explain(), describeRisk(), describeMemoryModel())
                        .flatMap(List::stream)
                        .toList();
        details.removeAll(happened);
        return new Answer(
                headline(),
                table(),
                new Findings(happened, List.of(), advice(), details),
                results().verdict());
    }

    private Results results() {
        return decision.results();
    }

    private Headline headline() {
        Verdict verdict = results().verdict();
        if (verdict.outcome() != Outcome.PASSED)
            return Headline.ofFailure(verdict, decision.headline());
        List<Harm> harms =
                decision.recommended().isEmpty()
                        ? new Candidate(results().variants()).harms()
                        : List.of();
        Headline pass = Headline.ofPass(decision.hasLimits(), harms, verdict, decision.headline());
        // The warning's own words would seem to be about the recommended settings.
        return decision.doubted().isEmpty()
                        && results().approved().stream().noneMatch(Candidate::missesGoal)
                ? pass
                : new Headline(pass.tone(), pass.label(), decision.headline());
    }

    private List<Answer.Row> table() {
        List<Decision.Row> rows = decision.rows();
        List<MetricId> unlimited = unlimitedMetrics(rows);
        List<String> headings = new ArrayList<>(List.of("setting", "result"));
        decision.limits().forEach(limit -> headings.add(limit.text()));
        if (limitsMemory()) headings.add("memory needed");
        unlimited.forEach(metric ->
                headings.add(
                        "worst "
                                + (metric.equals(MetricId.LOST_WRITES)
                                        ? "lost writes"
                                        : metric.name())));
        List<Answer.Row> table = new ArrayList<>(List.of(Answer.Row.plain(headings)));
        rows.forEach(row -> table.add(toRow(row, unlimited)));
        return table;
    }

    private Answer.Row toRow(Decision.Row row, List<MetricId> unlimited) {
        Decision.Cell result = row.cells().getFirst();
        boolean isHarmful =
                result.outcome() == Outcome.PASSED
                        && (row.candidate().missesGoal() || !row.candidate().harms().isEmpty());
        List<Answer.Cell> cells = new ArrayList<>(List.of(Answer.Cell.plain(row.label())));
        cells.add(
                new Answer.Cell(
                        result.text(), isHarmful ? Tone.CAUTION : Tone.of(result.outcome())));
        row.cells().stream()
                .skip(1)
                .forEach(cell -> cells.add(new Answer.Cell(cell.text(), Tone.of(cell.outcome()))));
        if (limitsMemory()) cells.add(Answer.Cell.plain(describeMemory(row.candidate())));
        unlimited.forEach(metric -> cells.add(Answer.Cell.plain(formatWorst(metric, row))));
        return new Answer.Row(cells);
    }

    private boolean limitsMemory() {
        return results().variants().stream()
                .anyMatch(each -> each.scenario().world().limitsMemory());
    }

    private List<String> describeMemoryModel() {
        return limitsMemory()
                ? List.of(
                        "The memory follows from your sizes and rates. The host's overcommit is not modelled.")
                : List.of();
    }

    /// A node that was killed needed more than its peak.
    private static String describeMemory(Candidate candidate) {
        OptionalDouble need =
                candidate.rows().stream()
                        .map(RunRow::readings)
                        .filter(MemoryMetrics::isShort)
                        .mapToDouble(MemoryMetrics::needPercent)
                        .max();
        List<OptionalDouble> limits =
                candidate.cases().stream()
                        .map(each -> new Question(each.scenario()).memoryLimitMegabytes())
                        .distinct()
                        .toList();
        if (need.isPresent() && limits.size() == 1 && limits.getFirst().isPresent())
            return describeNeed(need.getAsDouble(), limits.getFirst().getAsDouble());
        if (need.isPresent())
            return Double.isFinite(need.getAsDouble())
                    ? Unit.PERCENT.format(Math.ceil(need.getAsDouble()))
                    : "over 100 %";
        return candidate.summaries().stream()
                .flatMap(run -> run.memory().peak().stream())
                .max(Comparator.comparingDouble(MemoryFindings.Peak::share))
                .map(peak ->
                        ByteSizes.format(peak.use().total())
                                + " of "
                                + ByteSizes.format(peak.limit()))
                .orElse("-");
    }

    private static String describeNeed(double percent, double limitMegabytes) {
        String limit = Unit.MEGABYTES.format(limitMegabytes);
        return Double.isFinite(percent)
                ? Unit.MEGABYTES.format(percent / 100 * limitMegabytes) + " of " + limit
                : "over " + limit;
    }

    /// Beside limits, only the prices have columns. Otherwise the metrics that tell the settings
    /// apart follow them.
    private List<MetricId> unlimitedMetrics(List<Decision.Row> rows) {
        List<MetricId> limited = decision.limits().stream().map(Limit::metric).toList();
        return metrics.stream()
                .filter(metric ->
                        !limited.contains(metric)
                                && (!decision.hasLimits() || PRICES.contains(metric)))
                .sorted(
                        Comparator.comparing((MetricId metric) -> !PRICES.contains(metric))
                                .thenComparing(metric ->
                                        rows.stream()
                                                        .map(row -> formatWorst(metric, row))
                                                        .distinct()
                                                        .count()
                                                == 1))
                .limit(Math.max(0, MAX_COLUMNS - limited.size() - (limitsMemory() ? 1 : 0)))
                .toList();
    }

    private static String formatWorst(MetricId metric, Decision.Row row) {
        return RunRow.worst(metric, row.candidate().rows()).map(metric::format).orElse("-");
    }

    /// The conclusion of a study takes the room of the causes, which remain in the details.
    private List<String> explain() {
        if (decision.best().conclusion().isEmpty()) return describeCauses();
        return describeCauses().stream().limit(results().approved().isEmpty() ? 1 : 0).toList();
    }

    /// Names the metrics without a column whose worst values tell the settings apart.
    private List<String> describeDifferences() {
        List<Decision.Row> rows = decision.rows();
        List<MetricId> shown = new ArrayList<>(unlimitedMetrics(rows));
        decision.limits().forEach(limit -> shown.add(limit.metric()));
        List<String> differences = new ArrayList<>();
        for (MetricId metric : STATE_METRICS) {
            var sorted =
                    rows.stream()
                            .filter(row -> !Double.isNaN(worstValue(metric, row)))
                            .sorted(Comparator.comparingDouble(row -> worstValue(metric, row)))
                            .toList();
            if (shown.contains(metric) || sorted.isEmpty()) continue;
            Decision.Row best = sorted.getFirst();
            Decision.Row worst = sorted.getLast();
            if (metric.equals(MetricId.CLIENT_OUTAGE)
                    && worstValue(metric, worst) <= MIN_RATIO * worstValue(MetricId.OUTAGE, worst))
                continue;
            if (worstValue(metric, worst)
                    > MIN_RATIO * worstValue(metric, best)
                            + (metric.unit() == Unit.COUNT ? 0 : MIN_MILLIS))
                differences.add(
                        "The worst %s is %s with %s, but %s with %s."
                                .formatted(
                                        metric.unit() == Unit.COUNT
                                                ? "number of " + metric.name()
                                                : metric.name(),
                                        formatWorst(metric, best),
                                        best.label(),
                                        formatWorst(metric, worst),
                                        worst.label()));
        }
        return differences;
    }

    private static double worstValue(MetricId metric, Decision.Row row) {
        return RunRow.worst(metric, row.candidate().rows())
                .filter(reading -> Double.isFinite(reading.high()))
                .map(Reading::seen)
                .orElse(Double.NaN);
    }

    private List<String> describeCauses() {
        Map<String, List<String>> labelsByCause = new LinkedHashMap<>();
        results()
                .variants()
                .forEach(point ->
                        SweepFindings.explain(point)
                                .or(() -> new SweepFindings(results()).describeOwnErrors(point))
                                .ifPresent(cause ->
                                        labelsByCause
                                                .computeIfAbsent(cause, _ -> new ArrayList<>())
                                                .add(point.label())));
        return SweepFindings.toLines(labelsByCause).stream().limit(MAX_CAUSES).toList();
    }

    /// States what the seeds cannot rule out, by the weakest limit of any approved setting.
    private List<String> describeRisk() {
        return results().approved().stream()
                .flatMap(each -> each.cases().stream())
                .flatMap(point ->
                        point.scenario().criteria().limits().stream()
                                .filter(Limit::appliesToEachRun)
                                .map(limit -> Decision.resultOf(point, limit)))
                .flatMap(limit -> limit.evidence().stream())
                .map(LimitResult.Evidence::maxShare)
                .max(Comparator.naturalOrder())
                .map(share ->
                        "Where the limits are met, up to %s %% of all seeds may still exceed one. More seeds narrow this."
                                .formatted(Share.formatPercent(Share.roundUp(share))))
                .stream()
                .toList();
    }

    private boolean rejectsNone() {
        int count = results().candidates().size();
        return count > 1 && decision.recommended().size() == count;
    }

    /// If no setting will do, the advice for the best one says what else to try.
    private List<String> advice() {
        Candidate chosen = decision.best();
        Optional<StudyConclusion> conclusion = chosen.conclusion();
        if (conclusion.isPresent()
                && rejectsNone()
                && chosen.settings().keySet().stream().noneMatch(conclusion.get()::isAbout))
            return List.of(
                    "The study advises no value of %s, because its faults ruled out none."
                            .formatted(String.join(" or ", chosen.settings().keySet())));
        if (conclusion.isPresent() && results().approved().contains(chosen))
            return conclusion
                    .get()
                    .describe(chosen.label(), results().verdict().outcome(), chosen.missesGoal());
        if (!decision.hasLimits() || !decision.recommended().isEmpty()) return List.of();
        return conclusion
                .map(study ->
                        study.describe(
                                chosen.label(), results().verdict().outcome(), chosen.missesGoal()))
                .orElse(List.of());
    }
}
