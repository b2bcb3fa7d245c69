package hearsay.simulations.report;

import hearsay.simulations.answer.ImpliedLimit;
import hearsay.simulations.answer.LimitResult;
import hearsay.simulations.answer.Outcome;
import hearsay.simulations.answer.RunRow;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.check.Invariants;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.check.Unit;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import hearsay.simulations.limit.Aggregate;
import hearsay.simulations.limit.Limit;
import hearsay.simulations.limit.Share;
import hearsay.simulations.metric.MemoryMetrics;
import hearsay.simulations.runner.Candidate;
import hearsay.simulations.runner.Results;
import hearsay.simulations.runner.Variant;
import hearsay.simulations.runner.VariantResults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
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
    record Row(String label, List<Cell> cells, VariantResults worstCase, long worstSeed) {

        String describeWorstRun() {
            String each = worstCase.variant().eachCase();
            return worstCase.runs().isEmpty()
                    ? "-"
                    : (each.isEmpty() ? "" : each + ", ") + "seed " + worstSeed;
        }
    }

    String headline() {
        Verdict verdict = results.verdict();
        if (verdict.limits().isEmpty()) {
            if (!verdict.violated().isEmpty())
                return "Violated: " + String.join(", ", verdict.violated()) + ".";
            return verdict.outcome() == Outcome.PASSED
                    ? "No limit is set, so no setting is recommended. Add one, such as \"worst outage < 10s\"."
                    : verdict.conclusion() + ".";
        }
        List<String> met = results.approved().stream().map(Candidate::label).toList();
        if (results.first().variant().choice().isEmpty())
            return met.isEmpty()
                    ? (verdict.outcome() == Outcome.VIOLATED
                            ? "Some case fails."
                            : "The limits are not shown to be met in every case.")
                    : "All limits are met in every case.";
        if (met.isEmpty()) return "No setting is shown to meet all limits.";
        String choice = "All limits are met by: " + String.join("; ", met) + ".";
        if (verdict.outcome() == Outcome.UNDECIDED && !verdict.rejected().isEmpty())
            return "The sweep does not pass, because of its warnings. " + choice;
        return verdict.outcome() == Outcome.PASSED
                ? choice
                : "The sweep does not pass, because of the runs with other settings. " + choice;
    }

    String format() {
        var table = new Table(headings().toArray(String[]::new));
        for (Row row : rows())
            table.addRow(
                    Stream.of(
                                    List.of(row.label),
                                    row.cells.stream().map(Cell::text).toList(),
                                    List.of(row.describeWorstRun()))
                            .flatMap(List::stream)
                            .toArray(String[]::new));
        var text = new StringBuilder(headline()).append("\n\n").append(table);
        sections()
                .forEach((heading, lines) ->
                        text.append('\n')
                                .append(heading)
                                .append(":\n")
                                .append(String.join("\n", lines).indent(2)));
        return text.toString();
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("headline", headline())
                .put(
                        "approved",
                        results.approved().stream()
                                .map(Candidate::settings)
                                .filter(unused -> !results.verdict().limits().isEmpty())
                                .toList())
                .put("headings", headings())
                .put("rows", rows().stream().map(this::toJson).toList())
                .put("notes", sections());
    }

    private JsonObject toJson(Row row) {
        return new JsonObject()
                .put("label", row.label)
                .put("cells", row.cells.stream().map(Cell::toJson).toList())
                .put("worst", row.describeWorstRun())
                .put("worstRun", commandOf.apply(row.worstCase.variant(), row.worstSeed));
    }

    private List<String> headings() {
        List<String> headings = new ArrayList<>(List.of("setting", "result"));
        limits().forEach(limit -> headings.add(limit.text()));
        headings.add("worst run");
        return headings;
    }

    /// A limit may depend on a swept parameter, so the settings need not have the same ones.
    private List<Limit> limits() {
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
                    return new Row(label, cells, each, run.seed());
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
        return new Row(label, cells, worst, worst.worstSeed(metric));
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

    private static LimitResult resultOf(VariantResults point, Limit limit) {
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
        if (verdict.outcome() == Outcome.PASSED
                && verdict.limits().isEmpty()
                && verdict.hasAllowedFailure()) return new Cell("went wrong", Outcome.UNDECIDED);
        return new Cell(
                switch (verdict.outcome()) {
                    case PASSED ->
                            verdict.limits().isEmpty() ? "invariants held" : "meets all limits";
                    case VIOLATED -> "LIMIT EXCEEDED";
                    case UNDECIDED, INCONCLUSIVE -> verdict.outcome().label();
                },
                verdict.outcome());
    }

    private static Cell describe(LimitResult result) {
        String value =
                result.evidence()
                        .map(shown -> ": " + shown.formatted())
                        .orElse(result.isVacuous() ? ": not needed" : "");
        return new Cell(
                switch (result.outcome()) {
                            case PASSED ->
                                    result.warning().isPresent() ? "met, with a warning" : "met";
                            case VIOLATED -> "EXCEEDED";
                            case UNDECIDED, INCONCLUSIVE -> "undecided";
                        }
                        + value,
                result.outcome());
    }

    private Map<String, List<String>> sections() {
        var findings = new SweepFindings(results);
        Map<String, List<String>> sections = new LinkedHashMap<>();
        sections.put("Problems", findings.problems());
        sections.put(
                "Remaining risk",
                Stream.concat(describeRisks().stream(), findings.warnings().stream()).toList());
        sections.put("Assumptions", findings.assumptions());
        sections.values().removeIf(List::isEmpty);
        return sections;
    }

    /// States what the seeds cannot rule out for each recommended setting, by its weakest limit and
    /// case.
    private List<String> describeRisks() {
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
                labelsByRisk
                        .computeIfAbsent(risk, unused -> new ArrayList<>())
                        .add(candidate.label());
            }
        for (Candidate candidate : results.approved())
            for (MetricId metric : List.of(MetricId.OUTAGE, MetricId.LOST_WRITES))
                describeUnlimited(candidate, metric)
                        .ifPresent(risk ->
                                labelsByRisk
                                        .computeIfAbsent(risk, unused -> new ArrayList<>())
                                        .add(candidate.label()));
        for (Candidate candidate : results.approved())
            SweepFindings.recoveryOf(candidate.cases())
                    .atOtherCapacities()
                    .ifPresent(risk ->
                            labelsByRisk
                                    .computeIfAbsent(risk, unused -> new ArrayList<>())
                                    .add(candidate.label()));
        return SweepFindings.toLines(labelsByRisk);
    }

    /// The price of a recommended setting is often in a metric that has no limit.
    private Optional<String> describeUnlimited(Candidate candidate, MetricId metric) {
        if (limits().isEmpty()
                || limits().stream().anyMatch(limit -> limit.metric().equals(metric)))
            return Optional.empty();
        List<Reading> readings =
                candidate.cases().stream()
                        .flatMap(each -> each.readingsOf(metric).stream())
                        .filter(Reading::hasValue)
                        .toList();
        if (readings.isEmpty()) return Optional.empty();
        Reading worst = Aggregate.MAXIMUM.of(readings);
        if (worst.value() == 0) return Optional.empty();
        Unit unit = metric.unit();
        String amount =
                metric.isNarrow(worst) ? unit.format(worst.value()) : unit.formatRange(worst);
        return Optional.of(
                "no limit covers the %s; at worst: %s.".formatted(metric.name(), amount));
    }
}
