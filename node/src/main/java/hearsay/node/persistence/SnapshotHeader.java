package hearsay.node.persistence;

import org.jspecify.annotations.Nullable;

/// The header of a snapshot: auxiliary fields that describe its origin.
///
/// @param position the position from which replication continues, or null if it does not
/// @param isAofBase true if the snapshot is the base of an append-only file
public record SnapshotHeader(
        long nowMillis,
        long usedMemory,
        @Nullable ReplicationPosition position,
        boolean isAofBase) {

    static final String OPEN_SLOTS_AUX_NAME = "cluster-slot-states";

    /// A position in a replication stream.
    ///
    /// @param database the database selected for the stream's next command
    /// @param openSlots the slots that are migrating or importing at this position, or ""; only a
    ///   full sync applies them
    public record ReplicationPosition(
            String replicationId, long offset, int database, String openSlots) {}

    public void write(RdbWriter out) {
        out.writeHeader();
        var version = out.version();
        out.writeAux(version.serverName() + "-ver", version.number());
        out.writeAux("redis-bits", 64);
        out.writeAux("ctime", nowMillis / 1000);
        out.writeAux("used-mem", usedMemory);
        if (position != null) {
            out.writeAux("repl-stream-db", position.database());
            out.writeAux("repl-id", position.replicationId());
            out.writeAux("repl-offset", position.offset());
            if (!position.openSlots().isEmpty())
                out.writeAux(OPEN_SLOTS_AUX_NAME, position.openSlots());
        }
        out.writeAux("aof-base", isAofBase ? 1 : 0);
    }
}
