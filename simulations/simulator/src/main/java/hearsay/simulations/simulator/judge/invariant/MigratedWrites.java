package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.KeyspaceView;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.StoredKeys;
import hearsay.simulations.simulator.judge.invariant.Incidents.Incident;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Follows acknowledged writes to the node that their key was migrated to. A crash of that node
/// loses them, although the master that acknowledged them is fine.
///
/// The crash explains a loss only if the node held the write when it crashed. A write that the
/// migration itself dropped therefore stays unexplained.
final class MigratedWrites {

    private record Crash(Incident incident, KeyspaceView data) {}

    /// The crash of a real server, whose keys cannot be inspected.
    private record HiddenCrash(Incident incident, SlotSet slots) {}

    private final InvariantContext context;
    private final List<Crash> crashes = new ArrayList<>();
    private final List<HiddenCrash> hiddenCrashes = new ArrayList<>();

    MigratedWrites(InvariantContext context) {
        this.context = context;
    }

    /// A termination is logged before the process is removed, so its data can still be reached.
    void onLogEntry(EventLogEntry entry) {
        if (!Incidents.isTermination(entry.type())) return;
        var incident = new Incident(entry.nanos(), entry.type(), entry.source());
        for (var node : context.nodes()) {
            if (!entry.isFrom(node.name())) continue;
            node.dataIfMigrationTarget().ifPresent(data -> crashes.add(new Crash(incident, data)));
            if (!node.hiddenSlots().isEmpty())
                hiddenCrashes.add(new HiddenCrash(incident, node.hiddenSlots()));
        }
    }

    /// Returns whether a real server that had the key's slot crashed after the write. It may or may
    /// not have held the write.
    boolean mayHaveCrashedWith(Operation write) {
        return hiddenCrashes.stream()
                .anyMatch(crash ->
                        crash.incident.nanos() >= write.invokedNanos()
                                && crash.slots.contains(HashSlot.of(write.key())));
    }

    /// Returns the first crash of a migration target that held the write; null if there is none.
    @Nullable Incident findCrash(Operation write, History history) {
        for (var crash : crashes)
            if (crash.incident.nanos() >= write.invokedNanos() && held(crash, write, history))
                return crash.incident;
        return null;
    }

    private static boolean held(Crash crash, Operation write, History history) {
        Long stored = crash.data.numericValue(write.key());
        return switch (write.call()) {
            case RPUSH, SADD -> crash.data.contains(write.key(), write.argument());
            case INCR ->
                    stored != null
                            && stored >= write.sum()
                            && !wasCountedAgain(write, crash.incident, history);
            case SET, GETSET -> stored != null && !isOlderValue(stored, write, history);
            default -> StoredKeys.of(write).stream().anyMatch(crash.data::exists);
        };
    }

    /// Returns whether the counter had already fallen back before the crash, and regrown since.
    private static boolean wasCountedAgain(Operation write, Incident crash, History history) {
        return history.of(write.key()).stream()
                .filter(later -> later.call() == ClientCall.INCR && later.isOk())
                .filter(later -> later.node().equals(crash.subject()))
                .filter(later -> later.invokedNanos() >= write.completedNanos())
                .filter(later -> later.completedNanos() <= crash.nanos())
                .anyMatch(later -> later.sum() <= write.sum());
    }

    private static boolean isOlderValue(long value, Operation write, History history) {
        return history.of(write.key()).stream()
                .filter(other -> other.call().writes() && other.argument() == value)
                .anyMatch(other -> other.completedNanos() <= write.invokedNanos());
    }
}
