package hearsay.simulations.report;

import java.util.ArrayList;
import java.util.function.BiFunction;
import hearsay.simulations.check.Invariants;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.limit.Limit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.answer.Outcome;
import hearsay.simulations.page.PageData;
import hearsay.simulations.runner.Results;
import hearsay.simulations.page.RunData;
import hearsay.simulations.runner.SeedResult;
import java.util.stream.Stream;
import hearsay.simulations.console.Table;
import hearsay.simulations.runner.Variant;
import hearsay.simulations.runner.VariantResults;
import hearsay.simulations.answer.Verdict;

/// The answer of a sweep, as text, JSON and a page.
///
/// @param commandOf returns the command that shows the run of a variant with a seed
/// @param command repeats the sweep
public record SweepReport(Results results, BiFunction<Variant, Long, String> commandOf, String command) implements PageData {

    private static final List<MetricId> MAIN_METRICS = List.of(MetricId.OUTAGE, MetricId.FAILOVER, MetricId.NEEDLESS_FAILOVERS, MetricId.LOST_WRITES, MetricId.REFUSED_OPERATIONS, MetricId.AVAILABILITY, MetricId.P99_LATENCY);

    @Override
    public String title() {
        return results.first().scenario().name();
    }

    @Override
    public String summary() {
        var table = new Table("", "value", "95 % interval", "worst seed", "paired difference");
        for (MetricId metric : metrics()) {
            table.addRow(PointEstimate.headingOf(metric));
            for (PointEstimate estimate : PointEstimate.of(metric, points())) {
                String[] cells = estimate.cells().toArray(String[]::new);
                cells[0] = "  " + cells[0];
                table.addRow(cells);
            }
        }
        var text = new StringBuilder();
        answer().forEach(sentence -> text.append(sentence).append('\n'));
        return text + "\n" + table + "\nSee a run: " + worstRunCommand(results.first(), MetricId.OUTAGE) + "\n";
    }

    public JsonObject toJson() {
        Verdict verdict = results.verdict();
        return new JsonObject()
                .put("story", title())
                .put("answer", answer())
                .put("outcome", verdict.outcome().label())
                .put("result", verdict.toJson())
                .put("points", points().stream().map(SweepReport::toJson).toList())
                .put("metrics", metrics().stream().map(this::toJson).toList());
    }

    @Override
    public String json() {
        return PageData.header("sweep", title(), results.first().scenario().description(), command).putAll(toJson()).put("runs", worstRuns()).toString();
    }

    /// Names the settings that the scenario cannot tell apart.
    public List<String> warnings() {
        Map<List<Long>, List<String>> labelsByHashes = new LinkedHashMap<>();
        for (VariantResults point : points()) {
            List<Long> hashes = point.runs().stream().map(SeedResult::hash).filter(hash -> hash != 0).toList();
            if (!hashes.isEmpty() && point.variant().isInVirtualTime()) labelsByHashes.computeIfAbsent(hashes, unused -> new ArrayList<>()).add(point.label());
        }
        return labelsByHashes.values().stream().filter(labels -> labels.size() > 1)
                .map(labels -> "Warning: %s give identical runs, so this experiment does not test their difference.".formatted(String.join(" and ", labels))).toList();
    }

    private List<VariantResults> points() {
        return results.variants();
    }

    private List<String> answer() {
        List<String> sentences = new ArrayList<>(List.of(headline()));
        sentences.addAll(warnings());
        for (VariantResults point : points())
            for (String sentence : point.verdict().addLimitsTo(describeProblems(point))) sentences.add(point.label() + ": " + sentence);
        points().stream().flatMap(point -> point.runs().stream()).flatMap(run -> run.runSummary().stream()).flatMap(summary -> summary.caveats().stream()).distinct().forEach(sentences::add);
        return sentences;
    }

    private String headline() {
        Verdict verdict = results.verdict();
        if (verdict.limits().isEmpty())
            return (verdict.violated().isEmpty() ? (verdict.gaps().isEmpty() ? verdict.counts() : verdict.conclusion()) : "Violated: " + String.join(", ", verdict.violated())) + ".";
        List<String> met = points().stream().filter(point -> point.verdict().outcome() == Outcome.PASSED).map(VariantResults::label).toList();
        if (met.isEmpty()) return "No setting is shown to meet all limits.";
        String choice = "All limits are met by: " + String.join("; ", met) + ".";
        return verdict.outcome() == Outcome.PASSED ? choice : "The sweep does not pass, because of the runs with other settings. " + choice;
    }

    private static List<String> describeProblems(VariantResults point) {
        Map<String, List<Long>> seedsByProblem = new LinkedHashMap<>();
        for (SeedResult run : point.runs())
            for (String problem : problemsOf(run.verdict())) seedsByProblem.computeIfAbsent(problem, unused -> new ArrayList<>()).add(run.seed());
        List<String> sentences = new ArrayList<>();
        seedsByProblem.forEach((problem, seeds) -> sentences.add("%s of %s runs %s, as with seed %s.".formatted(seeds.size(), point.runs().size(), problem, seeds.getFirst())));
        if (!point.verdict().gaps().isEmpty()) sentences.add(point.verdict().gaps().getLast());
        return sentences;
    }

    private static List<String> problemsOf(Verdict run) {
        List<String> problems = new ArrayList<>();
        for (String name : run.violated()) problems.add(name.equals(Invariants.STEPS.name()) ? "failed a step" : "violated the invariant " + name);
        if (problems.isEmpty() && run.outcome() != Outcome.PASSED) problems.add("were " + run.outcome().label());
        if (run.endsInOutage()) problems.add("ended in an outage");
        else if (run.hasAllowedFailure()) problems.add("went wrong in a way that the invariants allow");
        return problems;
    }

    /// Returns the metrics of the limits, and the main ones that are not zero in all runs.
    private List<MetricId> metrics() {
        var limited = points().stream().flatMap(point -> point.scenario().criteria().limits().stream()).map(Limit::metric);
        return Stream.concat(limited, MAIN_METRICS.stream().filter(this::isEverNonZero)).distinct().toList();
    }

    private boolean isEverNonZero(MetricId metric) {
        return points().stream().flatMap(point -> point.rows().stream()).anyMatch(row -> row.values().getOrDefault(metric.name(), 0.0) != 0);
    }

    private static JsonObject toJson(VariantResults point) {
        return new JsonObject().put("settings", point.variant().settings()).put("outcome", point.verdict().outcome().label()).put("limits", point.verdict().limitsJson()).put("runs", point.runs().size()).put("result", point.verdict().toJson());
    }

    private JsonObject toJson(MetricId metric) {
        List<JsonObject> estimates = PointEstimate.of(metric, points()).stream().map(each -> each.toJson().put("worstRun", worstRunCommand(each.point(), metric))).toList();
        return new JsonObject().put("name", metric.name()).put("heading", PointEstimate.headingOf(metric)).put("estimates", estimates);
    }

    private String worstRunCommand(VariantResults point, MetricId metric) {
        return commandOf.apply(point.variant(), point.worstSeed(metric));
    }

    /// Returns the worst run of each point, metric by metric, as far as they fit into a page.
    private List<JsonObject.Raw> worstRuns() {
        Map<String, JsonObject.Raw> runs = new LinkedHashMap<>();
        int budget = SeedsPage.SIZE_BUDGET;
        for (MetricId metric : metrics())
            for (VariantResults point : points()) {
                long seed = point.worstSeed(metric);
                String runCommand = worstRunCommand(point, metric);
                boolean hasFinished = point.runs().stream().anyMatch(run -> run.seed() == seed && run.runSummary().isPresent());
                if (budget <= 0 || !hasFinished || !point.variant().isInVirtualTime() || runs.containsKey(runCommand)) continue;
                String json = new RunData(point.variant().replay(seed), runCommand).json();
                budget -= json.length();
                runs.put(runCommand, new JsonObject.Raw(json));
            }
        return List.copyOf(runs.values());
    }
}
