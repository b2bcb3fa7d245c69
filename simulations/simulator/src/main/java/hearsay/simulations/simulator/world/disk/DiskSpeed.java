package hearsay.simulations.simulator.world.disk;

import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/// The latency model of a disk.
///
/// @param syncNanos distribution of the duration of one fsync, of a file or a directory
/// @param nanosPerByte time to write one byte
public record DiskSpeed(ToLongFunction<RandomGenerator> syncNanos, double nanosPerByte) {

    /// A disk without latency.
    public static final DiskSpeed IMMEDIATE = new DiskSpeed(_ -> 0, 0);

    /// A server SSD: an fsync takes at least 0.2 ms and 0.5 ms on average; 500 MB/s.
    public static final DiskSpeed SSD = withExponentialTail(200_000, 300_000, 2);

    /// Returns a disk whose fsync time has a fixed minimum and an exponential tail.
    ///
    /// @param minNanos minimum duration of an fsync
    /// @param meanExtraNanos mean of the exponentially distributed extra time
    public static DiskSpeed withExponentialTail(
            long minNanos, long meanExtraNanos, double nanosPerByte) {
        return new DiskSpeed(
                rng -> minNanos + (long) (rng.nextExponential() * meanExtraNanos), nanosPerByte);
    }
}
