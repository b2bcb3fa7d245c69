package hearsay.simulations.launcher.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The facts that the auxiliary fields at the start of an RDB file reveal, in any version of Redis
/// or Valkey.
///
/// @param replicationOffset the position in the replication stream; 0 if the file has none
/// @param isEmpty true if the file ends after those fields, and so has no key in any database, no
///   function and no data of a module
record SnapshotSummary(long replicationOffset, boolean isEmpty) {

    private static final int MAGIC_BYTES = 9;
    private static final int AUX_OPCODE = 0xFA;
    private static final int END_OPCODE = 0xFF;

    /// Returns empty if the file is missing, or is no RDB file.
    static Optional<SnapshotSummary> read(Path file) {
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            String magic = new String(in.readNBytes(MAGIC_BYTES), ISO_8859_1);
            if (!magic.matches("(REDIS|VALKEY)[0-9]+")) return Optional.empty();
            long offset = 0;
            int opcode = in.readUnsignedByte();
            for (; opcode == AUX_OPCODE; opcode = in.readUnsignedByte()) {
                String name = readString(in);
                String value = readString(in);
                if (name.equals("repl-offset")) offset = Long.parseLong(value);
            }
            return Optional.of(new SnapshotSummary(offset, opcode == END_OPCODE));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Skips a compressed string, because no number is long enough to be one.
    private static String readString(DataInputStream in) throws IOException {
        int first = in.readUnsignedByte();
        return switch (first) {
            case 0xC0 -> Integer.toString(in.readByte());
            case 0xC1 -> Integer.toString(Short.reverseBytes(in.readShort()));
            case 0xC2 -> Integer.toString(Integer.reverseBytes(in.readInt()));
            case 0xC3 -> {
                int compressedBytes = readLength(in.readUnsignedByte(), in);
                var _ = readLength(in.readUnsignedByte(), in);
                in.skipNBytes(compressedBytes);
                yield "";
            }
            default -> new String(in.readNBytes(readLength(first, in)), ISO_8859_1);
        };
    }

    private static int readLength(int first, DataInputStream in) throws IOException {
        if (first < 0x40) return first;
        if (first < 0x80) return (first & 0x3F) << 8 | in.readUnsignedByte();
        if (first == 0x80) return in.readInt();
        throw new IOException("unsupported length");
    }
}
