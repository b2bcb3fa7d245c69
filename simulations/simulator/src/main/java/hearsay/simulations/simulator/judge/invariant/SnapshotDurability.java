package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.Durability.PersistenceMode;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.WriteAccounting;
import java.util.Locale;

/// Checks that a master that is not replaced recovers everything in its last snapshot after a
/// crash.
///
/// Source: Redis documentation of persistence, "RDB disadvantages".
final class SnapshotDurability extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "saved-writes",
                    "A crash loses no write that the master acknowledged before its last complete"
                            + " snapshot.");

    private final InvariantContext context;
    private final boolean isGuaranteed;
    private final BackgroundSaveTracker saves = new BackgroundSaveTracker();

    SnapshotDurability(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG);
        this.context = context;
        isGuaranteed = context.anyDurability(each -> each.mode() == PersistenceMode.SNAPSHOTS);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (isGuaranteed) saves.onLogEntry(entry);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        if (!isGuaranteed) return;
        var accounting = WriteAccounting.of(history);
        examined(
                accounting
                        .verifiedWrites()
                        .filter(write ->
                                write.completedNanos()
                                        < snapshotBeforeCrash(write, history, incidents))
                        .count());
        for (var write : accounting.evictedOrLostWrites())
            if (write.completedNanos() < snapshotBeforeCrash(write, history, incidents))
                reportHiddenByEviction();
        for (var lostWrite : accounting.lostWrites()) {
            long snapshotNanos = snapshotBeforeCrash(lostWrite, history, incidents);
            if (lostWrite.completedNanos() >= snapshotNanos) continue;
            reportViolation(
                    lostWrite.completedNanos(),
                    lostWrite.node(),
                    String.format(
                            Locale.ROOT,
                            "%s was acknowledged by %s %.3f s before its last complete snapshot, and was lost",
                            lostWrite,
                            lostWrite.node(),
                            (snapshotNanos - lostWrite.completedNanos()) / 1e9));
        }
    }

    /// Returns the time of the snapshot that a write's master had when it crashed; `Long.MIN_VALUE`
    /// if it had none, or did not crash.
    private long snapshotBeforeCrash(Operation write, History history, Incidents incidents) {
        var durability = context.durabilityOf(write.node());
        var crash = incidents.crashBeforeReload(write, durability, history);
        if (crash == null || durability.mode() != PersistenceMode.SNAPSHOTS) return Long.MIN_VALUE;
        return saves.lastSnapshotNanos(write.node(), crash.nanos());
    }
}
