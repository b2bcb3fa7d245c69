package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.fault.ArgumentChecks;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.simulator.world.disk.FileSystemModel;
import java.time.Duration;
import java.util.Objects;

/// The network, the disks and the clocks of a world.
///
/// @param nat whether nodes announce an address other than the one they are bound to
/// @param latency the packet latency between two machines
/// @param loss the packet loss probability, from 0 to 1; TCP retransmits lost packets
/// @param duplication the probability that a bus message is duplicated, from 0 to 1
/// @param reordering the probability that a bus message is reordered, from 0 to 1
/// @param bandwidth the bandwidth of each machine in bytes per second; 0 for no limit
/// @param sync the latency of an fsync
/// @param flush the delay after which the operating system writes data to disk by itself
/// @param fileSystem determines what survives a power cut
/// @param clockOffset the maximum initial offset of a node's clock, in either direction
/// @param clockDrift the maximum drift of a clock in either direction, in parts per million
public record Hardware(
        boolean nat,
        Latency latency,
        double loss,
        double duplication,
        double reordering,
        long bandwidth,
        Latency sync,
        Duration flush,
        FileSystemModel fileSystem,
        Duration clockOffset,
        double clockDrift) {

    /// A fault-free local network, fast disks and exact clocks.
    public static final Hardware DEFAULT =
            new Hardware(
                    false,
                    Latency.LOCAL,
                    0,
                    0,
                    0,
                    0,
                    Latency.uniform(Duration.ofNanos(100_000), Duration.ofMillis(1)),
                    Duration.ofSeconds(30),
                    FileSystemModel.EXT4,
                    Duration.ZERO,
                    0);

    public Hardware {
        Objects.requireNonNull(latency);
        ArgumentChecks.requireProbability(loss);
        ArgumentChecks.requireProbability(duplication);
        ArgumentChecks.requireProbability(reordering);
        if (bandwidth < 0) throw new IllegalArgumentException("a bandwidth cannot be negative");
        Objects.requireNonNull(sync);
        ArgumentChecks.requirePositive("flush", flush);
        ArgumentChecks.requireNonNegative("offset", clockOffset);
        if (!(clockDrift >= 0 && clockDrift < 1_000_000))
            throw new IllegalArgumentException(
                    "a clock's drift is below 1000000 parts per million");
    }
}
