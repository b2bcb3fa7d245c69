package hearsay.simulations.simulator.world.disk;

import java.util.HashMap;
import java.util.Map;

/// Counts the operations of a disk that its faults can affect.
public final class DiskCounts {

    private final Map<String, Long> failedReads = new HashMap<>(); // never iterated
    long timedSyncs;
    long failedSyncs;
    long failedWrites;

    /// Returns the number of syncs that took virtual time.
    public long timedSyncs() {
        return timedSyncs;
    }

    public long failedSyncs() {
        return failedSyncs;
    }

    public long failedWrites() {
        return failedWrites;
    }

    /// Returns how often a file was looked for, and was missing or unreadable.
    public long failedReads(String path) {
        return failedReads.getOrDefault(path, 0L);
    }

    void onFailedRead(String path) {
        failedReads.merge(path, 1L, Long::sum);
    }
}
