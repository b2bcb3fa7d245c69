package hearsay.node.storage;

import hearsay.gossip.migration.MigrationSpec;
import hearsay.node.disk.ReadableFile;
import hearsay.node.keyspace.Value;
import hearsay.node.keyspace.ValueSettings;
import hearsay.node.persistence.KeyAttributes;
import hearsay.node.persistence.LoadedData;
import hearsay.node.persistence.RdbReader;
import hearsay.node.persistence.RdbSink;
import hearsay.node.persistence.RdbType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads a file in chunks and decodes its RDB part.
///
/// This needs no node state, so any thread may do it as long as chunks are read sequentially. The
/// decoded content is applied to the node's data later.
final class FileChunkReader {

    private static final String MAGIC = "REDIS";
    private static final String VALKEY_MAGIC = "VALKEY";

    /// Chunk size for large files. A small file is read in one chunk.
    private static final int CHUNK_SIZE = 256 * 1024;

    private static final int MIN_CHUNK_SIZE = 64;

    private final ReadableFile file;
    private final @Nullable Chunk[] chunks = new Chunk[2];
    private final ValueSettings settings;
    private final boolean verifyChecksum;
    private final boolean mayContainCommands;
    private Chunk current = new Chunk(0);
    private @Nullable RdbReader reader;
    private boolean hasStarted;
    private int chunkCount;

    /// @param settings the size limits for compact encodings
    /// @param verifyChecksum true to verify the RDB checksum
    /// @param mayContainCommands true if the file may contain commands, alone or after an RDB
    ///   preamble
    FileChunkReader(
            ReadableFile file,
            ValueSettings settings,
            boolean verifyChecksum,
            boolean mayContainCommands) {
        this.file = file;
        this.settings = settings;
        this.verifyChecksum = verifyChecksum;
        this.mayContainCommands = mayContainCommands;
    }

    /// Reads the next chunk. It reuses the chunk before last, which must no longer be in use.
    ///
    /// @throws IOException if the disk fails; content errors are reported by the chunk itself
    Chunk read() throws IOException {
        int next = chunkCount++ % chunks.length;
        var chunk = chunks[next];
        if (chunk == null)
            chunks[next] = chunk = new Chunk(Math.clamp(file.size(), MIN_CHUNK_SIZE, CHUNK_SIZE));
        chunk.clear();
        chunk.length = file.read(chunk.bytes);
        if (!hasStarted) begin(chunk);
        try {
            decode(chunk);
        } catch (RuntimeException error) {
            chunk.error = error;
        }
        return chunk;
    }

    private void begin(Chunk chunk) throws IOException {
        hasStarted = true;
        // A read may return fewer bytes than are available.
        while (chunk.length >= 0 && chunk.length < VALKEY_MAGIC.length()) {
            var rest = new byte[chunk.bytes.length - chunk.length];
            int bytesRead = file.read(rest);
            if (bytesRead < 0) break;
            System.arraycopy(rest, 0, chunk.bytes, chunk.length, bytesRead);
            chunk.length += bytesRead;
        }
        if (mayContainCommands && !startsWithMagic(chunk)) return;
        reader = new RdbReader(new ChunkCollector(), settings, verifyChecksum);
        chunk.startsSnapshot = true;
    }

    private boolean startsWithMagic(Chunk chunk) {
        return startsWith(chunk, MAGIC)
                || (settings.version().usesValkeyRdb() && startsWith(chunk, VALKEY_MAGIC));
    }

    private static boolean startsWith(Chunk chunk, String magic) {
        if (chunk.length < magic.length()) return false;
        for (int i = 0; i < magic.length(); i++) {
            if (chunk.bytes[i] != magic.charAt(i)) return false;
        }
        return true;
    }

    private void decode(Chunk chunk) {
        var snapshot = reader;
        if (snapshot == null) return;
        if (chunk.length < 0) {
            snapshot.endOfInput();
            return;
        }
        current = chunk;
        chunk.commandsOffset = snapshot.feed(chunk.bytes, 0, chunk.length);
        if (!snapshot.isFinished()) return;
        chunk.endsSnapshot = true;
        chunk.snapshotLength = snapshot.offset();
        reader = null;
    }

    /// A chunk of a file: decoded RDB records, followed by any command bytes.
    static final class Chunk {

        /// Placeholder in the key list for a record that is not a key.
        private static final byte[] NON_KEY_RECORD = {};

        private final byte[] bytes;

        /// The decoded records in file order: mostly keys, with placeholders for the rest.
        private final List<byte[]> keys = new ArrayList<>();

        private final List<Value> values = new ArrayList<>();
        private final List<KeyAttributes> attributes = new ArrayList<>();

        /// Memory use of each value, in bytes.
        private long[] valueMemory = new long[16];

        private final List<Consumer<RdbSink>> otherRecords = new ArrayList<>();
        private int length;
        private int commandsOffset;
        private boolean startsSnapshot;
        private boolean endsSnapshot;
        private long snapshotLength;
        private @Nullable RuntimeException error;

        private Chunk(int size) {
            bytes = new byte[size];
        }

        private void clear() {
            keys.clear();
            values.clear();
            attributes.clear();
            otherRecords.clear();
            commandsOffset = 0;
            startsSnapshot = false;
            endsSnapshot = false;
            error = null;
        }

        private void add(byte[] key, Value value, KeyAttributes keyAttributes) {
            int index = values.size();
            if (index == valueMemory.length) valueMemory = Arrays.copyOf(valueMemory, 2 * index);
            valueMemory[index] = value.memory();
            keys.add(key);
            values.add(value);
            attributes.add(keyAttributes);
        }

        /// Returns whether the end of the file was reached.
        boolean isEof() {
            return length < 0;
        }

        byte[] bytes() {
            return bytes;
        }

        int length() {
            return Math.max(0, length);
        }

        boolean startsSnapshot() {
            return startsSnapshot;
        }

        /// Returns whether the RDB data ends in this chunk with a valid checksum.
        boolean endsSnapshot() {
            return endsSnapshot;
        }

        /// Returns the length in bytes of the RDB data that ends in this chunk.
        long snapshotLength() {
            return snapshotLength;
        }

        /// Returns the offset in the chunk at which commands start.
        int commandsOffset() {
            return commandsOffset;
        }

        /// Applies the decoded RDB records to `data`.
        ///
        /// @throws RuntimeException if decoding the chunk failed
        void applyTo(LoadedData data) {
            int otherIndex = 0;
            for (int i = 0; i < keys.size(); i++) {
                var key = keys.get(i);
                if (key == NON_KEY_RECORD) {
                    otherRecords.get(otherIndex++).accept(data);
                    continue;
                }
                int index = i - otherIndex;
                data.value(key, values.get(index), valueMemory[index], attributes.get(index));
            }
            throwIfFailed();
        }

        void throwIfFailed() {
            if (error != null) throw error;
        }
    }

    /// Collects decoded records in the current chunk.
    private final class ChunkCollector implements RdbSink {

        @Override
        public void onAux(String name, String value) {
            addOtherRecord(sink -> sink.onAux(name, value));
        }

        @Override
        public void onSelectDb(int db) {
            addOtherRecord(sink -> sink.onSelectDb(db));
        }

        @Override
        public void onResizeDb(long keys, long expires) {
            addOtherRecord(sink -> sink.onResizeDb(keys, expires));
        }

        @Override
        public void value(byte[] key, Value value, KeyAttributes attributes) {
            current.add(key, value, attributes);
        }

        @Override
        public void onEmptyKey(byte[] key, RdbType type) {
            addOtherRecord(sink -> sink.onEmptyKey(key, type));
        }

        @Override
        public void onFunction(byte[] code) {
            addOtherRecord(sink -> sink.onFunction(code));
        }

        @Override
        public void onSlotImport(MigrationSpec spec) {
            addOtherRecord(sink -> sink.onSlotImport(spec));
        }

        @Override
        public void onModuleAux(long moduleId) {
            addOtherRecord(sink -> sink.onModuleAux(moduleId));
        }

        private void addOtherRecord(Consumer<RdbSink> callback) {
            current.keys.add(Chunk.NON_KEY_RECORD);
            current.otherRecords.add(callback);
        }
    }
}
