package hearsay.simulations.report;

import hearsay.simulations.runner.RunRow;
import hearsay.simulations.answer.Outcome;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import hearsay.simulations.limit.Estimate;
import hearsay.simulations.limit.Limit;
import hearsay.simulations.page.PageData;
import hearsay.simulations.page.RunData;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The answer of a sweep, as text, JSON and a page.
///
/// @param commandOf returns the command that shows the run of some settings and a seed
public record SweepReport(
        Scenario scenario,
        List<SweepPoint> points,
        BiFunction<Map<String, String>, Long, String> commandOf,
        BiFunction<Map<String, String>, Long, Optional<RunResult>> replay,
        String command)
        implements PageData {

    private static final List<MetricId> MAIN_METRICS =
            List.of(
                    MetricId.OUTAGE,
                    MetricId.FAILOVER,
                    MetricId.NEEDLESS_FAILOVERS,
                    MetricId.LOST_WRITES,
                    MetricId.REFUSED_OPERATIONS,
                    MetricId.AVAILABILITY,
                    MetricId.P99_LATENCY);

    /// Returns the metrics of the limits, and the main ones that are not zero in all runs.
    private List<MetricId> metrics() {
        return Stream.concat(
                        points.stream()
                                .flatMap(point -> point.limits().stream())
                                .map(Limit::metric),
                        MAIN_METRICS.stream()
                                .filter(metric ->
                                        points.stream()
                                                .flatMap(point -> point.runs().stream())
                                                .anyMatch(run ->
                                                        run.values()
                                                                        .getOrDefault(
                                                                                metric.name(), 0.0)
                                                                != 0)))
                .distinct()
                .toList();
    }

    private static String headingOf(MetricId metric) {
        return (Estimate.isMedian(metric) ? "median " : "mean ") + metric.title();
    }

    /// Returns the nearest earlier point that differs in one setting.
    private Optional<SweepPoint> baselineOf(int index) {
        Map<String, String> settings = points.get(index).settings();
        return points.subList(0, index).reversed().stream()
                .filter(other ->
                        other.settings().entrySet().stream()
                                        .filter(entry -> !settings.entrySet().contains(entry))
                                        .count()
                                == 1)
                .findFirst();
    }

    private String describeChange(MetricId metric, int index) {
        SweepPoint point = points.get(index);
        return baselineOf(index)
                .filter(baseline ->
                        baseline.estimate(metric).isPresent() && point.estimate(metric).isPresent())
                .map(baseline -> {
                    Estimate change =
                            Estimate.ofChange(
                                    metric, baseline.valuesOf(metric), point.valuesOf(metric));
                    String size =
                            Double.isFinite(change.value())
                                    ? MetricTable.formatNumber(Math.abs(change.value())) + " "
                                    : "";
                    return (change.excludesZero()
                                    ? size + (change.low() > 0 ? "more than " : "less than ")
                                    : "no difference shown from ")
                            + baseline.label();
                })
                .orElse("");
    }

    private static String describeInterval(MetricId metric, Estimate estimate) {
        if (estimate.low() == Double.NEGATIVE_INFINITY) return "needs 6 seeds";
        if (estimate.low() == estimate.high() && !Estimate.isMedian(metric))
            return "all runs equal";
        return MetricTable.formatNumber(Math.max(0, estimate.low()))
                + " to "
                + MetricTable.formatNumber(estimate.high());
    }

    private List<String> cellsOf(MetricId metric, int index) {
        SweepPoint point = points.get(index);
        Optional<Estimate> estimate = point.estimate(metric);
        return List.of(
                point.label(),
                estimate.map(each -> MetricTable.formatNumber(each.value())).orElse("-"),
                estimate.map(each -> describeInterval(metric, each)).orElse("not in every run"),
                Long.toString(point.worstSeed(metric)),
                describeChange(metric, index));
    }

    /// Returns the sentences about the limits and the invariants.
    private List<String> answer() {
        List<String> sentences = new ArrayList<>();
        if (hasLimits()) {
            List<String> met =
                    points.stream()
                            .filter(point -> point.outcome() == Outcome.PASSED)
                            .map(SweepPoint::label)
                            .toList();
            sentences.add(
                    met.isEmpty()
                            ? "No setting is shown to meet all limits."
                            : "All limits are met by: " + String.join("; ", met) + ".");
        }
        for (SweepPoint point : points) {
            for (var result : point.limitResults())
                if (result.outcome() != Outcome.PASSED)
                    sentences.add(point.label() + ": " + result.describe() + ".");
            for (Outcome outcome :
                    List.of(Outcome.VIOLATED, Outcome.UNDECIDED, Outcome.INCONCLUSIVE)) {
                List<RunRow> runs =
                        point.runs().stream().filter(run -> run.outcome() == outcome).toList();
                if (!runs.isEmpty())
                    sentences.add(
                            "%s: %s of %s runs %s, as with seed %s."
                                    .formatted(
                                            point.label(),
                                            runs.size(),
                                            point.runs().size(),
                                            outcome == Outcome.VIOLATED
                                                    ? "violated an invariant"
                                                    : "were " + outcome.label(),
                                            runs.getFirst().seed()));
            }
            long endlessCount =
                    DoubleStream.of(point.valuesOf(MetricId.OUTAGE))
                            .filter(Double::isInfinite)
                            .count();
            if (endlessCount > 0)
                sentences.add(
                        "%s: %s of %s runs ended in an outage."
                                .formatted(point.label(), endlessCount, point.runs().size()));
        }
        return sentences;
    }

    private boolean hasLimits() {
        return !points.getFirst().limits().isEmpty();
    }

    /// Limits pass if some setting meets them all. A problem with the invariants counts at any
    /// setting.
    public Outcome outcome() {
        Outcome best =
                points.stream()
                        .map(SweepPoint::outcome)
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
        return Stream.concat(Stream.of(best), points.stream().map(SweepPoint::outcomeOfRuns))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    @Override
    public String title() {
        return scenario.name();
    }

    @Override
    public String summary() {
        var table = new Table("", "value", "95 % interval", "worst seed", "paired difference");
        for (MetricId metric : metrics()) {
            table.addRow(headingOf(metric));
            for (int i = 0; i < points.size(); i++) {
                String[] cells = cellsOf(metric, i).toArray(String[]::new);
                cells[0] = "  " + cells[0];
                table.addRow(cells);
            }
        }
        SweepPoint first = points.getFirst();
        return table
                + "\n"
                + answer().stream().map(sentence -> sentence + "\n").collect(Collectors.joining())
                + "See a run: "
                + commandOf.apply(first.settings(), first.worstSeed(MetricId.OUTAGE))
                + "\n";
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("answer", answer())
                .put("outcome", outcome().label())
                .put(
                        "points",
                        points.stream()
                                .map(point ->
                                        new JsonObject()
                                                .put("settings", point.settings())
                                                .put("outcome", point.outcome().label())
                                                .put(
                                                        "limits",
                                                        point.limitResults().stream()
                                                                .map(SweepPoint.LimitResult::toJson)
                                                                .toList()))
                                .toList())
                .put(
                        "metrics",
                        metrics().stream()
                                .map(metric ->
                                        new JsonObject()
                                                .put("name", metric.name())
                                                .put("heading", headingOf(metric))
                                                .put(
                                                        "estimates",
                                                        IntStream.range(0, points.size())
                                                                .mapToObj(index ->
                                                                        toJson(metric, index))
                                                                .toList()))
                                .toList());
    }

    private JsonObject toJson(MetricId metric, int index) {
        SweepPoint point = points.get(index);
        Function<Function<Estimate, Double>, Optional<Double>> finite =
                part -> point.estimate(metric).map(part).filter(Double::isFinite);
        return new JsonObject()
                .put("value", finite.apply(Estimate::value).orElse(null))
                .put("low", finite.apply(Estimate::low).orElse(null))
                .put("high", finite.apply(Estimate::high).orElse(null))
                .put("cells", cellsOf(metric, index))
                .put("worstRun", commandOf.apply(point.settings(), point.worstSeed(metric)));
    }

    @Override
    public String json() {
        return PageData.header("sweep", title(), scenario.description(), command)
                .putAll(toJson())
                .put("runs", worstRuns())
                .toString();
    }

    /// Returns the worst run of each point, metric by metric, as far as they fit into a page.
    private List<JsonObject.Raw> worstRuns() {
        Map<String, JsonObject.Raw> runs = new LinkedHashMap<>();
        int budget = SeedsPage.SIZE_BUDGET;
        for (MetricId metric : metrics()) {
            for (SweepPoint point : points) {
                long seed = point.worstSeed(metric);
                String runCommand = commandOf.apply(point.settings(), seed);
                boolean hasFinished =
                        point.runs().stream()
                                .anyMatch(run -> run.seed() == seed && !run.values().isEmpty());
                if (budget <= 0 || !hasFinished || runs.containsKey(runCommand)) continue;
                Optional<RunResult> result = replay.apply(point.settings(), seed);
                if (result.isEmpty()) continue;
                String json = new RunData(result.get(), runCommand).json();
                budget -= json.length();
                runs.put(runCommand, new JsonObject.Raw(json));
            }
        }
        return List.copyOf(runs.values());
    }
}
