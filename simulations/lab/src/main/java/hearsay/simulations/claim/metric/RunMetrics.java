package hearsay.simulations.claim.metric;

import hearsay.client.demonstration.Entry;
import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.StandardMetrics;
import hearsay.simulations.pattern.SessionLine;
import hearsay.simulations.scenario.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// The metrics of one run of a claim's trial.
///
/// @param measurements metrics that have no value in a run that lacks them, such as the duration of
///   a failover
/// @param tallies metrics of events, which are 0 in a run that lacks them, such as `MOVED errors`
public record RunMetrics(List<Metric> measurements, List<Metric> tallies) {

    /// The kind of entry that a worker [records][hearsay.client.demonstration.Worker#notes] to add
    /// to a counter. The entry's subject becomes the name of a metric.
    public static final String COUNTER_ENTRY = "counts";

    public static RunMetrics of(RunResult run, List<MetricCollector> collectors) {
        List<Metric> measurements = new ArrayList<>(run.metrics());
        List<Metric> tallies = new ArrayList<>(counters(run));
        // A run that counted its lost writes omits the loss details whose value is zero, so add
        // them here.
        if (MetricId.LOST_WRITES.find(run.metrics()).isPresent())
            for (MetricId detail : StandardMetrics.lossDetails())
                if (detail.find(run.metrics()).isEmpty()) measurements.add(detail.of(0));
        for (InvariantResult verdict : run.verdicts()) {
            // An invariant that was not checked has no count, which leaves the claim undecided.
            if (!(verdict instanceof InvariantResult.Satisfied
                    || verdict instanceof InvariantResult.Violated)) continue;
            int violations = verdict instanceof InvariantResult.Violated ? 1 : 0;
            measurements.add(MetricId.violationsOf(verdict.invariant()).of(violations));
        }
        Map<MetricId, Integer> events = new LinkedHashMap<>();
        for (Entry entry : run.history().workerRecords().entries()) {
            events.merge(MetricId.workerEvents(entry.what()), 1, Integer::sum);
            SessionLine line = SessionLine.of(entry).orElse(null);
            if (line == null) continue;
            if (!line.name().isEmpty()) measurements.add(Metric.count(line.name(), entry.number()));
            if (line.isError())
                events.merge(MetricId.count(line.errorCode() + " errors"), 1, Integer::sum);
        }
        events.forEach((id, count) -> tallies.add(id.of(count)));
        for (MetricCollector collector : collectors)
            (collector == MetricCollector.VIOLATIONS ? tallies : measurements)
                    .addAll(collector.collect(run));
        return new RunMetrics(measurements, tallies);
    }

    /// Returns the totals of the workers' counters; see [#COUNTER_ENTRY].
    static List<Metric> counters(RunResult run) {
        Map<String, Long> totals = new LinkedHashMap<>();
        for (Entry entry : run.history().workerRecords().entries())
            if (entry.what().equals(COUNTER_ENTRY))
                totals.merge(entry.of(), entry.number(), Long::sum);
        return totals.entrySet().stream()
                .map(total -> Metric.count(total.getKey(), total.getValue()))
                .toList();
    }

    /// Returns a metric's value, or the last one if there are several. Only names are compared, not
    /// units, because a violation is reported as a duration in runs where it had one, and as a
    /// count in the others.
    OptionalDouble find(MetricId id) {
        return Stream.concat(measurements.stream(), tallies.stream())
                .filter(metric -> metric.name().equals(id.name()))
                .mapToDouble(Metric::value)
                .reduce((earlier, later) -> later);
    }
}
