package hearsay.node.server;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.port.DataObserver;
import hearsay.node.port.DeclaredData;
import hearsay.node.port.Machine;
import hearsay.node.resp.Arguments;

/// The size of a node's data: its stored keys, and the [data that a simulation
/// declares][DeclaredData].
public final class Dataset {

    /// The writes since a fork, which make Redis copy pages.
    ///
    /// @param number counts the forks of this process, from 1
    /// @param dataBytes the size of the data at the fork
    /// @param storedWrites the changes to stored keys
    /// @param declaredWriteMillis the time for which the node has taken declared writes
    public record Fork(int number, long dataBytes, long storedWrites, long declaredWriteMillis) {}

    private final Machine machine;
    private final DeclaredData declared;
    private final Keyspaces keyspaces;
    private final KeyspaceChangeDispatcher changes;
    private final Propagation propagation;
    private int forkCount;
    private long bytesAtFork;
    private long changesAtFork;
    private long writeMillisSinceFork;
    private double declaredWrites;

    Dataset(
            Machine machine,
            Keyspaces keyspaces,
            KeyspaceChangeDispatcher changes,
            Propagation propagation) {
        this.propagation = propagation;
        this.machine = machine;
        declared = machine.declaredData();
        this.keyspaces = keyspaces;
        this.changes = changes;
    }

    public DataObserver observer() {
        return machine.dataObserver();
    }

    public long declaredBytes() {
        return declared.bytes();
    }

    public long storedBytes() {
        return keyspaces.memory();
    }

    public long storedKeys() {
        long count = 0;
        for (int i = 0; i < keyspaces.count(); i++) count += keyspaces.get(i).size();
        return count;
    }

    /// Returns the stored bytes on which work takes simulated time.
    public long timedStoredBytes() {
        return declared.timed(storedBytes());
    }

    /// Changes the size of the declared data, here and in the replicas and the AOF.
    public void resizeDeclared(long bytes) {
        if (declared == DeclaredData.NONE || bytes == declared.bytes()) return;
        declared.setBytes(bytes);
        propagation.propagate(
                Propagation.NO_DATABASE,
                Arguments.of("REPLCONF", DeclaredData.AUX_FIELD, Long.toString(bytes)));
    }

    /// Drops the declared data. Call before the stored keys are flushed, since they take time too.
    public void onFlush(boolean isLazy) {
        if (!isLazy) declared.freeSilently();
        declared.flush();
    }

    /// Accounts for the slots that this node claims at the end of their migration.
    public void importSlots(SlotSet slots, NodeId source) {
        observer().onSlotsClaimed(slots, source);
        declared.importSlots(slots, source);
    }

    /// Evicts declared keys until `bytes` are free or none is left, and returns their number.
    long evictDeclared(long bytes) {
        long keys = Math.ceilDiv(Math.min(bytes, declared.bytes()), declared.bytesPerKey());
        if (keys == 0) return 0;
        resizeDeclared(Math.max(0, declared.bytes() - keys * declared.bytesPerKey()));
        declared.onEvicted(keys);
        return keys;
    }

    /// Accounts for the fork with which Redis starts a snapshot.
    public void fork() {
        forkCount++;
        bytesAtFork = declaredBytes() + storedBytes();
        changesAtFork = changes.count();
        writeMillisSinceFork = 0;
        observer().onFork();
        declared.fork();
    }

    public Fork lastFork() {
        return new Fork(
                forkCount, bytesAtFork, changes.count() - changesAtFork, writeMillisSinceFork);
    }

    /// Records that the node has taken declared writes for this long.
    public void onDeclaredWrites(long millis) {
        writeMillisSinceFork += millis;
        declaredWrites += declared.writesPerSecond() * millis / 1e3;
    }

    /// Returns the number of declared writes that this process has taken.
    public long declaredWrites() {
        return (long) declaredWrites;
    }
}
