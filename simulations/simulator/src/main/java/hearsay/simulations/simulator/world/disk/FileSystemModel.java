package hearsay.simulations.simulator.world.disk;

import java.time.Duration;

/// Models what a file system may do with unsynced changes on a power cut. Appended bytes survive up
/// to an arbitrary offset.
public enum FileSystemModel {

    /// ext4 with its default mount options, including `auto_da_alloc`.
    EXT4(true, true, false),

    /// A file that was renamed before it was synced may be empty.
    XFS(true, false, false),

    /// The worst behaviour that POSIX allows.
    WORST(false, false, true);

    private final boolean ordersDirectoryChanges;
    private final boolean writesBeforeReplacing;
    private final boolean leavesZeros;

    FileSystemModel(
            boolean ordersDirectoryChanges, boolean writesBeforeReplacing, boolean leavesZeros) {
        this.ordersDirectoryChanges = ordersDirectoryChanges;
        this.writesBeforeReplacing = writesBeforeReplacing;
        this.leavesZeros = leavesZeros;
    }

    /// Returns whether directory changes survive in the order in which they were made, as with a
    /// journal. Otherwise, any change may survive without earlier ones.
    boolean ordersDirectoryChanges() {
        return ordersDirectoryChanges;
    }

    /// Returns the longest time for which a directory change stays in memory. ext4 commits its
    /// journal every 5 s.
    long commitNanos(long writebackNanos) {
        return this == EXT4
                ? Math.min(writebackNanos, Duration.ofSeconds(5).toNanos())
                : writebackNanos;
    }

    /// Returns whether a file's data is written before a rename replaces another file with it.
    boolean writesBeforeReplacing() {
        return writesBeforeReplacing;
    }

    /// Returns whether a file can grow without all of its new blocks being written. Those then read
    /// as zeros, as on ext4 mounted with `data=writeback`.
    boolean leavesZeros() {
        return leavesZeros;
    }
}
