package hearsay.simulations.claims.claim.metric;

import hearsay.client.demonstration.Entry;
import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.Evidence;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.load.pattern.SessionLine;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The metrics of one run of a claim's trial.
///
/// @param measurements metrics that have no value in a run that lacks them, such as the duration of
///   a failover
/// @param tallies metrics of events, which are 0 in a run that lacks them, such as `MOVED errors`
/// @param standard the readings of the metrics that a limit can name
public record RunMetrics(List<Metric> measurements, List<Metric> tallies, Readings standard) {

    /// Creates the metrics of a direct measurement, which lacks no evidence.
    public RunMetrics(List<Metric> measurements, List<Metric> tallies) {
        this(measurements, tallies, new Readings(measurements, List.of(Evidence.values())));
    }

    /// The kind of entry that a worker [records][hearsay.client.demonstration.Worker#notes] to add
    /// to a counter. The entry's subject becomes the name of a metric.
    public static final String COUNTER_ENTRY = "counts";

    public static RunMetrics of(
            RunResult run, Readings standard, List<MetricCollector> collectors) {
        List<Metric> measurements = new ArrayList<>(run.metrics());
        List<Metric> tallies = new ArrayList<>(counters(run));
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
        return new RunMetrics(measurements, tallies, standard);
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

    /// Returns a metric's reading, or the last one if there are several. Only names are compared,
    /// because a violation is reported as a duration in runs where it had one, and as a count in
    /// the others. Is empty if the run lacks a metric that the claim defines for itself.
    Optional<Reading> find(MetricId id) {
        List<Metric> found =
                Stream.concat(measurements.stream(), tallies.stream())
                        .filter(metric -> metric.name().equals(id.name()))
                        .toList();
        boolean isOwn = found.size() > (standard.has(id) ? 1 : 0);
        if (!isOwn && StandardMetrics.parse(id.name()).isPresent())
            return Optional.of(standard.of(id));
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getLast().reading());
    }
}
