package hearsay.node.lua;

import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/// Memory accounting and the memory limit of one Lua state. The JVM's garbage collector does not
/// report what is still live, so this class sums allocations and periodically measures live memory,
/// less often as usage grows.
public final class Memory {

    /// Live size in bytes below which a measurement takes negligible time.
    private static final long SMALL_HEAP_BYTES = 1 << 20;

    /// Bytes allocated before the first measurement. Measuring earlier would cost more than it
    /// gains.
    private static final long FIRST_MEASURE_BYTES = 4 << 20;

    /// Whether tables that are allocated here order string keys by [LuaString#murmurHash].
    final boolean usesMurmurHash;

    private final long limit;
    private final LongConsumer onAllocate;
    private LongSupplier measurer = () -> 0;
    private LongPredicate capacityCheck = _ -> true;
    private long allocatedBytes;
    private long lastMeasuredBytes;
    private long nextMeasureAt = FIRST_MEASURE_BYTES;

    /// @param limit in bytes
    /// @param onAllocate notified of the size of each allocation
    public Memory(long limit, LongConsumer onAllocate) {
        this(limit, onAllocate, false);
    }

    Memory(long limit, LongConsumer onAllocate, boolean usesMurmurHash) {
        this.usesMurmurHash = usesMurmurHash;
        this.limit = limit;
        this.onAllocate = onAllocate;
    }

    void setMeasurer(LongSupplier measurer) {
        this.measurer = measurer;
    }

    /// Installs an additional check of whether a total size in bytes is acceptable, applied below
    /// the limit.
    public void ask(LongPredicate hasRoom) {
        capacityCheck = hasRoom;
    }

    /// Returns the live bytes at the last measurement plus all bytes allocated since.
    public long taken() {
        return allocatedBytes;
    }

    /// Returns an estimate of the live bytes. Measures again if the heap is small, or if it has
    /// more than doubled since the last measurement.
    public long inUse() {
        boolean isWorthwhile =
                lastMeasuredBytes < SMALL_HEAP_BYTES || allocatedBytes > 2 * lastMeasuredBytes;
        return allocatedBytes != lastMeasuredBytes && isWorthwhile ? measure() : allocatedBytes;
    }

    /// @throws LuaError if there is not enough memory
    public void take(long bytes) {
        allocatedBytes += bytes;
        onAllocate.accept(bytes);
        if (allocatedBytes > nextMeasureAt || allocatedBytes > limit) measureAndCheck(bytes);
    }

    private void measureAndCheck(long bytes) {
        long used = measurer.getAsLong();
        // The measurement is charged to the script's step budget, like an allocation of that size.
        onAllocate.accept(used);
        lastMeasuredBytes = used;
        allocatedBytes = bytes + used;
        nextMeasureAt = Math.max(FIRST_MEASURE_BYTES, 2 * allocatedBytes);
        // Keep a margin below the limit, or nearly every allocation would trigger a measurement.
        if (allocatedBytes <= limit - limit / 16 && capacityCheck.test(allocatedBytes)) return;
        allocatedBytes -= bytes;
        nextMeasureAt = allocatedBytes + FIRST_MEASURE_BYTES / 4;
        throw new LuaError(LuaString.of("not enough memory"), null);
    }

    /// Measures and returns the live bytes.
    public long measure() {
        allocatedBytes = measurer.getAsLong();
        lastMeasuredBytes = allocatedBytes;
        nextMeasureAt = Math.max(FIRST_MEASURE_BYTES, 2 * allocatedBytes);
        return allocatedBytes;
    }
}
