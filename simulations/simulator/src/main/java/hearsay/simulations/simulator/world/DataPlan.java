package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.world.memory.DataShape;
import hearsay.simulations.simulator.world.memory.MemoryModel;
import hearsay.simulations.simulator.world.memory.MemoryUse;
import java.time.Duration;

/// The data that each shard is declared to hold. See [hearsay.node.port.DeclaredData].
///
/// @param size the `used_memory` of each master in bytes
/// @param writes the replication traffic of each master in bytes per second
public record DataPlan(long size, long writes, DataRates rates, DataShape shape) {

    /// The plan of a world that has only the keys that its clients store.
    public static final DataPlan EMPTY = new DataPlan(0, 0, DataRates.DEFAULT);

    /// No server stores a key in less: a pointer to it, and the header of its value.
    private static final long MIN_KEY_BYTES = 24;

    /// Keeps every duration within the range of the world's clock, even at the lowest rate.
    public static final long MAX_BYTES = 1L << 40;

    public DataPlan {
        if (size < 0 || size > MAX_BYTES || writes < 0 || writes > MAX_BYTES)
            throw new IllegalArgumentException(
                    "size and writes must be from 0 to 1024gb, but were %s and %s"
                            .formatted(ByteSizes.format(size), ByteSizes.format(writes)));
        long keys = shape.keysIn(size);
        if ((shape.keys().isPresent() || shape.writtenKeys().isPresent())
                && keys > size / MIN_KEY_BYTES)
            throw new IllegalArgumentException(
                    "%s is %s, but a size of %s holds at most %s keys; raise size or lower the count"
                            .formatted(
                                    shape.keys().isPresent() ? "keys" : "written-keys",
                                    keys,
                                    ByteSizes.format(size),
                                    size / MIN_KEY_BYTES));
        if (shape.writtenKeys().orElse(0) > keys)
            throw new IllegalArgumentException(
                    "written-keys must be at most keys, which is %s, but was %s"
                            .formatted(keys, shape.writtenKeys().getAsLong()));
        double rate = shape.writeRate().orElse(writes);
        if (rate > writes || (rate == 0 && writes > 0))
            throw new IllegalArgumentException(
                    "a write-rate of %s writes a second cannot produce writes of %s a second; correct or remove one of them"
                            .formatted(Durations.formatDecimal(rate, 1), ByteSizes.format(writes)));
        // A measurement includes the child's own buffers, so it may exceed the data somewhat.
        if (shape.copyOnWrite().orElse(0) > 2 * shape.fragmentation().orElse(1) * size)
            throw new IllegalArgumentException(
                    "copy-on-write is %s, but a size of %s has far less to copy; correct or remove it"
                            .formatted(
                                    ByteSizes.format(shape.copyOnWrite().getAsLong()),
                                    ByteSizes.format(size)));
    }

    public DataPlan(long size, long writes, DataRates rates) {
        this(size, writes, rates, DataShape.UNKNOWN);
    }

    /// Returns more data of the same kind, with the same traffic.
    public DataPlan scaledTo(long newSize) {
        return new DataPlan(newSize, writes, rates, shape.times((double) newSize / size));
    }

    public long keys() {
        return shape.keysIn(size);
    }

    public long writtenKeys() {
        return shape.writtenKeys().orElse(keys());
    }

    /// Returns the writes per second. By default, each write replaces one key of average size.
    public double writeRate() {
        return shape.writeRate().orElse(writes / shape.bytesPerKey(size));
    }

    public double fragmentation() {
        return shape.fragmentation().orElse(1);
    }

    /// Returns the memory of a node that has no buffers and no child.
    public long residentSize() {
        return Math.round(size * fragmentation());
    }

    /// Returns the memory of a node at the end of a child's life.
    public MemoryUse memoryAfter(Duration childTime, long buffers) {
        double count = writeRate() * (childTime.toMillis() / 1e3);
        double touched = touchedKeys(1, count);
        long copies =
                shape.copyOnWrite().orElse(MemoryModel.copyOnWrite(size, (double) keys(), touched));
        return MemoryModel.use(size, 0, fragmentation(), buffers, copies);
    }

    /// Returns the keys that a number of writes change, counting parts of large values as
    /// fractions.
    ///
    /// @param heldShare the share of this data that the node holds
    double touchedKeys(double heldShare, double count) {
        double written = heldShare * writtenKeys();
        if (shape.pagesPerWrite().isEmpty()) return MemoryModel.touchedKeys(written, count);
        return MemoryModel.partlyTouchedKeys(
                written,
                count,
                shape.bytesPerKey(size),
                bytesPerWrite(),
                shape.pagesPerWrite().getAsDouble());
    }

    /// Returns the share of the estimated copy-on-write that remains if the writes go to few
    /// elements of each collection, which INFO cannot show.
    public double certainCopyShare() {
        if (shape.pagesPerWrite().isEmpty() || shape.copyOnWrite().isPresent()) return 1;
        return MemoryModel.leastChangedShare(shape.bytesPerKey(size), bytesPerWrite());
    }

    private double bytesPerWrite() {
        return writes == 0 ? 0 : writes / writeRate();
    }

    public Duration forkTime() {
        return time(size, rates.fork());
    }

    public Duration snapshotTime() {
        return time(size, rates.snapshot());
    }

    public Duration loadTime() {
        return time(size, rates.load());
    }

    /// Returns the time of a diskless transfer to an empty replica, and of its load.
    public Duration fullSyncTime() {
        return time(size, Math.min(rates.snapshot(), rates.transfer())).plus(loadTime());
    }

    static Duration time(long bytes, long bytesPerSecond) {
        return Duration.ofNanos((long) (bytes * 1e9 / bytesPerSecond));
    }
}
