package hearsay.simulations.simulator.world.memory;

/// Estimates resident memory. It leaves out the empty process, swap, huge pages, the page cache,
/// and the copies that rehashing causes.
public final class MemoryModel {

    /// The share of a limit within which the model cannot tell whether a real server fits.
    public static final double MARGIN = 0.1;

    /// The bytes of each key that are in small objects: its name, hash entry and value header.
    private static final double SMALL_BYTES_PER_KEY = 48;

    /// A page holds this many hash entries of 24 bytes.
    private static final double SMALL_OBJECTS_PER_PAGE = 170;

    /// The bytes of each key in Valkey's hash table, at its average load.
    private static final double BUCKET_BYTES_PER_KEY = 16;

    /// The most memory of an embedded string: 128 bytes, and its share of a sparse hash table.
    private static final double MAX_EMBEDDED_KEY_BYTES = 150;

    public static final double PAGE_BYTES = 4096;

    /// The bytes that a write changes for each of its own. The allocator rounds sizes up, and moves
    /// a listpack that grows.
    private static final double WRITE_AMPLIFICATION = 1.5;

    /// The share of page boundaries that lie inside a value, averaged over jemalloc's size classes.
    /// It is 0 for a power of two, and from 2/3 to 6/7 for the three classes that follow.
    private static final double STRADDLED_BOUNDARIES = 0.6;

    /// The result of comparing a need with a limit.
    public enum Fit {
        FITS,
        TOO_CLOSE,
        EXCEEDS
    }

    private MemoryModel() {}

    public static Fit fit(long bytes, long limit) {
        return fit((double) bytes / limit);
    }

    /// @param share the need divided by the limit
    public static Fit fit(double share) {
        if (share <= 1 - MARGIN) return Fit.FITS;
        return share < 1 + MARGIN ? Fit.TOO_CLOSE : Fit.EXCEEDS;
    }

    /// Returns the lowest limit for which these bytes clearly fit.
    public static long safeLimit(long bytes) {
        return (long) (bytes / (1 - MARGIN)) + 1;
    }

    public static MemoryUse use(
            long data, long secondDataSet, double fragmentation, long buffers, long copyOnWrite) {
        long wasted = Math.round((data + secondDataSet) * (fragmentation - 1));
        return new MemoryUse(data, secondDataSet, wasted, buffers, copyOnWrite);
    }

    /// Returns the expected number of different keys that evenly spread writes change.
    public static double touchedKeys(double writtenKeys, double writes) {
        return writtenKeys <= 0 ? 0 : -writtenKeys * StrictMath.expm1(-writes / writtenKeys);
    }

    /// Returns [#touchedKeys] for writes that change only a part of a value. A key counts with the
    /// share of its pages that have changed, and its first write changes at least one.
    ///
    /// @param pagesPerWrite see [DataShape#pagesPerWrite]
    public static double partlyTouchedKeys(
            double writtenKeys,
            double writes,
            double bytesPerKey,
            double bytesPerWrite,
            double pagesPerWrite) {
        double whole = touchedKeys(writtenKeys, writes);
        double changedBytes = pagesPerWrite * PAGE_BYTES + WRITE_AMPLIFICATION * bytesPerWrite;
        double parts = touchedKeys(writtenKeys, writes * changedBytes / bytesPerKey);
        double firstPages = whole * Math.max(0, 1 - pagesPerWrite) * PAGE_BYTES / bytesPerKey;
        return Math.min(whole, parts + firstPages);
    }

    /// Returns the least share of a value that writes change, if all of them go to the same
    /// element.
    public static double leastChangedShare(double bytesPerKey, double bytesPerWrite) {
        return Math.min(1, (PAGE_BYTES + WRITE_AMPLIFICATION * bytesPerWrite) / bytesPerKey);
    }

    /// Returns the bytes that the kernel has copied since a fork. It copies a whole page as soon as
    /// one key on it changes, so the result depends on the number of keys and not on written bytes.
    ///
    /// @param size the data at the time of the fork
    public static long copyOnWrite(long size, double keys, double touchedKeys) {
        return copies(size, keys, touchedKeys, SMALL_BYTES_PER_KEY, SMALL_OBJECTS_PER_PAGE);
    }

    /// Returns [#copyOnWrite] for a server that keeps a small string in one allocation with its
    /// key. A write then changes only that allocation and the hash table.
    public static long copyOnWriteWithEmbedding(long size, double keys, double touchedKeys) {
        if (size > MAX_EMBEDDED_KEY_BYTES * keys) return copyOnWrite(size, keys, touchedKeys);
        return copies(
                size, keys, touchedKeys, BUCKET_BYTES_PER_KEY, PAGE_BYTES / BUCKET_BYTES_PER_KEY);
    }

    private static long copies(
            long size, double keys, double touchedKeys, double smallPerKey, double smallPerPage) {
        if (size <= 0 || keys <= 0 || touchedKeys <= 0) return 0;
        double untouchedShare = Math.max(0, 1 - touchedKeys / keys);
        double small = Math.min(size, smallPerKey * keys);
        double values = size - small;
        double valuesPerPage =
                Math.max(1, STRADDLED_BOUNDARIES + PAGE_BYTES * keys / Math.max(1, values));
        return Math.round(
                values * (1 - StrictMath.pow(untouchedShare, valuesPerPage))
                        + small * (1 - StrictMath.pow(untouchedShare, smallPerPage)));
    }
}
