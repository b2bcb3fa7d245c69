package hearsay.simulations.check;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.status.Durability.PersistenceMode;
import java.util.Locale;

/// Checks that a master without replicas recovers everything in its last snapshot after a crash.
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
        for (var lostWrite : WriteAccounting.of(history).lostWrites()) {
            if (context.durabilityOf(lostWrite.node()).mode() != PersistenceMode.SNAPSHOTS)
                continue;
            var crash = incidents.firstCrashAfter(lostWrite);
            if (crash == null) continue;
            long snapshotNanos = saves.lastSnapshotNanos(lostWrite.node(), crash.nanos());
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
}
