package hearsay.simulations.experiment.compare;

import hearsay.simulations.campaign.SeedResult;
import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.run.sample.MedianConfidenceInterval;
import hearsay.simulations.statistics.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The results of one scenario on the model and on the binary that it imitates. The two draw their
/// random numbers differently, so only distributions can be compared, not single seeds.
record ModelComparison(List<SeedResult> model, List<SeedResult> real) {

    private static final List<MetricId> METRICS = List.of(MetricId.OUTAGE, MetricId.LOST_WRITES);

    private static final double TOLERANCE = 0.1;

    /// Returns the median on the model and on the binary, such as `3900 / 3850`.
    String formatMedians(MetricId metric) {
        return format(valuesOf(model, metric)) + " / " + format(valuesOf(real, metric));
    }

    private static String format(List<Double> values) {
        return values.isEmpty() ? "-" : Long.toString(Math.round(Sample.of(values).median()));
    }

    /// Describes each problem that only one side has, and each median that differs by more than 10
    /// %.
    List<String> differences() {
        var differences = new ArrayList<String>();
        var ofModel = problemsOf(model);
        var ofReal = problemsOf(real);
        ofModel.forEach((problem, seed) -> {
            if (!ofReal.containsKey(problem))
                differences.add("only on the model: %s (seed %s)".formatted(problem, seed));
        });
        ofReal.forEach((problem, seed) -> {
            if (!ofModel.containsKey(problem))
                differences.add("only on the binary: %s (seed %s)".formatted(problem, seed));
        });
        if (Stream.concat(model.stream(), real.stream())
                .allMatch(result -> result.metrics().isEmpty()))
            differences.add("no run has finished");
        for (MetricId metric : METRICS) compare(metric).ifPresent(differences::add);
        return differences;
    }

    /// Returns the lowest seed of each problem.
    private static SortedMap<String, Long> problemsOf(List<SeedResult> results) {
        var problems = new TreeMap<String, Long>();
        for (var result : results) {
            for (var verdict : result.failedVerdicts())
                problems.merge(
                        verdict.invariant().name()
                                + (verdict instanceof InvariantResult.Violated
                                        ? " is violated"
                                        : " is undecided"),
                        result.seed(),
                        Math::min);
            if (result.isInconclusive())
                problems.merge("an inconclusive run", result.seed(), Math::min);
        }
        return problems;
    }

    private Optional<String> compare(MetricId metric) {
        List<Double> ours = valuesOf(model, metric);
        List<Double> theirs = valuesOf(real, metric);
        if (ours.isEmpty() && theirs.isEmpty()) return Optional.empty();
        if (ours.isEmpty() || theirs.isEmpty())
            return Optional.of(metric.name() + " is measured on one side only");
        double expected = Sample.of(theirs).median();
        if (Math.abs(Sample.of(ours).median() - expected) <= TOLERANCE * expected)
            return Optional.empty();
        return Optional.of(
                metric.name() + (intervalsOverlap(ours, theirs) ? " (may be sampling error)" : ""));
    }

    private static boolean intervalsOverlap(List<Double> ours, List<Double> theirs) {
        var first = MedianConfidenceInterval.of(ours).orElse(null);
        var second = MedianConfidenceInterval.of(theirs).orElse(null);
        return first == null
                || second == null
                || (first.lower() <= second.to() && second.lower() <= first.to());
    }

    private static List<Double> valuesOf(List<SeedResult> results, MetricId metric) {
        return results.stream()
                .flatMapToDouble(result -> metric.find(result.metrics()).stream())
                .boxed()
                .toList();
    }
}
