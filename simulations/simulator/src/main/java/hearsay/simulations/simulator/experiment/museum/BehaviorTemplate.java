package hearsay.simulations.simulator.experiment.museum;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.run.RunResult;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/// A description of a run with metrics in braces: `refuses writes for {outage}`.
public final class BehaviorTemplate {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^}]+)}");

    private final String template;
    private final List<MetricId> placeholders;

    /// @throws IllegalArgumentException if a placeholder is not a metric
    BehaviorTemplate(String template) {
        this.template = template;
        placeholders =
                PLACEHOLDER
                        .matcher(template)
                        .results()
                        .map(name -> parseMetric(name.group(1)))
                        .toList();
    }

    String render(RunResult result) {
        var ids = placeholders.iterator();
        return PLACEHOLDER.matcher(template).replaceAll(_ -> format(ids.next(), result));
    }

    private static String format(MetricId id, RunResult result) {
        OptionalDouble value = value(id, result.metrics(), RunSummary.of(result));
        if (value.isEmpty()) return "(not measured)";
        return id.unit() == Unit.MILLIS
                ? Durations.formatMillis(value.getAsDouble())
                : String.format(Locale.ROOT, "%,.0f", value.getAsDouble());
    }

    static MetricId parseMetric(String name) {
        return StandardMetrics.parse(name)
                .orElseThrow(() -> new IllegalArgumentException("unknown metric '" + name + "'"));
    }

    /// Returns a metric's value in a run. The outage is defined as in the run's summary: the time
    /// for which a shard accepted no writes, or else the slowest write.
    private static OptionalDouble value(MetricId id, List<Metric> metrics, RunSummary summary) {
        if (!id.equals(MetricId.OUTAGE)) return id.find(metrics);
        long nanos =
                summary.outages().isEmpty()
                        ? summary.slowestWriteNanos()
                        : summary.outages().getFirst().nanos();
        return OptionalDouble.of(nanos / 1e6);
    }
}
