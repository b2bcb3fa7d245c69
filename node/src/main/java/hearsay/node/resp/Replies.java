package hearsay.node.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A session's reply buffer, which encodes RESP2 or RESP3 as the client requested.
///
/// Uses one growable array, borrowed from [BufferPool] while it holds data. Types that RESP2 lacks
/// are written as Redis writes them: maps as flat arrays, doubles and verbatim strings as bulk
/// strings, booleans as integers.
///
/// Source: Redis serialization protocol specification, "RESP protocol description".
public final class Replies {

    private static final byte[] OK = ascii("+OK\r\n");
    private static final byte[] PONG = ascii("+PONG\r\n");
    private static final byte[] QUEUED = ascii("+QUEUED\r\n");
    private static final byte[] RESP2_NIL = ascii("$-1\r\n");
    private static final byte[] RESP2_NIL_ARRAY = ascii("*-1\r\n");
    private static final byte[] RESP3_NULL = ascii("_\r\n");
    private static final byte[] RESP3_TRUE = ascii("#t\r\n");
    private static final byte[] RESP3_FALSE = ascii("#f\r\n");
    private static final byte[] ZERO = ascii(":0\r\n");
    private static final byte[] ONE = ascii(":1\r\n");

    private static final int MAX_NUMBER_LENGTH = 20;

    /// Length in bytes at which copying a string noticeably delays other clients.
    private static final int LARGE_STRING_BYTES = 1 << 20;

    /// Maximum buffer size, limited by the size of a JVM array.
    private static final int MAX_LIMIT = Integer.MAX_VALUE - 64 * 1024;

    private final BufferPool buffers;
    private byte[] out = EmptyArrays.BYTES;
    private int length;
    private int protocol = 2;
    private long limit = MAX_LIMIT;
    private boolean overflowed;
    private @Nullable NoCopyString noCopyString;

    /// A long string at the end of the output that is referenced rather than copied. Its trailing
    /// CRLF has not been written yet.
    public record NoCopyString(byte[] bytes, int offset, int length) {}

    public Replies(BufferPool buffers) {
        this.buffers = buffers;
    }

    /// Sets the maximum number of buffered bytes; 0 for no limit.
    ///
    /// A command that exceeds the limit is not interrupted. The output is discarded, and
    /// [#hasOverflowed] then indicates that the client can no longer be served.
    public void setLimit(long bytes) {
        limit = bytes <= 0 || bytes > MAX_LIMIT ? MAX_LIMIT : bytes;
    }

    public boolean isLimited() {
        return limit != MAX_LIMIT;
    }

    /// Returns whether the output has exceeded the limit.
    public boolean hasOverflowed() {
        return overflowed;
    }

    public int protocol() {
        return protocol;
    }

    public void protocol(int version) {
        protocol = version;
    }

    public boolean isResp3() {
        return protocol == 3;
    }

    public void ok() {
        raw(OK);
    }

    public void pong() {
        raw(PONG);
    }

    public void queued() {
        raw(QUEUED);
    }

    public void nil() {
        raw(isResp3() ? RESP3_NULL : RESP2_NIL);
    }

    /// Writes a null array, which RESP2 distinguishes from a null string.
    public void nilArray() {
        raw(isResp3() ? RESP3_NULL : RESP2_NIL_ARRAY);
    }

    public void status(String text) {
        writeLine('+', text);
    }

    /// Writes an error. `text` starts with the error code, as in `ERR syntax error`. Line breaks
    /// are replaced by spaces.
    public void error(String text) {
        writeLine('-', text.replace('\r', ' ').replace('\n', ' '));
    }

    public void integer(long value) {
        if (value == 0) {
            raw(ZERO);
        } else if (value == 1) {
            raw(ONE);
        } else {
            writeHeader(':', value);
        }
    }

    public void bool(boolean value) {
        if (isResp3()) {
            raw(value ? RESP3_TRUE : RESP3_FALSE);
        } else {
            integer(value ? 1 : 0);
        }
    }

    public void bulk(byte[] bytes) {
        bulk(bytes, 0, bytes.length);
    }

    public void bulk(byte[] bytes, int offset, int size) {
        ensureCapacity(size + MAX_NUMBER_LENGTH + 8);
        var dest = out;
        int pos = length;
        dest[pos] = '$';
        pos = Decimal.write(size, dest, pos + 1);
        dest[pos] = '\r';
        dest[pos + 1] = '\n';
        System.arraycopy(bytes, offset, dest, pos + 2, size);
        pos += size + 2;
        dest[pos] = '\r';
        dest[pos + 1] = '\n';
        length = pos + 2;
    }

    /// Writes a bulk string from bytes that the owner can leave unmodified indefinitely. A long
    /// string is not copied unless more output follows it.
    ///
    /// @return true if the bytes are referenced; false if they were copied and may be modified
    public boolean bulkNoCopy(byte[] bytes, int offset, int size) {
        if (size < LARGE_STRING_BYTES || isLimited() || !canAllocate((long) length() + size)) {
            bulk(bytes, offset, size);
            return false;
        }
        writeHeader('$', size);
        // Make the array exactly full, so that the next write has to grow it and only that path
        // needs to check for an uncopied string.
        var exactCopy = Arrays.copyOf(out, length);
        buffers.release(out);
        out = exactCopy;
        noCopyString = new NoCopyString(bytes, offset, size);
        return true;
    }

    /// Removes and returns the string referenced by [#bulkNoCopy], or null if there is none.
    public @Nullable NoCopyString takeNoCopyString() {
        var string = noCopyString;
        noCopyString = null;
        return string;
    }

    public void bulk(String text) {
        bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Writes a number as a bulk string.
    public void bulk(long value) {
        ensureCapacity(2 * MAX_NUMBER_LENGTH + 8);
        out[length++] = '$';
        number(digitCount(value));
        out[length++] = '\r';
        out[length++] = '\n';
        number(value);
        out[length++] = '\r';
        out[length++] = '\n';
    }

    /// Writes a stream entry ID as a bulk string: two unsigned numbers separated by a hyphen.
    public void streamId(long ms, long seq) {
        if (ms < 0 || seq < 0) {
            bulk(Long.toUnsignedString(ms) + '-' + Long.toUnsignedString(seq));
            return;
        }
        ensureCapacity(3 * MAX_NUMBER_LENGTH + 8);
        out[length++] = '$';
        number(digitCount(ms) + 1 + digitCount(seq));
        out[length++] = '\r';
        out[length++] = '\n';
        number(ms);
        out[length++] = '-';
        number(seq);
        out[length++] = '\r';
        out[length++] = '\n';
    }

    /// Writes a double in RESP3, or its shortest text as a bulk string in RESP2.
    public void number(double value) {
        ensureCapacity(Doubles.LENGTH_MAX + MAX_NUMBER_LENGTH);
        if (isResp3()) {
            out[length++] = ',';
            length = Doubles.write(value, out, length);
        } else {
            // The length prefix has one or two digits. Write the number where a one-digit prefix
            // puts it, and shift it if needed.
            int from = length + 4;
            int size = Doubles.write(value, out, from) - from;
            if (size >= 10) System.arraycopy(out, from, out, from + 1, size);
            out[length++] = '$';
            number(size);
            out[length++] = '\r';
            out[length++] = '\n';
            length += size;
        }
        out[length++] = '\r';
        out[length++] = '\n';
    }

    /// Writes a preformatted double: as a double in RESP3, or as a bulk string in RESP2.
    public void number(String digits) {
        if (isResp3()) {
            writeLine(',', digits);
        } else {
            bulk(digits);
        }
    }

    public void bigNumber(String digits) {
        if (isResp3()) {
            writeLine('(', digits);
        } else {
            bulk(digits);
        }
    }

    /// Writes a verbatim string with a three-letter format, `txt` or `mkd`.
    public void verbatim(String format, String text) {
        verbatim(format, text.getBytes(StandardCharsets.UTF_8));
    }

    public void verbatim(String format, byte[] bytes) {
        if (!isResp3()) {
            bulk(bytes);
            return;
        }
        ensureCapacity(bytes.length + MAX_NUMBER_LENGTH + 12);
        out[length++] = '=';
        number(bytes.length + 4);
        out[length++] = '\r';
        out[length++] = '\n';
        raw(ascii(format));
        out[length++] = ':';
        raw(bytes);
        writeCrlf();
    }

    public void array(long itemCount) {
        writeHeader('*', itemCount);
    }

    public void set(int itemCount) {
        writeHeader(isResp3() ? '~' : '*', itemCount);
    }

    public void map(int pairCount) {
        if (isResp3()) {
            writeHeader('%', pairCount);
        } else {
            writeHeader('*', 2L * pairCount);
        }
    }

    /// Writes the header of a push message, which is a plain array in RESP2.
    public void push(int itemCount) {
        writeHeader(isResp3() ? '>' : '*', itemCount);
    }

    /// Begins an aggregate whose size is not known until its end; see [#finishArray], [#finishMap],
    /// [#finishSet].
    public int mark() {
        return length();
    }

    public void finishArray(int mark, int itemCount) {
        insertHeader(mark, '*', itemCount);
    }

    public void finishSet(int mark, int itemCount) {
        insertHeader(mark, isResp3() ? '~' : '*', itemCount);
    }

    public void finishMap(int mark, int pairCount) {
        insertHeader(mark, isResp3() ? '%' : '*', isResp3() ? pairCount : 2L * pairCount);
    }

    /// Discards everything written since `mark`.
    public void truncate(int mark) {
        if (mark < length()) noCopyString = null;
        length = Math.min(length, mark);
    }

    /// Writes already encoded bytes.
    public void raw(byte[] bytes) {
        raw(bytes, 0, bytes.length);
    }

    public void raw(byte[] bytes, int offset, int size) {
        ensureCapacity(size);
        System.arraycopy(bytes, offset, out, length, size);
        length += size;
    }

    /// Returns the number of bytes written since the last [#clear].
    public int length() {
        return noCopyString == null ? length : length + noCopyString.length + 2;
    }

    /// Returns the current buffer capacity in bytes.
    public int capacity() {
        return out.length;
    }

    public byte[] bytes() {
        if (noCopyString != null) materializeString();
        return out;
    }

    /// Copies a range of the output. Unlike [#bytes], this leaves the rest of a long string
    /// uncopied.
    public void copyTo(int from, byte[] target, int offset, int size) {
        var string = noCopyString;
        if (string == null || from > length || from + size > length + string.length) {
            System.arraycopy(bytes(), from, target, offset, size);
            return;
        }
        int buffered = Math.min(size, length - from);
        System.arraycopy(out, from, target, offset, buffered);
        System.arraycopy(string.bytes, string.offset, target, offset + buffered, size - buffered);
    }

    /// Clears the buffer after its contents have been sent, and returns the array to the pool.
    public void clear() {
        noCopyString = null;
        length = 0;
        overflowed = false;
        if (out.length == 0) return;
        buffers.release(out);
        out = EmptyArrays.BYTES;
    }

    /// Clears the buffer but keeps its array, unless it is large. For successive replies that are
    /// consumed immediately.
    public void reset() {
        if (out.length > BufferPool.MEDIUM_SIZE) clear();
        noCopyString = null;
        length = 0;
        overflowed = false;
    }

    private void writeHeader(char marker, long value) {
        ensureCapacity(MAX_NUMBER_LENGTH + 4);
        out[length++] = (byte) marker;
        number(value);
        out[length++] = '\r';
        out[length++] = '\n';
    }

    private void insertHeader(int mark, char marker, long value) {
        if (overflowed) return;
        int size = 1 + digitCount(value) + 2;
        // Reserve as much as writing the header will request; growing at that point would lose the
        // data after it.
        ensureCapacity(MAX_NUMBER_LENGTH + 4);
        if (overflowed) return;
        System.arraycopy(out, mark, out, mark + size, length - mark);
        int end = length + size;
        length = mark;
        writeHeader(marker, value);
        length = end;
    }

    private void writeLine(char marker, String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        ensureCapacity(bytes.length + 3);
        out[length++] = (byte) marker;
        raw(bytes);
        writeCrlf();
    }

    private void writeCrlf() {
        ensureCapacity(2);
        out[length++] = '\r';
        out[length++] = '\n';
    }

    private void number(long value) {
        length = Decimal.write(value, out, length);
    }

    private static int digitCount(long value) {
        return Decimal.length(value);
    }

    private void ensureCapacity(int size) {
        if (out.length - length < size) grow(size);
    }

    private void materializeString() {
        var string = noCopyString;
        noCopyString = null;
        if (string == null) return;
        ensureCapacity(string.length + 2);
        raw(string.bytes, string.offset, string.length);
        writeCrlf();
    }

    private void grow(int size) {
        if (noCopyString != null) {
            materializeString();
            if (out.length - length >= size) return;
        }
        if ((long) length + size > limit || !canAllocate((long) length + size)) {
            overflowed = true;
            length = 0;
            if (size <= out.length) return;
        }
        if (out.length == 0 && size <= BufferPool.MEDIUM_SIZE) {
            out = buffers.acquire(size);
            return;
        }
        long newCapacity = (long) length + size;
        long doubled = Math.min(2L * out.length, limit);
        if (doubled > newCapacity && canAllocate(doubled)) newCapacity = doubled;
        var newBuffer = buffers.acquire(newCapacity);
        System.arraycopy(out, 0, newBuffer, 0, length);
        if (out.length > 0) buffers.release(out);
        out = newBuffer;
    }

    /// Returns whether there is memory to grow. Leaves headroom because both arrays exist during
    /// the copy, and a buffer that has grown repeatedly is likely to grow again.
    private boolean canAllocate(long bytes) {
        return buffers.canAllocate(length == 0 ? bytes : bytes + 2L * length);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
