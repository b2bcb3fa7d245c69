package hearsay.node.persistence;

import hearsay.node.keyspace.Value;
import hearsay.node.keyspace.ValueSettings;
import hearsay.node.version.ServerVersion;
import java.io.ByteArrayOutputStream;

/// The serialization format of DUMP, RESTORE and MIGRATE: an RDB-encoded value with a footer for
/// verification.
///
/// ```
/// type byte │ value │ RDB version, 2 bytes, little-endian │ CRC-64 of all before, little-endian
/// ```
///
/// Writing needs an instance, which is not thread-safe. Reading is static.
public final class DumpPayload {

    static final int FOOTER_BYTES = 10;
    private static final String BAD_DATA = "Bad data format";
    private static final int MAX_RETAINED_BYTES = 1 << 16;

    private ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final RdbWriter writer;

    public DumpPayload(RdbWriter.Options options) {
        this.writer =
                new RdbWriter((bytes, from, length) -> out.write(bytes, from, length), options);
    }

    /// Returns the payload of a value.
    public byte[] of(Value value) {
        writer.writeByte(ValueWriter.rdbTypeOf(value, writer.version()).code());
        ValueWriter.write(value, writer);
        return appendFooter();
    }

    /// Returns a value's size in an RDB file in bytes, excluding its type, key and attributes.
    public static long length(Value value, RdbWriter.Options options) {
        var writer = new RdbWriter((_, _, _) -> {}, options);
        ValueWriter.write(value, writer);
        return writer.bytesWritten();
    }

    /// Checks that a payload is intact and has a readable version, without parsing the value.
    ///
    /// @throws RdbException with RESTORE's error text, `DUMP payload version or checksum are
    ///   wrong`, as its reason
    public static void verify(byte[] payload) {
        verify(payload, ServerVersion.DEFAULT, true);
    }

    /// @param version the server version that the node emulates
    /// @param checksum true to verify the checksum
    static void verify(byte[] payload, ServerVersion version, boolean checksum) {
        int bodyLength = payload.length - FOOTER_BYTES;
        if (bodyLength < 0
                || !version.canReadRdb(readRdbVersion(payload))
                || (checksum && !hasValidChecksum(payload))) {
            throw new RdbException(
                    "DUMP payload version or checksum are wrong", Math.max(bodyLength, 0));
        }
    }

    /// Parses the value in a payload.
    ///
    /// @throws RdbException as in [#verify], or `Bad data format` if the value is invalid for its
    ///   type
    public static Value read(byte[] payload, ValueSettings settings) {
        return read(payload, settings, true);
    }

    /// @param checksum true to verify the checksum
    public static Value read(byte[] payload, ValueSettings settings, boolean checksum) {
        verify(payload, settings.version(), checksum);
        int end = payload.length - FOOTER_BYTES;
        var type = end == 0 ? null : RdbType.of(payload[0] & 0xff, settings.version());
        if (type == null || type == RdbType.MODULE_2) throw new RdbException(BAD_DATA, 0);
        var in = new RdbInput();
        var reader = new ShapeReader(in);
        reader.start(RdbLayout.value(type), 0, ValueBuilders.of(type, settings));
        in.setChunk(payload, 1, end - 1);
        try {
            var value = reader.read() ? reader.value() : null;
            if (value != null) return value;
        } catch (RdbException e) {
            throw new RdbException(BAD_DATA, e.offset() + 1, e);
        }
        throw new RdbException(BAD_DATA, end);
    }

    private byte[] appendFooter() {
        appendFooter(writer);
        var payload = out.toByteArray();
        if (payload.length <= MAX_RETAINED_BYTES) out.reset();
        else out = new ByteArrayOutputStream();
        return payload;
    }

    /// Appends the version and checksum footer to a payload of any kind.
    static void appendFooter(RdbWriter writer) {
        int version = writer.version().rdbVersion();
        writer.writeByte(version);
        writer.writeByte(version >> 8);
        writer.writeChecksum(true);
    }

    private static int readRdbVersion(byte[] payload) {
        int offset = payload.length - FOOTER_BYTES;
        return (payload[offset] & 0xff) | (payload[offset + 1] & 0xff) << 8;
    }

    private static boolean hasValidChecksum(byte[] payload) {
        int offset = payload.length - 8;
        long checksum = Crc64.of(payload, 0, offset);
        for (int i = 0; i < 8; i++) {
            if (payload[offset + i] != (byte) (checksum >>> (8 * i))) return false;
        }
        return true;
    }
}
