package hearsay.simulations.simulator.world.network;

import hearsay.simulations.faults.fault.ArgumentChecks;
import hearsay.simulations.faults.fault.Latency;
import java.time.Duration;

/// The latency, loss and bandwidth of one direction between two machines.
///
/// @param latency the latency of a packet
/// @param loss the probability that one stream flush or one bus message is lost. TCP retransmits it
///   after 200 ms, 400 ms and so on, and later data waits behind it
/// @param duplication the probability that a bus message arrives twice
/// @param reordering the probability that a bus message may be overtaken by others
/// @param maxExtraDelay the maximum extra delay of a reordered message or a duplicate
/// @param bytesPerSecond the bandwidth, or 0 for no limit; excess data is queued. Streams count
///   their bytes, and the bus counts the size of Redis' own packets
public record PathConditions(
        Latency latency,
        double loss,
        double duplication,
        double reordering,
        Duration maxExtraDelay,
        long bytesPerSecond) {

    /// A latency of 100 µs and no faults.
    public static final PathConditions DEFAULT = of(Latency.fixed(Duration.ofNanos(100_000)));

    public PathConditions {
        ArgumentChecks.requireProbability(loss);
        ArgumentChecks.requireProbability(duplication);
        ArgumentChecks.requireProbability(reordering);
        ArgumentChecks.requirePositive("how late", maxExtraDelay);
        if (bytesPerSecond < 0)
            throw new IllegalArgumentException("a bandwidth cannot be negative");
    }

    public static PathConditions of(Latency latency) {
        return new PathConditions(latency, 0, 0, 0, Duration.ofMillis(10), 0);
    }

    /// Returns whether there is no loss, duplication or reordering.
    boolean isReliable() {
        return loss == 0 && duplication == 0 && reordering == 0;
    }

    public PathConditions withLatency(Latency other) {
        return new PathConditions(
                other, loss, duplication, reordering, maxExtraDelay, bytesPerSecond);
    }

    public PathConditions withLoss(double probability) {
        return new PathConditions(
                latency, probability, duplication, reordering, maxExtraDelay, bytesPerSecond);
    }

    public PathConditions withDuplication(double probability) {
        return new PathConditions(
                latency, loss, probability, reordering, maxExtraDelay, bytesPerSecond);
    }

    public PathConditions withReordering(double probability, Duration maxDelay) {
        return new PathConditions(
                latency, loss, duplication, probability, maxDelay, bytesPerSecond);
    }

    public PathConditions withBandwidth(long bytes) {
        return new PathConditions(latency, loss, duplication, reordering, maxExtraDelay, bytes);
    }
}
