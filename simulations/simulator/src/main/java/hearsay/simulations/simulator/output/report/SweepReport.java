package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.page.AnswerData;
import hearsay.simulations.simulator.output.page.PageData;
import hearsay.simulations.simulator.output.page.Question;
import hearsay.simulations.simulator.output.page.RunData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// The answer of a sweep, as text, JSON and a page.
///
/// @param commandOf returns the command that shows the run of a variant with a seed
/// @param command repeats the sweep
public record SweepReport(
        Results results, BiFunction<Variant, Long, String> commandOf, String command)
        implements PageData {

    private static final List<MetricId> MAIN_METRICS =
            List.of(
                    MetricId.OUTAGE,
                    MetricId.FAILOVER,
                    MetricId.NEEDLESS_FAILOVERS,
                    MetricId.LOST_WRITES,
                    MetricId.REFUSED_OPERATIONS,
                    MetricId.AVAILABILITY,
                    MetricId.P99_LATENCY,
                    MetricId.OTHER_SHARDS_OUTAGE);

    @Override
    public String title() {
        return results.first().scenario().name();
    }

    @Override
    public String summary() {
        return text(/* showAll= */ true).footer(describeWorstRun()).toString();
    }

    public Answer answer() {
        return new SweepAnswer(decision(), metrics()).toAnswer();
    }

    public AnswerText text(boolean showAll) {
        var text = new AnswerText(answer(), showAll);
        return showAll ? text.table(estimates()) : text;
    }

    private Table estimates() {
        var table = new Table("", "value", "95 % interval", "worst seed", "paired difference");
        for (MetricId metric : metrics()) {
            table.addRow(PointEstimate.headingOf(metric));
            for (PointEstimate estimate : PointEstimate.of(metric, points())) {
                String[] cells = estimate.cells().toArray(String[]::new);
                cells[0] = "  " + cells[0];
                table.addRow(cells);
            }
        }
        return table;
    }

    /// Returns a line with the command that shows the worst run.
    public String describeWorstRun() {
        Decision.Row worst =
                Collections.max(
                        decision().rows(),
                        Comparator.comparing((Decision.Row row) -> row.cells().getFirst().outcome())
                                .thenComparingInt(row -> row.candidate().harms().size()));
        return "See a run: " + commandOf.apply(worst.worstCase().variant(), worst.worstSeed());
    }

    public JsonObject toJson() {
        Verdict verdict = results.verdict();
        return new JsonObject()
                .put("scenario", title())
                .put("answer", sentences())
                .put("decision", decision().toJson())
                .put("outcome", verdict.outcome().label())
                .put("result", verdict.toJson())
                .put("points", points().stream().map(SweepReport::toJson).toList())
                .put("metrics", metrics().stream().map(this::toJson).toList());
    }

    @Override
    public String json() {
        return PageData.header("sweep", title(), results.first().scenario().description(), command)
                .putAll(toJson())
                .put("which", "seeds " + results.first().variant().seeds())
                .put(AnswerData.MEMBER, AnswerData.of(answer()))
                .put(
                        "plots",
                        plottedMetrics().stream()
                                .map(metric -> SweepPlot.toJson(metric, points()))
                                .toList())
                .put("axis", SweepPlot.axisOf(points()))
                .put("runs", worstRuns())
                .toString();
    }

    private Decision decision() {
        return new Decision(results, commandOf);
    }

    private List<VariantResults> points() {
        return results.variants();
    }

    private List<String> sentences() {
        List<String> sentences = new ArrayList<>(List.of(decision().headline()));
        sentences.addAll(answer().warnings());
        for (VariantResults point : points())
            Stream.concat(
                            point.verdict().limits().stream().map(LimitResult::describe),
                            SweepFindings.describeProblems(point).stream())
                    .forEach(sentence -> sentences.add(point.label() + ": " + sentence));
        return sentences;
    }

    /// Returns the metrics of the limits, and the main ones that are not zero in all runs.
    private List<MetricId> metrics() {
        var limited =
                points().stream()
                        .flatMap(point -> point.scenario().criteria().limits().stream())
                        .map(Limit::metric);
        boolean limitsMemory =
                points().stream().anyMatch(point -> point.scenario().world().limitsMemory());
        var main =
                Stream.concat(
                        Stream.concat(
                                Stream.of(MetricId.RECOVERY_TIME, MetricId.CAPACITY_MARGIN),
                                MAIN_METRICS.stream()),
                        limitsMemory
                                ? Stream.of(MetricId.PEAK_MEMORY_SHARE, MetricId.PEAK_MEMORY)
                                : Stream.empty());
        return Stream.concat(limited, main.filter(this::isWorthShowing)).distinct().toList();
    }

    /// Puts first what the question is about, and then what a setting may cost.
    private List<MetricId> plottedMetrics() {
        List<MetricId> shown = metrics();
        List<MetricId> ordered = new ArrayList<>();
        points().forEach(point -> ordered.addAll(new Question(point.scenario()).metrics()));
        ordered.addAll(List.of(MetricId.LOST_WRITES, MetricId.OUTAGE));
        ordered.addAll(shown);
        return ordered.stream().filter(shown::contains).distinct().toList();
    }

    private boolean isWorthShowing(MetricId metric) {
        // The availabilities of runs with different lengths cannot be compared.
        if (metric.equals(MetricId.AVAILABILITY)
                && results.first().scenario().schedule().healthyTime().isPresent()) return false;
        return points().stream()
                .flatMap(point -> point.rows().stream())
                .mapToDouble(row -> row.readings().valueOf(metric))
                .anyMatch(value ->
                        value > 0 || (value == 0 && metric.equals(MetricId.CAPACITY_MARGIN)));
    }

    private static JsonObject toJson(VariantResults point) {
        return new JsonObject()
                .put("settings", point.variant().settings())
                .put("outcome", point.verdict().outcome().label())
                .put("limits", point.verdict().limitsJson())
                .put("runs", point.runs().size())
                .put("result", point.verdict().toJson());
    }

    private JsonObject toJson(MetricId metric) {
        List<JsonObject> estimates =
                PointEstimate.of(metric, points()).stream()
                        .map(each ->
                                each.toJson()
                                        .put("worstRun", worstRunCommand(each.point(), metric)))
                        .toList();
        return new JsonObject()
                .put("name", metric.name())
                .put("heading", PointEstimate.headingOf(metric))
                .put("estimates", estimates);
    }

    private String worstRunCommand(VariantResults point, MetricId metric) {
        return commandOf.apply(point.variant(), point.worstSeed(metric));
    }

    /// Returns the worst run of each setting, and then of each point and metric, as far as they fit
    /// into a page.
    private List<JsonObject.Raw> worstRuns() {
        record Run(VariantResults point, long seed) {}
        Set<Run> wanted = new LinkedHashSet<>();
        decision().rows().forEach(row -> wanted.add(new Run(row.worstCase(), row.worstSeed())));
        for (MetricId metric : metrics())
            points().forEach(point -> wanted.add(new Run(point, point.worstSeed(metric))));
        List<JsonObject.Raw> runs = new ArrayList<>();
        int budget = SeedsPage.SIZE_BUDGET;
        for (Run run : wanted) {
            Variant variant = run.point.variant();
            boolean hasFinished =
                    run.point.runs().stream()
                            .anyMatch(each ->
                                    each.seed() == run.seed && each.runSummary().isPresent());
            if (budget <= 0 || !hasFinished || !variant.isInVirtualTime()) continue;
            String json =
                    RunData.ofOne(run.point, run.seed, commandOf.apply(variant, run.seed)).json();
            budget -= json.length();
            runs.add(new JsonObject.Raw(json));
        }
        return runs;
    }
}
