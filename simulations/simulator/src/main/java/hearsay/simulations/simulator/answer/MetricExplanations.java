package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.List;

/// Explains why an invariant is not violated although a metric seems to contradict it.
public final class MetricExplanations {

    private record Explanation(MetricId metric, Invariant invariant, String reason) {}

    private static final List<Explanation> EXPLANATIONS =
            List.of(
                    new Explanation(
                            MetricId.NONLINEARIZABLE_KEYS,
                            Invariants.LINEARIZABLE,
                            "Redis is linearizable only without faults"),
                    new Explanation(
                            MetricId.violationsOf(Invariants.LINEARIZABLE.name()),
                            Invariants.LINEARIZABLE,
                            "this run had faults, which excuse them"),
                    new Explanation(
                            MetricId.LOST_WRITES,
                            Invariants.ACKNOWLEDGED_WRITES,
                            "Redis may lose writes in a failover or a crash"),
                    new Explanation(
                            MetricId.COUNTER_REGRESSIONS,
                            Invariants.MONOTONIC_COUNTERS,
                            "no counter decreased for one client at one master"),
                    new Explanation(
                            MetricId.REDELIVERIES,
                            Invariants.STREAM_DELIVERIES,
                            "a failover may lose the record of a delivery"),
                    new Explanation(
                            MetricId.FORGOTTEN_EPOCHS,
                            Invariants.MONOTONIC_EPOCHS,
                            "a node need not save an epoch that it only learned from others"),
                    new Explanation(
                            MetricId.SLOT_CONFLICTS,
                            Invariants.ONE_OWNER_PER_SLOT,
                            "CLUSTER FAILOVER TAKEOVER may do that"),
                    new Explanation(
                            MetricId.LOST_CONFIRMED_WRITES,
                            Invariants.WAIT_IS_ACCURATE,
                            "WAIT counts replicas, and cannot keep a failover or a crash from losing a write"));

    private MetricExplanations() {}

    /// @return a sentence without its final period; empty if there is nothing to explain
    public static String explain(Metric metric, List<InvariantResult> verdicts) {
        if (metric.value() == 0) return "";
        for (Explanation explanation : EXPLANATIONS) {
            if (!explanation.metric.equals(metric.id())) continue;
            for (InvariantResult result : verdicts) {
                if (!result.invariant().equals(explanation.invariant) || result.isFailure())
                    continue;
                return result instanceof InvariantResult.NotObservable hidden
                        ? "cannot tell whether this is a violation: " + hidden.reason()
                        : explanation.reason + ", so this is no violation";
            }
        }
        return "";
    }
}
