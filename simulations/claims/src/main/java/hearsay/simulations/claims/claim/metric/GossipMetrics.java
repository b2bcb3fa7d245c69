package hearsay.simulations.claims.claim.metric;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.load.pattern.SessionLine;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.step.StepReport;
import java.util.ArrayList;
import java.util.List;

/// Metrics of failure detection, and of the speed and cost of gossip.
final class GossipMetrics {

    static final MetricId FIRST_SUSPICION = MetricId.millis("from the crash to the first PFAIL");
    static final MetricId AGREEMENT = MetricId.millis("from the first PFAIL to FAIL");
    static final MetricId FAIL_SPREAD = MetricId.millis("from the first FAIL to the last");
    static final MetricId SUSPECTING_NODES = MetricId.count("nodes with PFAIL");
    static final MetricId CONVINCED_NODES = MetricId.count("nodes with FAIL");
    static final MetricId LAST_STEP = MetricId.millis("duration of the last step");
    static final MetricId COUNTER_RATE = MetricId.count("increase per minute");

    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_MINUTE = 60e9;

    private GossipMetrics() {}

    /// Measures the phases from the first crash until every node has marked a peer as failed.
    static List<Metric> failureDetection(RunResult run) {
        List<Span<?>> changes = run.service().changes();
        List<Span<?>> crashes = inState(StateKind.DOWN, changes);
        List<Span<?>> suspicions = inState(StateKind.SUSPECTS, changes);
        List<Span<?>> failures = inState(StateKind.CONVICTS, changes);
        List<Metric> metrics = new ArrayList<>();
        metrics.add(CONVINCED_NODES.of(countNodes(failures)));
        if (!failures.isEmpty())
            metrics.add(FAIL_SPREAD.of(millisBetween(failures.getFirst(), failures.getLast())));
        // A real server need not log its suspicions.
        if (crashes.isEmpty() || suspicions.isEmpty()) return metrics;
        metrics.add(SUSPECTING_NODES.of(countNodes(suspicions)));
        metrics.add(FIRST_SUSPICION.of(millisBetween(crashes.getFirst(), suspicions.getFirst())));
        if (!failures.isEmpty())
            metrics.add(AGREEMENT.of(millisBetween(suspicions.getFirst(), failures.getFirst())));
        return metrics;
    }

    /// Measures how long the last step waited after the one before it.
    static List<Metric> lastStep(RunResult run) {
        List<StepReport.Result> steps = run.steps().results();
        if (steps.size() < 2 || run.steps().failure().isPresent()) return List.of();
        long nanos = steps.getLast().nanos() - steps.get(steps.size() - 2).nanos();
        return List.of(LAST_STEP.of(nanos / NANOS_PER_MILLI));
    }

    /// Measures the growth of a counter between the first and the last named line of a
    /// conversation.
    static List<Metric> counterRate(RunResult run) {
        var readings =
                run.history().workerRecords().entries().stream()
                        .filter(entry ->
                                SessionLine.of(entry)
                                        .filter(line -> !line.name().isEmpty())
                                        .isPresent())
                        .toList();
        if (readings.size() < 2) return List.of();
        var first = readings.getFirst();
        var last = readings.getLast();
        double minutes = (last.untilNanos() - first.untilNanos()) / NANOS_PER_MINUTE;
        return List.of(COUNTER_RATE.of(Math.round((last.number() - first.number()) / minutes)));
    }

    private static List<Span<?>> inState(StateKind state, List<Span<?>> changes) {
        return changes.stream().filter(change -> change.kind() == state).toList();
    }

    private static long countNodes(List<Span<?>> changes) {
        return changes.stream().map(Span::subject).distinct().count();
    }

    private static double millisBetween(Span<?> earlier, Span<?> later) {
        return (later.fromNanos() - earlier.fromNanos()) / NANOS_PER_MILLI;
    }
}
