package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.WriteAccounting;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/// Checks that a master that is not replaced recovers what its AOF settings guarantee after a
/// crash.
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
    private final FsyncClock fsyncClock;
    private final BackgroundSaveTracker saves = new BackgroundSaveTracker();
    private final Map<String, InspectedNode> nodes = new HashMap<>(); // never iterated

    AofDurability(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG, EventKind.TIME);
        fsyncClock = new FsyncClock(context.nodes());
        isGuaranteed = context.anyDurability(each -> each.maxLossWindowNanos(0) < Long.MAX_VALUE);
        tracksSaves = context.anyDurability(Durability::pauses);
        for (var node : context.nodes()) nodes.put(node.name(), node);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (tracksSaves) saves.onLogEntry(entry);
        fsyncClock.onLogEntry(entry);
    }

    @Override
    void onTick(long nanos) {
        fsyncClock.onTick(nanos);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        if (!isGuaranteed) return;
        var accounting = WriteAccounting.of(history);
        examined(
                accounting
                        .verifiedWrites()
                        .filter(write -> ageIfSynced(write, history, incidents).isPresent())
                        .count());
        for (var write : accounting.evictedOrLostWrites())
            if (ageIfSynced(write, history, incidents).isPresent()) reportHiddenByEviction();
        for (var lostWrite : accounting.lostWrites()) {
            OptionalLong ageNanos = ageIfSynced(lostWrite, history, incidents);
            if (ageNanos.isEmpty()) continue;
            reportViolation(
                    lostWrite.completedNanos(),
                    lostWrite.node(),
                    String.format(
                            Locale.ROOT,
                            "%s was acknowledged by %s at %s s, %.3f s before its crash, and was lost",
                            lostWrite,
                            lostWrite.node(),
                            clock().formatMicros(lostWrite.completedNanos()),
                            ageNanos.getAsLong() / 1e9));
        }
    }

    /// Returns the age of a write at the crash of its master, if it had to be on disk by then.
    private OptionalLong ageIfSynced(Operation write, History history, Incidents incidents) {
        var node = nodes.get(write.node());
        if (node == null) return OptionalLong.empty();
        var durability = node.durability();
        var crash = incidents.crashBeforeReload(write, durability, history);
        if (crash == null) return OptionalLong.empty();
        long sinceNanos = write.completedNanos();
        if (durability.pauses())
            sinceNanos = Math.max(sinceNanos, saves.idleSinceNanos(node.name(), crash.nanos()));
        long ageNanos = fsyncClock.nanosToSync(sinceNanos, crash);
        return ageNanos < durability.maxLossWindowNanos(node.longestSyncNanos())
                ? OptionalLong.empty()
                : OptionalLong.of(ageNanos);
    }
}
