package hearsay.simulations.check;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.status.Durability;
import hearsay.simulations.status.InspectedNode;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// Checks that a master without replicas recovers what its AOF settings guarantee after a crash.
///
/// Source: Redis documentation of persistence, "How durable is the append only file?"
final class AofDurability extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "synced-writes",
                    "A crash loses no acknowledged write with appendfsync always, at most two seconds"
                            + " plus two fsyncs with everysec, and only unflushed writes with no.");

    private final boolean isGuaranteed;
    private final boolean tracksSaves;
    private final BackgroundSaveTracker saves = new BackgroundSaveTracker();
    private final Map<String, InspectedNode> nodes = new HashMap<>(); // never iterated

    AofDurability(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG);
        isGuaranteed = context.anyDurability(each -> each.maxLossWindowNanos(0) < Long.MAX_VALUE);
        tracksSaves = context.anyDurability(Durability::pauses);
        for (var node : context.nodes()) nodes.put(node.name(), node);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (tracksSaves) saves.onLogEntry(entry);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        if (!isGuaranteed) return;
        for (var lostWrite : WriteAccounting.of(history).lostWrites()) {
            var crash = incidents.firstCrashAfter(lostWrite);
            var node = nodes.get(lostWrite.node());
            if (crash == null || node == null) continue;
            var durability = node.durability();
            long sinceNanos = lostWrite.completedNanos();
            if (durability.pauses())
                sinceNanos = Math.max(sinceNanos, saves.idleSinceNanos(node.name(), crash.nanos()));
            long ageNanos = Math.max(0, crash.nanos() - sinceNanos);
            if (ageNanos < durability.maxLossWindowNanos(node.longestSyncNanos())) continue;
            reportViolation(
                    lostWrite.completedNanos(),
                    lostWrite.node(),
                    String.format(
                            Locale.ROOT,
                            "%s was acknowledged by %s at %.6f s, %.3f s before its crash, and was lost",
                            lostWrite,
                            lostWrite.node(),
                            lostWrite.completedNanos() / 1e9,
                            ageNanos / 1e9));
        }
    }
}
