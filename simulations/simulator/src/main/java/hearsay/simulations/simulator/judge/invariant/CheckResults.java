package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.metric.Metric;
import java.util.List;

/// The verdicts and metrics of a run.
///
/// @param verdicts one per checked invariant, in registration order
public record CheckResults(List<InvariantResult> verdicts, List<Metric> metrics) {

    public CheckResults {
        verdicts = List.copyOf(verdicts);
        metrics = List.copyOf(metrics);
    }
}
