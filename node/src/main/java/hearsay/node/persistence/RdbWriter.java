package hearsay.node.persistence;

import hearsay.node.config.Settings;
import hearsay.node.encoding.Lzf;
import hearsay.node.keyspace.Value;
import hearsay.node.version.ServerVersion;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Writes an RDB, one item per call. Usually writes version 10, which Redis 7.0 and later can read.
///
/// A snapshot consists of the header, auxiliary fields and functions, then per database SELECTDB,
/// RESIZEDB and its keys, and ends with [#finish]. A key may be preceded by its expiry and its idle
/// time or frequency. The caller decides how many keys form a slice and calls [#flush] to emit it.
/// At most a few KiB are buffered in between; longer strings go to the sink without a copy.
///
/// Write a key and its value with [#writeEntry], or with [#begin] followed by the parts of its
/// [RdbType] in order.
public final class RdbWriter {

    /// The "rdbcompression" and "rdbchecksum" settings, and the server version that the node
    /// emulates.
    public record Options(boolean compression, boolean checksum, ServerVersion version) {

        public static final Options DEFAULT = new Options(true, true);

        public Options(boolean compression, boolean checksum) {
            this(compression, checksum, ServerVersion.DEFAULT);
        }

        /// Returns the options for output other than files: compression follows `rdbcompression`,
        /// and the checksum is always on.
        public static Options of(Settings settings) {
            return new Options(
                    settings.getBoolean("rdbcompression"), true, settings.server().version());
        }
    }

    private static final int BUFFER_SIZE = 4096;
    private static final int COMPRESSION_THRESHOLD = 20;
    private static final int MAX_RETAINED_SCRATCH = 1 << 16;

    private final ByteSink out;
    private final Options options;
    private final byte[] buffer = new byte[BUFFER_SIZE];
    private int bufferedBytes;
    private long flushedBytes;
    private long crc;
    private @Nullable Lzf lzf;
    private byte[] scratch = {};

    public RdbWriter(ByteSink out, Options options) {
        this.out = out;
        this.options = options;
    }

    public void writeHeader() {
        var magic = options.version().rdbMagic().getBytes(StandardCharsets.US_ASCII);
        writeRaw(magic, 0, magic.length);
    }

    /// Returns the server version whose format is written.
    ServerVersion version() {
        return options.version();
    }

    public void writeAux(String name, String value) {
        writeByte(RdbOpcode.AUX);
        writeAscii(name);
        writeAscii(value);
    }

    public void writeAux(String name, long value) {
        writeByte(RdbOpcode.AUX);
        writeAscii(name);
        writeInteger(value);
    }

    /// Writes a function library's source.
    public void writeFunction(byte[] code) {
        writeByte(RdbOpcode.FUNCTION2);
        writeString(code);
    }

    public void writeSelectDb(int db) {
        writeByte(RdbOpcode.SELECTDB);
        length(db);
    }

    public void writeResizeDb(long keyCount, long expiringKeyCount) {
        writeByte(RdbOpcode.RESIZEDB);
        length(keyCount);
        length(expiringKeyCount);
    }

    /// Writes the next key's expiry time, in Unix milliseconds.
    public void writeExpireAt(long millis) {
        writeByte(RdbOpcode.EXPIRETIME_MS);
        writeLongLE(millis);
    }

    public void writeIdle(long seconds) {
        writeByte(RdbOpcode.IDLE);
        length(seconds);
    }

    /// Writes the next key's LFU counter, 0 to 255.
    public void writeFrequency(int counter) {
        writeByte(RdbOpcode.FREQ);
        writeByte(counter);
    }

    /// Writes the next key's attributes.
    public void writeAttributes(KeyAttributes attributes) {
        if (attributes.expires()) writeExpireAt(attributes.expireAtMillis());
        if (attributes.idleSeconds() >= 0) writeIdle(attributes.idleSeconds());
        if (attributes.frequency() >= 0) writeFrequency(attributes.frequency());
    }

    /// Writes a key and its value.
    public void writeEntry(byte[] key, Value value) {
        begin(ValueWriter.rdbTypeOf(value, version()), key);
        ValueWriter.write(value, this);
    }

    /// Writes a key's type and name. The caller then writes the parts of the value.
    public void begin(RdbType type, byte[] key) {
        writeByte(type.code());
        writeString(key);
    }

    /// Writes the EOF marker and the checksum, and flushes.
    public void finish() {
        writeByte(RdbOpcode.EOF);
        writeChecksum(options.checksum());
        flush();
    }

    public void flush() {
        if (bufferedBytes == 0) return;
        updateChecksum(buffer, 0, bufferedBytes);
        out.write(buffer, 0, bufferedBytes);
        flushedBytes += bufferedBytes;
        bufferedBytes = 0;
    }

    /// Returns the number of bytes written so far, including those not yet flushed.
    public long bytesWritten() {
        return flushedBytes + bufferedBytes;
    }

    /// Writes an unsigned length or count in 1, 2, 5 or 9 bytes.
    public void length(long length) {
        ensureSpace(9);
        if (length >= 0 && length < 1 << 6) {
            buffer[bufferedBytes++] = (byte) length;
        } else if (length >= 0 && length < 1 << 14) {
            buffer[bufferedBytes++] = (byte) (length >> 8 | 0x40);
            buffer[bufferedBytes++] = (byte) length;
        } else if (length >>> 32 == 0) {
            buffer[bufferedBytes] = (byte) RdbOpcode.LENGTH_32;
            Endian.putIntBE(buffer, bufferedBytes + 1, (int) length);
            bufferedBytes += 5;
        } else {
            buffer[bufferedBytes] = (byte) RdbOpcode.LENGTH_64;
            Endian.putLongBE(buffer, bufferedBytes + 1, length);
            bufferedBytes += 9;
        }
    }

    public void writeString(byte[] string) {
        writeString(string, 0, string.length);
    }

    /// Writes a string in its shortest encoding: integer, compressed or raw.
    public void writeString(byte[] bytes, int from, int length) {
        if (tryWriteInteger(bytes, from, length)) return;
        if (options.compression()
                && length > COMPRESSION_THRESHOLD
                && tryWriteCompressed(bytes, from, length)) {
            return;
        }
        length(length);
        writeRaw(bytes, from, length);
    }

    /// Writes a number as a string.
    public void writeInteger(long value) {
        if (value == (int) value) encodeInteger((int) value);
        else writeAscii(Long.toString(value));
    }

    /// Writes a score as an eight-byte double.
    public void writeBinaryDouble(double value) {
        writeLongLE(Double.doubleToRawLongBits(value));
    }

    /// Writes bytes without a length prefix.
    public void writeRaw(byte[] bytes, int from, int length) {
        if (length > buffer.length - bufferedBytes) flush();
        if (length > buffer.length) {
            updateChecksum(bytes, from, length);
            out.write(bytes, from, length);
            flushedBytes += length;
            return;
        }
        System.arraycopy(bytes, from, buffer, bufferedBytes, length);
        bufferedBytes += length;
    }

    void writeByte(int value) {
        ensureSpace(1);
        buffer[bufferedBytes++] = (byte) value;
    }

    /// Writes the checksum of everything since the previous checksum, or zero to indicate that
    /// there is none.
    void writeChecksum(boolean checksum) {
        flush();
        writeLongLE(checksum ? crc : 0);
        flush();
        crc = 0;
    }

    private void writeAscii(String ascii) {
        writeString(ascii.getBytes(StandardCharsets.ISO_8859_1));
    }

    private boolean tryWriteInteger(byte[] bytes, int from, int length) {
        if (length == 0 || length > 11) return false;
        boolean negative = bytes[from] == '-';
        int pos = negative ? from + 1 : from;
        int end = from + length;
        if (pos == end) return false;
        if (bytes[pos] == '0' && (negative || length > 1)) return false;
        long value = 0;
        for (; pos < end; pos++) {
            int digit = bytes[pos] - '0';
            if (digit < 0 || digit > 9) return false;
            value = value * 10 + digit;
        }
        if (negative) value = -value;
        if (value != (int) value) return false;
        encodeInteger((int) value);
        return true;
    }

    private void encodeInteger(int value) {
        int size = value == (byte) value ? 1 : value == (short) value ? 2 : 4;
        ensureSpace(5);
        buffer[bufferedBytes++] =
                (byte) (size == 1 ? RdbOpcode.INT8 : size == 2 ? RdbOpcode.INT16 : RdbOpcode.INT32);
        for (int i = 0; i < size; i++) buffer[bufferedBytes++] = (byte) (value >> (8 * i));
    }

    /// Writes the string compressed if that saves at least four bytes, as Redis does. Returns
    /// whether it did.
    private boolean tryWriteCompressed(byte[] bytes, int from, int length) {
        if (lzf == null) lzf = new Lzf();
        int limit = length - 4;
        byte[] target = scratchBuffer(limit);
        int compressedLength = lzf.compress(bytes, from, length, target, limit);
        if (compressedLength < 0) return false;
        writeByte(RdbOpcode.LZF);
        length(compressedLength);
        length(length);
        writeRaw(target, 0, compressedLength);
        return true;
    }

    private byte[] scratchBuffer(int size) {
        if (size <= scratch.length) return scratch;
        if (size > MAX_RETAINED_SCRATCH) return new byte[size];
        scratch = new byte[Math.max(size, Math.min(scratch.length * 2, MAX_RETAINED_SCRATCH))];
        return scratch;
    }

    void writeLongLE(long value) {
        ensureSpace(8);
        Endian.putLongLE(buffer, bufferedBytes, value);
        bufferedBytes += 8;
    }

    private void updateChecksum(byte[] bytes, int from, int length) {
        if (options.checksum()) crc = Crc64.update(crc, bytes, from, length);
    }

    private void ensureSpace(int size) {
        if (size > buffer.length - bufferedBytes) flush();
    }
}
