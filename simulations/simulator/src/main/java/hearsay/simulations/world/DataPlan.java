package hearsay.simulations.world;

import hearsay.simulations.text.ByteSizes;
import java.time.Duration;

/// The data that each shard is declared to hold. See [hearsay.node.port.DeclaredData].
///
/// @param size the `used_memory` of each master in bytes
/// @param writes the replication traffic of each master in bytes per second
public record DataPlan(long size, long writes, DataRates rates) {

    /// Keeps every duration within the range of the world's clock, even at the lowest rate.
    private static final long MAX_BYTES = 1L << 40;

    public DataPlan {
        if (size < 0 || size > MAX_BYTES || writes < 0 || writes > MAX_BYTES)
            throw new IllegalArgumentException(
                    "size and writes must be from 0 to 1024gb, but were %s and %s"
                            .formatted(ByteSizes.format(size), ByteSizes.format(writes)));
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
