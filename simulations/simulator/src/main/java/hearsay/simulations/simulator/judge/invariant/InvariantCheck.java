package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.Metric;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks one invariant during one run: it observes events and gives a verdict at the end.
///
/// The first violation is kept, and later ones are only counted.
abstract class InvariantCheck {

    private final Invariant invariant;
    private final List<EventKind> subscriptions;
    private final List<Metric> metrics = new ArrayList<>();
    private InvariantResult.@Nullable Violated firstViolation;
    private int violationCount;
    private long evidence;
    private boolean isHiddenByEviction;
    private ScenarioClock clock = ScenarioClock.ZERO;

    InvariantCheck(Invariant invariant, EventKind... subscriptions) {
        this.invariant = invariant;
        this.subscriptions = List.of(subscriptions);
    }

    Invariant invariant() {
        return invariant;
    }

    final void setClock(ScenarioClock scenarioClock) {
        clock = scenarioClock;
    }

    /// Returns the clock for the times in the text of a violation.
    final ScenarioClock clock() {
        return clock;
    }

    /// The kinds of events that a check subscribes to. It receives no others.
    enum EventKind {
        BUS,
        EVENT_LOG,
        OPERATIONS,
        TIME
    }

    final boolean subscribesTo(EventKind kind) {
        return subscriptions.contains(kind);
    }

    /// Called when a bus message is delivered or lost. A lost message has the arrival time
    /// `Long.MAX_VALUE`.
    void onBusMessage(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {}

    /// Called when a heartbeat is delivered that only repeats what its sender has already sent to
    /// some node.
    void onRepeatedHeartbeat(long arrivedNanos, String fromIp, String toIp) {}

    void onLogEntry(EventLogEntry entry) {}

    /// Called when an operation is added to the history.
    void onOperation(Operation operation) {}

    /// Called every 100 ms.
    void onTick(long nanos) {}

    /// Called when the last fault has healed, or at the corresponding time in a run without faults.
    void onHealed(long nanos) {}

    /// Returns the time since which the expected final state has held, with no further change
    /// expected. Returns `Long.MAX_VALUE` if not yet settled, and 0 if the check does not track
    /// this.
    long settledSinceNanos() {
        return 0;
    }

    /// Called at the end of the run, when the system should be quiescent.
    void onEnd(History history, Incidents incidents) {}

    /// Counts one thing that the check has examined, and that could have violated the invariant.
    final void examined() {
        examined(1);
    }

    final void examined(long count) {
        evidence += count;
    }

    /// Reports a violation by the node that logged the entry.
    final void reportViolation(EventLogEntry entry, String text) {
        reportViolation(entry.nanos(), entry.source(), text);
    }

    final void reportViolation(long nanos, String subject, String text) {
        violationCount++;
        if (firstViolation == null)
            firstViolation =
                    new InvariantResult.Violated(invariant, text, clock.nanos(nanos), subject);
    }

    /// Reports something that may be a violation or the effect of an eviction. The invariant then
    /// does not count as held.
    final void reportHiddenByEviction() {
        isHiddenByEviction = true;
    }

    final boolean isViolated() {
        return firstViolation != null;
    }

    final int violationCount() {
        return violationCount;
    }

    final void addMetric(Metric metric) {
        metrics.add(metric);
    }

    final List<Metric> metrics() {
        return List.copyOf(metrics);
    }

    /// Returns the verdict. Valid after [#onEnd].
    InvariantResult verdict() {
        if (firstViolation != null) return firstViolation;
        if (isHiddenByEviction)
            return new InvariantResult.NotObservable(
                    invariant, "a violation cannot be told from the eviction of a key");
        return evidence == 0
                ? new InvariantResult.NotExercised(invariant)
                : new InvariantResult.Satisfied(invariant, evidence);
    }
}
