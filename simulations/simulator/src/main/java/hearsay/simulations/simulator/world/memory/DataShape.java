package hearsay.simulations.simulator.world.memory;

import java.util.OptionalDouble;
import java.util.OptionalLong;

/// The properties of a data set that decide how much memory it needs beyond its size. An empty
/// value was not stated, so a default is assumed.
///
/// @param keys the number of keys of each master
/// @param writtenKeys the number of keys over which the writes are spread evenly
/// @param writeRate the writes to each master per second
/// @param fragmentation resident memory divided by `used_memory`
/// @param copyOnWrite a measured `rdb_last_cow_size`, which replaces the estimate
/// @param pagesPerWrite the scattered pages of a large value that a write changes, besides those
///   that hold its own bytes; empty if a write replaces the whole value
public record DataShape(
        OptionalLong keys,
        OptionalLong writtenKeys,
        OptionalDouble writeRate,
        OptionalDouble fragmentation,
        OptionalLong copyOnWrite,
        OptionalDouble pagesPerWrite) {

    public static final DataShape UNKNOWN =
            new DataShape(
                    OptionalLong.empty(),
                    OptionalLong.empty(),
                    OptionalDouble.empty(),
                    OptionalDouble.empty(),
                    OptionalLong.empty(),
                    OptionalDouble.empty());

    /// The memory of a key with a value of 500 bytes, for which the default rates were measured.
    private static final long DEFAULT_KEY_BYTES = 600;

    private static final int MAX_FRAGMENTATION = 100;
    private static final int MAX_WRITE_RATE = 1_000_000_000;
    private static final int MAX_PAGES = 1_000_000_000;

    public DataShape {
        if (keys.orElse(1) < 1)
            throw new IllegalArgumentException(
                    "keys must be at least 1, but was " + keys.getAsLong());
        if (writtenKeys.orElse(1) < 1)
            throw new IllegalArgumentException(
                    "written-keys must be at least 1, but was " + writtenKeys.getAsLong());
        requireWithin("write-rate", writeRate, 0, MAX_WRITE_RATE);
        requireWithin("fragmentation", fragmentation, 1, MAX_FRAGMENTATION);
        requireWithin("pages-per-write", pagesPerWrite, 0, MAX_PAGES);
    }

    private static void requireWithin(String key, OptionalDouble stated, int min, int max) {
        double value = stated.orElse(min);
        if (!(value >= min && value <= max))
            throw new IllegalArgumentException(
                    "%s must be from %s to %s, but was %s".formatted(key, min, max, value));
    }

    /// Returns the shape of data that has grown by a factor. Hot keys stay as they are.
    public DataShape times(double factor) {
        return new DataShape(
                scale(keys, factor),
                writtenKeys,
                writeRate,
                fragmentation,
                scale(copyOnWrite, factor),
                pagesPerWrite);
    }

    private static OptionalLong scale(OptionalLong value, double factor) {
        return value.stream().map(each -> (long) (each * factor)).findFirst();
    }

    /// Returns the stated or assumed number of keys in data of this size.
    public long keysIn(long size) {
        return keys.orElse(Math.max(Math.ceilDiv(size, DEFAULT_KEY_BYTES), writtenKeys.orElse(0)));
    }

    /// Returns the average memory of a key and its value in data of this size.
    public double bytesPerKey(long size) {
        return size == 0 ? DEFAULT_KEY_BYTES : (double) size / keysIn(size);
    }
}
