package hearsay.node.hyperloglog;

import java.util.Arrays;

/// Estimates the number of distinct elements with a standard error of 0.81 %. Each of 16384
/// registers holds the longest initial run of zeros in the hash of any element that maps to it.
///
/// Operates directly on a string in Redis' format, which GET and DUMP expose and any client may
/// set:
///
/// ```
/// "HYLL" │ encoding, 0 dense, 1 sparse │ 3 bytes │ cached cardinality, 8 bytes, little-endian │ registers
/// ```
///
/// The highest bit of the cached cardinality marks it as stale.
///
/// Source: Redis documentation, "HyperLogLog".
public final class HyperLogLog {

    public static final int REGISTER_COUNT = 1 << 14;

    private static final int HEADER_SIZE = 16;
    private static final int ENCODING_OFFSET = 4;
    private static final int CACHE_OFFSET = 8;
    private static final int CACHE_LAST_BYTE = HEADER_SIZE - 1;
    private static final byte DENSE = 0;
    private static final byte SPARSE = 1;
    private static final int INDEX_BITS = 14;
    private static final long SEED = 0xadc83b19L;

    private byte[] bytes;
    private int length;

    /// Creates an empty HyperLogLog: sparse, with a single run of zeros.
    public HyperLogLog() {
        this(new byte[HEADER_SIZE + 2 + SparseEncoding.MAX_GROWTH], HEADER_SIZE + 2);
        bytes[0] = 'H';
        bytes[1] = 'Y';
        bytes[2] = 'L';
        bytes[3] = 'L';
        bytes[ENCODING_OFFSET] = SPARSE;
        bytes[HEADER_SIZE] = 0x40 | REGISTER_COUNT - 1 >> 8;
        bytes[HEADER_SIZE + 1] = (byte) (REGISTER_COUNT - 1);
    }

    /// Wraps an array and modifies it in place until it becomes too small.
    ///
    /// @param length the length of the string, which must pass [#isValid]
    public HyperLogLog(byte[] bytes, int length) {
        this.bytes = bytes;
        this.length = length;
    }

    /// Returns whether a string has a valid header and length. Its registers may still be corrupt.
    public static boolean isValid(byte[] bytes, int length) {
        if (length < HEADER_SIZE) return false;
        if (bytes[0] != 'H' || bytes[1] != 'Y' || bytes[2] != 'L' || bytes[3] != 'L') return false;
        return bytes[ENCODING_OFFSET] == SPARSE
                || bytes[ENCODING_OFFSET] == DENSE && length == HEADER_SIZE + DenseEncoding.SIZE;
    }

    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return length;
    }

    public boolean isSparse() {
        return bytes[ENCODING_OFFSET] == SPARSE;
    }

    /// Adds an element and returns whether a register changed.
    ///
    /// @param sparseMaxBytes maximum size of the sparse encoding in bytes
    public boolean add(byte[] element, int offset, int size, long sparseMaxBytes)
            throws CorruptHllException {
        long hash = Murmur.hash(element, offset, size, SEED);
        int register = (int) hash & REGISTER_COUNT - 1;
        long rest = hash >>> INDEX_BITS | 1L << 64 - INDEX_BITS;
        return raise(register, Long.numberOfTrailingZeros(rest) + 1, sparseMaxBytes);
    }

    /// Raises a register to at least `value`, and returns whether it changed.
    public boolean raise(int register, int value, long sparseMaxBytes) throws CorruptHllException {
        if (!isSparse()) return DenseEncoding.raise(bytes, HEADER_SIZE, register, value);
        if (bytes.length - length < SparseEncoding.MAX_GROWTH) {
            bytes =
                    Arrays.copyOf(
                            bytes, length + Math.min(length, 300) + SparseEncoding.MAX_GROWTH);
        }
        var sparse = new SparseEncoding(bytes, length, HEADER_SIZE);
        var outcome = sparse.raise(register, value, sparseMaxBytes);
        length = sparse.length();
        switch (outcome) {
            case RAISED -> invalidateCache();
            case UNCHANGED -> {
                return false;
            }
            case TOO_LARGE -> {
                toDense();
                DenseEncoding.raise(bytes, HEADER_SIZE, register, value);
            }
            case CORRUPT -> throw new CorruptHllException();
        }
        return true;
    }

    /// Converts to the dense encoding, keeping the cached cardinality.
    public void toDense() throws CorruptHllException {
        if (!isSparse()) return;
        var dense =
                Arrays.copyOf(Arrays.copyOf(bytes, HEADER_SIZE), HEADER_SIZE + DenseEncoding.SIZE);
        dense[ENCODING_OFFSET] = DENSE;
        forEachNonZeroRegister(
                (register, value) -> DenseEncoding.set(dense, HEADER_SIZE, register, value));
        bytes = dense;
        length = dense.length;
    }

    public boolean hasCachedCount() {
        return bytes[CACHE_LAST_BYTE] >= 0;
    }

    /// Returns the cached cardinality.
    public long cachedCount() {
        long cardinality = 0;
        for (int i = CACHE_LAST_BYTE; i >= CACHE_OFFSET; i--)
            cardinality = cardinality << 8 | bytes[i] & 0xff;
        return cardinality;
    }

    /// Computes the cardinality and caches it.
    public long count() throws CorruptHllException {
        var histogram = new int[64];
        if (isSparse()) {
            int registers = sparse().forEach((_, _, count, value) -> histogram[value] += count);
            if (registers != REGISTER_COUNT) throw new CorruptHllException();
        } else {
            DenseEncoding.addToHistogram(bytes, HEADER_SIZE, histogram);
        }
        long cardinality = CardinalityEstimator.of(histogram);
        for (int i = 0; i < 8; i++) bytes[CACHE_OFFSET + i] = (byte) (cardinality >>> 8 * i);
        return cardinality;
    }

    public void invalidateCache() {
        bytes[CACHE_LAST_BYTE] |= (byte) 0x80;
    }

    /// Raises each of the [#REGISTER_COUNT] registers in the array to at least its value in this
    /// HyperLogLog.
    public void mergeInto(byte[] registers) throws CorruptHllException {
        if (isSparse()) {
            forEachNonZeroRegister((register, value) ->
                    registers[register] = (byte) Math.max(registers[register], value));
            return;
        }
        for (int i = 0; i < REGISTER_COUNT; i++) {
            registers[i] = (byte) Math.max(registers[i], DenseEncoding.get(bytes, HEADER_SIZE, i));
        }
    }

    /// Estimates the cardinality of unpacked registers, one per byte.
    public static long count(byte[] registers) {
        var histogram = new int[64];
        for (byte register : registers) histogram[register]++;
        return CardinalityEstimator.of(histogram);
    }

    /// Returns the value of a register. Requires the dense encoding.
    public int register(int index) {
        return DenseEncoding.get(bytes, HEADER_SIZE, index);
    }

    /// Formats the runs of the sparse encoding for PFDEBUG DECODE: `Z:1000 v:3,1 z:4`.
    public String describeRuns() {
        var text = new StringBuilder();
        sparse().forEach((opcode, _, count, value) -> {
            text.append(opcode).append(':');
            if (opcode == 'v') text.append(value).append(',');
            text.append(count).append(' ');
        });
        return text.toString().strip();
    }

    private SparseEncoding sparse() {
        return new SparseEncoding(bytes, length, HEADER_SIZE);
    }

    private interface RegisterVisitor {
        void register(int index, int value);
    }

    /// Visits every non-zero register of the sparse encoding.
    private void forEachNonZeroRegister(RegisterVisitor visitor) throws CorruptHllException {
        int registers =
                sparse().forEach((_, first, count, value) -> {
                    if (value == 0 || first + count > REGISTER_COUNT) return;
                    for (int i = 0; i < count; i++) {
                        visitor.register(first + i, value);
                    }
                });
        if (registers != REGISTER_COUNT) throw new CorruptHllException();
    }

    /// Thrown when the registers are corrupt.
    public static final class CorruptHllException extends Exception {
        private static final long serialVersionUID = 1;

        CorruptHllException() {
            super("Corrupted HLL object detected", null, false, false);
        }
    }
}
