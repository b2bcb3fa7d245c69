package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.MetricId;
import org.jspecify.annotations.Nullable;

/// Checks that every key is linearizable; see [LinearizabilityChecker].
///
/// Source: Redis Cluster specification, "Write safety": this does not hold with failovers and
/// partitions.
final class LinearizableKeys extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "linearizable",
                    "Without faults, the operations on each key are linearizable.",
                    Severity.VIOLATION_WHILE_CALM);

    /// The smaller step budget used when the result is only a metric.
    private static final long METRIC_BUDGET = 3_000_000;

    private @Nullable String unknown;

    LinearizableKeys() {
        super(INVARIANT);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        boolean isEnforced = incidents.isEmpty();
        var result =
                LinearizabilityChecker.of(
                        history,
                        isEnforced ? LinearizabilityChecker.DEFAULT_BUDGET : METRIC_BUDGET);
        for (var violation : result.violations()) {
            // A later read fixes the order of a list, so the search can fail before the eviction.
            if (history.evictions().mayHaveEvicted(violation.key(), 0, Operation.NEVER)) {
                reportHiddenByEviction();
                continue;
            }
            long nanos = violation.operation().completedNanos();
            reportViolation(
                    nanos,
                    violation.key(),
                    "%s cannot be linearized:\n%s"
                            .formatted(violation.operation(), violation.timeline(clock())));
        }
        if (result.unknown() == null) examined(result.keyCount());
        if (isEnforced) unknown = result.unknown();
        addMetric(MetricId.LINEARIZABILITY_KEYS.of(result.keyCount()));
        addMetric(MetricId.NONLINEARIZABLE_KEYS.of(violationCount()));
    }

    @Override
    InvariantResult verdict() {
        return unknown == null || isViolated()
                ? super.verdict()
                : new InvariantResult.Unknown(invariant(), unknown);
    }
}
