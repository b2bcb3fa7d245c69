package hearsay.simulations.limit;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.StandardMetrics;
import hearsay.simulations.statistics.Sample;
import hearsay.simulations.syntax.SpellingSuggester;
import java.util.Optional;
import java.util.stream.DoubleStream;

/// A bound that the runs of a scenario must meet.
///
/// @param text as it was written
public record Limit(String text, Aggregate aggregate, MetricId metric, Bound bound) {

    /// @throws IllegalArgumentException if the text is not a bound on a standard metric
    public static Limit parse(String text) {
        Bound bound = Bound.parse(text);
        String name = "";
        for (Aggregate aggregate : Aggregate.candidatesFor(bound.metric())) {
            name = bound.metric().substring(aggregate.prefix().length());
            MetricId metric = StandardMetrics.parse(name).orElse(null);
            if (metric == null) continue;
            if (!bound.unit().isEmpty() && !bound.unit().equals(metric.unit()))
                throw new IllegalArgumentException(
                        "'%s' has the wrong unit for %s".formatted(text, metric.title()));
            return new Limit(text.strip(), aggregate, metric, bound);
        }
        throw new IllegalArgumentException(
                "unknown metric '%s'; expected %s"
                        .formatted(
                                name,
                                SpellingSuggester.formatChoices(name, StandardMetrics.names())));
    }

    /// Returns why these runs cannot decide the limit; empty if they can.
    ///
    /// @param values NaN for a run that has not measured the metric
    public Optional<String> whyUndecided(double[] values) {
        long missingCount = DoubleStream.of(values).filter(Double::isNaN).count();
        if (missingCount > 0)
            return Optional.of(
                    "%s of %s runs did not measure it".formatted(missingCount, values.length));
        return values.length < aggregate.minRunCount()
                ? Optional.of(
                        "it needs at least %s seeds, but had %s"
                                .formatted(aggregate.minRunCount(), values.length))
                : Optional.empty();
    }

    public double measure(double[] values) {
        return aggregate.of(Sample.of(values));
    }
}
