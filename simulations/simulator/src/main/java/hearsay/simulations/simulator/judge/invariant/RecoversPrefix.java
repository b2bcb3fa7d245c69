package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.status.Durability.PersistenceMode;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.WriteAccounting;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// Checks that a master recovers a prefix of its executed writes after a crash:
///
/// ```
///   executed   a b c d e f | crash
///   loaded     a b c d           only the last writes are lost
///   never      a b   d           c was acknowledged before d was invoked
/// ```
///
/// Uses list and set elements, because the final read shows exactly which of them survived.
final class RecoversPrefix extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "no-gaps",
                    "After a crash, a master recovers a prefix of its writes: if a write survives, so"
                            + " does every write that was acknowledged before it began.");

    private final InvariantContext context;

    RecoversPrefix(InvariantContext context) {
        super(INVARIANT);
        this.context = context;
    }

    /// One incarnation of a node, identified by the time of its crash.
    private record Incarnation(String node, long crash) {}

    @Override
    void onEnd(History history, Incidents incidents) {
        if (!context.anyDurability(each -> each.mode() != PersistenceMode.NOT)) return;
        var accounting = WriteAccounting.of(history);
        Map<Incarnation, Operation> firstLost = new HashMap<>(); // never iterated
        for (var write : accounting.evictedOrLostWrites())
            if (isElementWrite(write)
                    && incidents.crashBeforeReload(
                                    write, context.durabilityOf(write.node()), history)
                            != null) reportHiddenByEviction();
        for (var lostWrite : accounting.lostWrites()) {
            if (!isElementWrite(lostWrite)) continue;
            if (context.durabilityOf(lostWrite.node()).mode() == PersistenceMode.NOT) continue;
            var crash =
                    incidents.crashBeforeReload(
                            lostWrite, context.durabilityOf(lostWrite.node()), history);
            if (crash == null) continue;
            firstLost.merge(
                    new Incarnation(lostWrite.node(), crash.nanos()),
                    lostWrite,
                    RecoversPrefix::earlier);
        }

        for (var survivingWrite : accounting.survivingWrites()) {
            var crash =
                    incidents.crashBeforeReload(
                            survivingWrite, context.durabilityOf(survivingWrite.node()), history);
            if (crash == null) continue;
            examined();
            var lostWrite = firstLost.get(new Incarnation(survivingWrite.node(), crash.nanos()));
            if (lostWrite == null || lostWrite.completedNanos() >= survivingWrite.invokedNanos())
                continue;
            if (hasUnansweredAttempt(survivingWrite, history)) continue;
            reportViolation(
                    lostWrite.completedNanos(),
                    lostWrite.node(),
                    String.format(
                            Locale.ROOT,
                            "%s was lost but %s survived, although it began %.3f ms after the first was acknowledged",
                            lostWrite,
                            survivingWrite,
                            (survivingWrite.invokedNanos() - lostWrite.completedNanos()) / 1e6));
        }
    }

    /// Such an attempt may have added the element at any time.
    private static boolean hasUnansweredAttempt(Operation write, History history) {
        return history.of(write.key()).stream()
                .anyMatch(other ->
                        other.call() == write.call()
                                && other.argument() == write.argument()
                                && other.outcome() instanceof OperationOutcome.Unknown);
    }

    private static boolean isElementWrite(Operation write) {
        return write.call() == ClientCall.RPUSH || write.call() == ClientCall.SADD;
    }

    private static Operation earlier(Operation a, Operation b) {
        return a.completedNanos() <= b.completedNanos() ? a : b;
    }
}
