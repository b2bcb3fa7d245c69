package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.RunRow;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.judge.limit.Estimate;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.doubt.Settlement;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/// The runs of one variant in the order of their seeds, and the verdict on them.
public final class VariantResults {

    private final Variant variant;
    private final List<SeedResult> runs;
    private final List<RunRow> rows;
    private final Verdict verdict;

    public VariantResults(Variant variant, Collection<SeedResult> runs) {
        this(variant, runs, Settlement.NONE);
    }

    /// @param settlement the answers of second runs to the doubts
    public VariantResults(Variant variant, Collection<SeedResult> runs, Settlement settlement) {
        this.variant = variant;
        this.runs = List.copyOf(runs);
        rows = runs.stream().map(SeedResult::toRow).toList();
        verdict =
                Verdict.ofRuns(
                        runs.stream().map(SeedResult::verdict).toList(),
                        rows,
                        variant.seeds().count(),
                        variant.scenario(),
                        settlement);
    }

    private VariantResults(
            Variant variant, List<SeedResult> runs, List<RunRow> rows, Verdict verdict) {
        this.variant = variant;
        this.verdict = verdict;
        this.runs = runs;
        this.rows = rows;
    }

    VariantResults withoutRuns() {
        return new VariantResults(variant, List.of(), List.of(), verdict);
    }

    VariantResults amongCases(Verdict allCases) {
        return new VariantResults(variant, runs, rows, verdict.amongCases(allCases));
    }

    /// Judges finished runs of one scenario with consecutive seeds.
    public static VariantResults of(List<RunResult> runs) {
        RunResult first = runs.getFirst();
        return new VariantResults(
                Variant.of(first.scenario(), SeedRange.of(first.seed(), runs.size())),
                runs.stream().map(SeedResult::of).toList(),
                first.settlement());
    }

    public Variant variant() {
        return variant;
    }

    public Scenario scenario() {
        return variant.scenario();
    }

    public String label() {
        return variant.label();
    }

    public List<SeedResult> runs() {
        return runs;
    }

    public List<RunRow> rows() {
        return rows;
    }

    public Verdict verdict() {
        return verdict;
    }

    public List<List<Metric>> metrics() {
        return runs.stream().map(SeedResult::metrics).toList();
    }

    public Answer answer() {
        return Answer.of(scenario(), verdict, summaries(), rows);
    }

    /// Returns the first run that violated an invariant, or else one that left one undecided.
    public Optional<SeedResult> firstFailure() {
        return runs.stream()
                .filter(run -> !run.failedVerdicts().isEmpty())
                .max(Comparator.comparing(run -> run.verdict().outcome()));
    }

    /// Returns the summaries of the runs that reached their end.
    public List<RunSummary> summaries() {
        return runs.stream().flatMap(run -> run.runSummary().stream()).toList();
    }

    /// Returns NaN for a run that has not measured the metric.
    public double[] valuesOf(MetricId metric) {
        return rows.stream().mapToDouble(row -> row.valueOf(metric)).toArray();
    }

    /// Leaves out the runs that needed no failover, if the metric is the time of one.
    public double[] neededValuesOf(MetricId metric) {
        return rows.stream()
                .filter(row -> row.reading(metric).needed())
                .mapToDouble(row -> row.valueOf(metric))
                .toArray();
    }

    /// Returns the readings of the runs that needed what the metric times.
    public List<Reading> readingsOf(MetricId metric) {
        return rows.stream().map(row -> row.reading(metric)).filter(Reading::needed).toList();
    }

    /// Is empty unless every run has measured the metric, because those that have not may be the
    /// worst.
    public Optional<Estimate> estimate(MetricId metric) {
        double[] values = neededValuesOf(metric);
        boolean isComplete =
                values.length > 0
                        && rows.size() == variant.seeds().count()
                        && DoubleStream.of(values).noneMatch(Double::isNaN);
        return isComplete ? Optional.of(Estimate.of(metric, values)) : Optional.empty();
    }

    public long worstSeed(MetricId metric) {
        int sign = metric.isLowWorse() ? -1 : 1;
        return rows.stream()
                .filter(row -> row.reading(metric).needed())
                .max(Comparator.comparingDouble(row -> sign * row.valueOf(metric)))
                .map(RunRow::seed)
                .orElse(variant.seeds().from());
    }
}
