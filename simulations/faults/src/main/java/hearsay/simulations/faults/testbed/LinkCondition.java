package hearsay.simulations.faults.testbed;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.faults.fault.Latency;
import java.time.Duration;

/// An impairment of the traffic between nodes. The first three apply to replication, MIGRATE,
/// Sentinels and the cluster bus; the others only to the bus.
public sealed interface LinkCondition {

    record Delay(Latency latency) implements LinkCondition {}

    /// Loses packets, which are retransmitted as by TCP.
    record Loss(double probability) implements LinkCondition {}

    /// Limits each connection, in each direction.
    record Bandwidth(long bytesPerSecond) implements LinkCondition {}

    record Duplication(double probability) implements LinkCondition {}

    /// Lets later messages overtake a message for up to `late`.
    record Reordering(double probability, Duration late) implements LinkCondition {}

    /// Drops messages for good, in one direction.
    record Drop(BusMessage.Type type, double probability, int maxCount, boolean isFromTargets)
            implements LinkCondition {}
}
