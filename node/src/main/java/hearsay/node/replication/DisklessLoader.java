package hearsay.node.replication;

import static hearsay.node.replication.SnapshotPreamble.EOF_MARK_LENGTH;

import hearsay.node.keyspace.Keyspaces;
import hearsay.node.keyspace.ValueSettings;
import hearsay.node.persistence.LoadException;
import hearsay.node.persistence.LoadedData;
import hearsay.node.persistence.LoadedData.ExpiredKeyListener;
import hearsay.node.persistence.RdbReader;
import hearsay.node.script.Functions;
import hearsay.node.script.Libraries;
import hearsay.node.script.ScriptException;

/// A diskless load: parses a master's snapshot into separate databases as it arrives. Clients see
/// them only once the snapshot is complete and its checksum is verified.
final class DisklessLoader {

    /// Assumed size in bytes of a snapshot of unknown length, used to cap the presizing of key
    /// tables.
    private static final long ASSUMED_SNAPSHOT_BYTES = 16L << 20;

    private final SnapshotPreamble preamble;
    private final LoadedData data;
    private final RdbReader reader;
    private final Functions functions;
    private Libraries libraries = new Libraries();
    private boolean bodyComplete;
    private int markBytesRead;
    private long bytesRead;

    /// @param preamble the snapshot's length or EOF marker
    /// @param keyspaces empty databases to load into
    /// @param settings the limits of the compact encodings
    /// @param functions loads function libraries
    DisklessLoader(
            SnapshotPreamble preamble,
            Keyspaces keyspaces,
            ValueSettings settings,
            Functions functions) {
        this.preamble = preamble;
        this.functions = functions;
        data =
                new LoadedData(
                        keyspaces,
                        Long.MIN_VALUE,
                        ExpiredKeyListener.IGNORED,
                        false,
                        ASSUMED_SNAPSHOT_BYTES);
        reader = new RdbReader(data, settings);
    }

    /// Consumes input.
    ///
    /// @return the number of bytes that belonged to the snapshot
    /// @throws RuntimeException if the snapshot is unusable: a [LoadException] or a format error
    int feed(byte[] bytes, int from, int length) {
        int pos = from;
        int end = from + length;
        while (pos < end && !isComplete()) {
            if (bodyComplete) checkMarkByte(bytes[pos++]);
            else pos += feedBody(bytes, pos, end - pos);
        }
        return pos - from;
    }

    boolean isComplete() {
        return bodyComplete && (preamble.eofMark() == null || markBytesRead == EOF_MARK_LENGTH);
    }

    Keyspaces keyspaces() {
        return data.keyspaces();
    }

    Libraries libraries() {
        return libraries;
    }

    /// Returns the database selected for the stream's first command.
    int streamDatabase() {
        return Math.clamp(data.streamDatabase(), 0, keyspaces().count() - 1);
    }

    String openSlots() {
        return data.openSlots();
    }

    /// Returns the number of snapshot bytes read so far.
    long bytesRead() {
        return bytesRead;
    }

    /// Returns the master's memory usage as recorded in the snapshot, or 0 if it is absent.
    long usedMemory() {
        return data.usedMemory();
    }

    long declaredBytes() {
        return data.declaredBytes();
    }

    /// Returns the number of keys read so far.
    long keyCount() {
        return data.keyCount();
    }

    private void loadFunctions() {
        if (data.libraries().isEmpty()) return;
        try {
            libraries = functions.compile(data.libraries());
        } catch (ScriptException failure) {
            throw new LoadException("a function library of the master: " + failure.getMessage());
        }
    }

    private int feedBody(byte[] bytes, int from, int length) {
        boolean hasEofMark = preamble.eofMark() != null;
        long size = preamble.size();
        int limit = hasEofMark ? length : (int) Math.min(length, size - bytesRead);
        int consumed = reader.feed(bytes, from, limit);
        bytesRead += consumed;
        if (reader.isFinished()) {
            loadFunctions();
            if (!hasEofMark && bytesRead < size)
                throw new LoadException("The snapshot is too short");
            bodyComplete = true;
        } else if (!hasEofMark && bytesRead == size) {
            reader.endOfInput();
        }
        return consumed;
    }

    private void checkMarkByte(byte b) {
        var mark = preamble.eofMark();
        if (mark == null || mark[markBytesRead++] != b) {
            throw new LoadException("Replication stream EOF marker is broken");
        }
    }
}
