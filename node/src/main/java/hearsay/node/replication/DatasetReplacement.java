package hearsay.node.replication;

import hearsay.node.cluster.Membership;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.keyspace.ValueSettings;
import hearsay.node.port.DeclaredData;
import hearsay.node.port.Log;
import hearsay.node.port.Machine;
import hearsay.node.script.Functions;
import hearsay.node.server.KeyspaceChangeDispatcher;
import hearsay.node.server.TurnClock;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Replaces all of this node's data with a master's during a full sync.
final class DatasetReplacement {

    private final Keyspaces keyspaces;
    private final KeyspaceChangeDispatcher changes;
    private final TurnClock clock;
    private final Functions functions;
    private final Replicas replicas;
    private final Machine machine;
    private final DeclaredData declared;
    private final Supplier<SnapshotFiles> files;
    private @Nullable Membership membership;
    private Runnable onStart = () -> {};
    private Runnable onEnd = () -> {};

    /// Whether a replacement has begun and not yet completed.
    private boolean inProgress;

    /// @param functions the function libraries, which are replaced along with the keys
    DatasetReplacement(
            Keyspaces keyspaces,
            KeyspaceChangeDispatcher changes,
            TurnClock clock,
            Functions functions,
            Replicas replicas,
            Machine machine,
            Supplier<SnapshotFiles> files) {
        this.machine = machine;
        declared = machine.declaredData();
        this.keyspaces = keyspaces;
        this.changes = changes;
        this.clock = clock;
        this.functions = functions;
        this.replicas = replicas;
        this.files = files;
    }

    /// Attaches the cluster membership, which must be notified when the data is replaced.
    void attach(Membership newMembership) {
        membership = newMembership;
    }

    /// Registers callbacks for when loading a master's data starts and when it is over: either the
    /// data has been replaced, or the node no longer has a master.
    void setCallbacks(Runnable startCallback, Runnable endCallback) {
        onStart = startCallback;
        onEnd = endCallback;
    }

    // ---- Current data and load targets. ----

    /// Returns whether there is no data.
    boolean isEmpty() {
        return keyspaces.isEmpty() && declared.bytes() == 0;
    }

    boolean isLoadTimed() {
        return files.get().isLoadTimed();
    }

    DeclaredData declaredData() {
        return declared;
    }

    /// Returns whether the old data belongs to the replication history with this ID.
    boolean hasReplicationId(String id) {
        return replicas.stream().history().id().equalsIgnoreCase(id);
    }

    SnapshotFiles.IncomingFile createReceiveFile() throws IOException {
        return files.get().createIncomingFile();
    }

    DisklessLoader newDisklessLoader(SnapshotPreamble preamble, ValueSettings settings) {
        return new DisklessLoader(preamble, keyspaces.emptyCopy(), settings, functions);
    }

    // ---- Steps of a replacement, in order. ----

    /// Marks the start of loading the master's data.
    void begin() {
        inProgress = true;
        onStart.run();
    }

    /// Gives up the position from which a partial sync could continue the old data.
    void discardPosition(Log log) {
        if (replicas.stream().isResumable())
            log.notice("Discarding previously cached master state.");
        replicas.stream().setResumable(false);
    }

    /// Flushes the old data to free memory.
    void flushOldData() {
        replicas.disconnectAll();
        replicas.stream().discardBacklog();
        keyspaces.clear();
        machine.dataObserver().onDataDropped();
        declared.setBytes(0);
    }

    /// Swaps in the completely received data and discards the old data.
    void replaceWith(DisklessLoader loader, String id, long offset) {
        replicas.disconnectAll();
        keyspaces.adopt(loader.keyspaces());
        declared.setBytes(loader.declaredBytes());
        functions.replaceAll(loader.libraries());
        // The new data has not been saved yet, so count a change to trigger a save eventually.
        changes.count(1);
        complete(id, offset, loader.openSlots());
    }

    /// Completes the replacement: the data now matches the master's at this replication ID and
    /// offset.
    void complete(String id, long offset, String openSlots) {
        if (membership != null) membership.syncOpenSlots(openSlots, clock.nowMillis());
        replicas.stream().adopt(id, offset);
        replicas.declaredWrites().clear();
        finish();
    }

    /// Abandons the replacement because the node no longer has a master.
    void abort() {
        if (inProgress) finish();
    }

    private void finish() {
        inProgress = false;
        onEnd.run();
    }
}
