package hearsay.node.resp;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A client's query buffer and incremental request parser.
///
/// Input may be split anywhere. An incomplete request keeps its parser state, so that a million
/// arguments arriving in a thousand chunks are parsed only once.
///
/// Source: Redis serialization protocol specification, "Sending commands to a Redis server" and
/// "Inline commands".
public final class Requests implements RequestLookahead {

    /// The default of `proto-max-bulk-len`.
    public static final long DEFAULT_MAX_BULK_LENGTH = 512L * 1024 * 1024;

    private static final int MAX_INLINE_LENGTH = 64 * 1024;
    private static final int MAX_UNAUTHENTICATED_ARGS = 10;
    private static final int MAX_UNAUTHENTICATED_BULK_LENGTH = 16 * 1024;

    /// Maximum buffer size, limited by the size of a JVM array.
    private static final int MAX_BUFFER_SIZE = Integer.MAX_VALUE - 64 * 1024;

    /// Argument length in bytes from which a dedicated array is worthwhile.
    private static final int LARGE_ARG_BYTES = 1 << 20;

    /// Argument length in bytes from which space is reserved as soon as the length is known, as in
    /// Redis.
    private static final int PREALLOCATE_THRESHOLD = 32 * 1024;

    /// Extra space after a large argument for data that arrives together with its end. Without it,
    /// the whole argument would have to be moved.
    private static final int TRAILING_SLACK = 64 * 1024;

    /// Value of `bulkLength` before the next argument's header has been parsed.
    private static final int UNKNOWN_LENGTH = -1;

    private final BufferPool buffers;
    private final Arguments arguments = new Arguments();
    private byte[] bytes = EmptyArrays.BYTES;
    private boolean sawEmptyLine;
    private int readerIndex;
    private int to;

    private int parseIndex;
    private int remainingArgs;
    private int bulkLength = UNKNOWN_LENGTH;
    private boolean inRequest;
    private boolean allocationRequested;

    private long maxBulkLength = DEFAULT_MAX_BULK_LENGTH;
    private boolean authenticated = true;

    public Requests(BufferPool buffers) {
        this.buffers = buffers;
    }

    /// Sets the maximum argument length (`proto-max-bulk-len`).
    public void setMaxBulkLength(long maxBulkLength) {
        this.maxBulkLength = Math.min(maxBulkLength, MAX_BUFFER_SIZE);
    }

    /// Sets whether the client has authenticated. Unauthenticated clients may not cause large
    /// allocations.
    public void setAuthenticated(boolean authenticated) {
        this.authenticated = authenticated;
    }

    /// Returns the number of bytes received and not yet consumed.
    public int pendingBytes() {
        return to - readerIndex;
    }

    /// Returns the number of received bytes that are not yet part of a complete argument.
    public int unparsedBytes() {
        return inRequest ? to - parseIndex : to - readerIndex;
    }

    /// Returns the number of bytes received and not yet released, including the request being
    /// served and earlier ones that arrived with it.
    public int retainedBytes() {
        return to;
    }

    /// Makes room for `length` more bytes and returns the array to write them to, starting at
    /// [#writeIndex].
    public byte[] ensureWritable(int length) {
        if (bytes.length == 0) {
            bytes = length <= BufferPool.MEDIUM_SIZE ? buffers.acquire(length) : new byte[length];
            readerIndex = to = parseIndex = 0;
        }
        if (bytes.length - to < length) makeRoom(length);
        return bytes;
    }

    public int writeIndex() {
        return to;
    }

    /// Records that `length` bytes were written at [#writeIndex].
    public void commitWrite(int length) {
        to += length;
    }

    public void add(byte[] source, int offset, int length) {
        System.arraycopy(source, offset, ensureWritable(length), to, length);
        commitWrite(length);
    }

    /// Returns the next complete request, or null if more input is needed. The request is valid
    /// until the next call.
    ///
    /// @throws ProtocolException if the input is not a valid request; the stream cannot be parsed
    ///   any further
    public @Nullable Arguments next() {
        while (readerIndex < to) {
            if (!inRequest) {
                parseIndex = readerIndex;
                if (bytes[readerIndex] != '*') {
                    if (!parseInline()) return null;
                    if (arguments.count() == 0) {
                        sawEmptyLine = true;
                        continue;
                    }
                    return arguments;
                }
                if (!parseHeader()) return null;
                if (remainingArgs <= 0) {
                    inRequest = false;
                    readerIndex = parseIndex;
                    continue;
                }
            }
            if (!parseArguments()) return null;
            inRequest = false;
            arguments.finish(parseIndex, false);
            readerIndex = parseIndex;
            return arguments;
        }
        return null;
    }

    @Override
    public int peek(int[] offsets, int[] lengths) {
        var in = bytes;
        int end = to;
        int i = readerIndex;
        int peeked = 0;
        for (; peeked < offsets.length && end - i > 4; peeked++) {
            int args = in[i + 1] - '0';
            if (in[i] != '*' || in[i + 2] != '\r' || args < 1) return peeked;
            i += 4;
            lengths[peeked] = 0;
            for (int arg = 0; arg < args; arg++) {
                if (i >= end || in[i++] != '$') return peeked;
                int length = 0;
                while (i < end && in[i] != '\r') length = length * 10 + in[i++] - '0';
                i += 2;
                if (length < 0 || length > end - i - 2) return peeked;
                if (arg == 1) {
                    offsets[peeked] = i;
                    lengths[peeked] = length;
                }
                i += length + 2;
            }
        }
        return peeked;
    }

    @Override
    public byte[] bytes() {
        return bytes;
    }

    /// Returns a parser for the last `length` pending bytes, which must start with a request. It
    /// shares this buffer and consumes nothing from it, so only [#next] and [#pendingBytes] may be
    /// called on it, and only until this buffer changes.
    public Requests tail(int length) {
        var tail = new Requests(buffers);
        tail.bytes = bytes;
        tail.readerIndex = to - length;
        tail.to = to;
        tail.maxBulkLength = maxBulkLength;
        return tail;
    }

    /// Removes and returns the input that has not been consumed.
    public byte[] takePending() {
        var pending = Arrays.copyOfRange(bytes, readerIndex, to);
        discard();
        return pending;
    }

    /// Returns whether an empty line has arrived since the last call. Replicas send empty lines as
    /// keepalives while loading a snapshot.
    public boolean takeEmptyLineFlag() {
        boolean result = sawEmptyLine;
        sawEmptyLine = false;
        return result;
    }

    /// Returns the array to the pool if it holds no pending input. Call after the session has been
    /// served.
    public void release() {
        // Keep the arguments of a partially received request.
        if (!inRequest) arguments.trim();
        if (readerIndex < to) return;
        buffers.release(bytes);
        resetBuffer();
        // The array now belongs to the pool, or is garbage.
        arguments.release();
    }

    private void resetBuffer() {
        bytes = EmptyArrays.BYTES;
        readerIndex = to = parseIndex = 0;
    }

    /// Transfers ownership of a request's array to the caller if it holds little more than one long
    /// argument, and returns whether it did. The other arguments stay valid in it until the request
    /// has been served.
    ///
    /// @param request the request last returned by [#next]; any other request has no such array
    public boolean transferBuffer(Arguments request, int length) {
        if (request != arguments || request.buffer() != bytes || readerIndex < to) return false;
        if (length < LARGE_ARG_BYTES || bytes.length - length > length / 8) return false;
        resetBuffer();
        return true;
    }

    /// Reserves space for the whole argument being received, unless it is short or so long that
    /// allocating may be slow (see [#requestAllocation]). The length that a client announces counts
    /// as its memory.
    ///
    /// @return true if the buffer was enlarged
    public boolean reserve() {
        if (!inRequest || bulkLength < PREALLOCATE_THRESHOLD || bulkLength >= LARGE_ARG_BYTES)
            return false;
        long required = capacityForArgument();
        if (required <= bytes.length || !buffers.canAllocate(required)) return false;
        moveTo(new byte[(int) required]);
        return true;
    }

    /// Returns the array size needed for the long argument being received; 0 if it is not long,
    /// already fits, or has been requested before. Such an allocation may be slow, so the caller
    /// can do it elsewhere and pass the array to [#receiveInto].
    public int requestAllocation() {
        if (!inRequest || bulkLength < LARGE_ARG_BYTES || allocationRequested) return 0;
        long required = capacityForArgument();
        if (required <= bytes.length || !buffers.canAllocate(required)) return 0;
        allocationRequested = true;
        return (int) required;
    }

    /// Switches to the given array, if it is still needed.
    public void receiveInto(byte[] array) {
        if (allocationRequested && inRequest && array.length >= capacityForArgument())
            moveTo(array);
        allocationRequested = false;
    }

    /// Returns the buffer size needed to hold the request up to the end of the argument being
    /// received.
    private long capacityForArgument() {
        long arg = (long) (parseIndex - readerIndex) + bulkLength + 2;
        return Math.min(
                bulkLength < PREALLOCATE_THRESHOLD ? arg : arg + TRAILING_SLACK, MAX_BUFFER_SIZE);
    }

    /// Discards all received input.
    public void discard() {
        readerIndex = to;
        inRequest = false;
        release();
    }

    /// Compacts or grows the buffer, keeping an incomplete request contiguous. The array at least
    /// doubles when it grows, so each byte moves only a few times, however small the chunks of a
    /// large request are.
    private void makeRoom(int length) {
        int pending = to - readerIndex;
        long required = (long) pending + length;
        if (required > MAX_BUFFER_SIZE) throw new ProtocolException("invalid bulk length");
        // Allocate the full size at once for an argument whose length is known.
        if (inRequest && bulkLength > 0) required = Math.max(required, capacityForArgument());
        var target = bytes;
        if (required > bytes.length) {
            // An allocation that has already been requested is already accounted for.
            if (!allocationRequested && !buffers.canAllocate(required))
                throw new ProtocolException("not enough memory for the request");
            long newCapacity = Math.max(required, Math.min(2L * bytes.length, MAX_BUFFER_SIZE));
            target =
                    newCapacity <= BufferPool.MEDIUM_SIZE
                            ? buffers.acquire(newCapacity)
                            : new byte[(int) newCapacity];
        }
        moveTo(target);
    }

    private void moveTo(byte[] target) {
        int pending = to - readerIndex;
        System.arraycopy(bytes, readerIndex, target, 0, pending);
        if (target != bytes) buffers.release(bytes);
        if (inRequest) arguments.rebase(target, readerIndex);
        parseIndex -= readerIndex;
        readerIndex = 0;
        to = pending;
        bytes = target;
        allocationRequested = false;
    }

    private boolean parseHeader() {
        int eol = findLineEnd(parseIndex, "too big mbulk count string");
        if (eol < 0) return false;
        long count = parseNumber(parseIndex + 1, eol);
        if (count > Integer.MAX_VALUE || count == Long.MIN_VALUE) {
            throw new ProtocolException("invalid multibulk length");
        }
        if (count > MAX_UNAUTHENTICATED_ARGS && !authenticated) {
            throw new ProtocolException("unauthenticated multibulk length");
        }
        arguments.begin(bytes, readerIndex);
        remainingArgs = (int) Math.max(count, 0);
        bulkLength = UNKNOWN_LENGTH;
        parseIndex = eol + 2;
        inRequest = true;
        return true;
    }

    private boolean parseArguments() {
        while (remainingArgs > 0) {
            if (bulkLength == UNKNOWN_LENGTH && !parseBulkHeader()) return false;
            if (to - parseIndex < bulkLength + 2) return false;
            arguments.add(parseIndex, bulkLength);
            parseIndex += bulkLength + 2;
            bulkLength = UNKNOWN_LENGTH;
            remainingArgs--;
        }
        return true;
    }

    private boolean parseBulkHeader() {
        if (parseIndex >= to) return false;
        int eol = findLineEnd(parseIndex, "too big bulk count string");
        if (eol < 0) return false;
        if (bytes[parseIndex] != '$') {
            throw new ProtocolException(
                    "expected '$', got '" + (char) (bytes[parseIndex] & 0xff) + "'");
        }
        long length = parseNumber(parseIndex + 1, eol);
        if (length < 0 || length > maxBulkLength)
            throw new ProtocolException("invalid bulk length");
        if (length > MAX_UNAUTHENTICATED_BULK_LENGTH && !authenticated) {
            throw new ProtocolException("unauthenticated bulk length");
        }
        bulkLength = (int) length;
        parseIndex = eol + 2;
        return true;
    }

    /// Returns the index of the `\r` that ends the line, or -1 if the line is incomplete.
    private int findLineEnd(int start, String tooLongMessage) {
        var in = bytes;
        for (int i = start; i < to; i++) {
            if (in[i] == '\r') return i + 1 < to ? i : -1;
        }
        if (to - start > MAX_INLINE_LENGTH) throw new ProtocolException(tooLongMessage);
        return -1;
    }

    /// Parses a decimal number as Redis does (no `+`, no leading zeros). Returns `Long.MIN_VALUE`,
    /// which is outside every valid range, if it is malformed.
    private long parseNumber(int start, int end) {
        var in = bytes;
        int i = start;
        boolean negative = i < end && in[i] == '-';
        if (negative) i++;
        int digits = end - i;
        if (digits <= 0 || digits > 18) return Long.MIN_VALUE;
        if (in[i] == '0' && (digits > 1 || negative)) return Long.MIN_VALUE;
        long value = 0;
        for (; i < end; i++) {
            int digit = in[i] - '0';
            if (digit < 0 || digit > 9) return Long.MIN_VALUE;
            value = value * 10 + digit;
        }
        return negative ? -value : value;
    }

    private boolean parseInline() {
        int newline = readerIndex;
        while (newline < to && bytes[newline] != '\n') newline++;
        if (newline == to) {
            if (to - readerIndex > MAX_INLINE_LENGTH)
                throw new ProtocolException("too big inline request");
            return false;
        }
        int end = newline > readerIndex && bytes[newline - 1] == '\r' ? newline - 1 : newline;
        var args = InlineArgs.split(bytes, readerIndex, end);
        if (args == null) throw new ProtocolException("unbalanced quotes in request");
        arguments.begin(args.bytes(), 0);
        for (int i = 0; i < args.count(); i++) arguments.add(args.offset(i), args.length(i));
        arguments.finish(args.bytes().length, true);
        readerIndex = newline + 1;
        return true;
    }

    /// Returns the total length of the complete arguments of a partially received request.
    public int partialRequestBytes() {
        return inRequest ? arguments.size() : 0;
    }

    /// Returns the memory held for this client in bytes, including any requested by
    /// [#requestAllocation].
    public int capacity() {
        return inRequest && allocationRequested
                ? (int) Math.max(bytes.length, capacityForArgument())
                : bytes.length;
    }
}
