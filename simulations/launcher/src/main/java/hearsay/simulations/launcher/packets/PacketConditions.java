package hearsay.simulations.launcher.packets;

import hearsay.simulations.faults.fault.ArgumentChecks;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.testbed.LinkCondition;

/// The conditions applied to packets in one direction of a link.
///
/// @param cut true if all packets are dropped
/// @param loss probability that a packet is dropped, from 0 to 1
/// @param latency delay added to the relay's own processing time; packets are never reordered
public record PacketConditions(boolean cut, double loss, Latency latency) {

    /// No loss and no added latency.
    public static final PacketConditions NONE = new PacketConditions(false, 0, Latency.NONE);

    public PacketConditions {
        ArgumentChecks.requireProbability(loss);
    }

    public PacketConditions withCut(boolean isCut) {
        return new PacketConditions(isCut, loss, latency);
    }

    public PacketConditions withLoss(double probability) {
        return new PacketConditions(cut, probability, latency);
    }

    public PacketConditions withLatency(Latency newLatency) {
        return new PacketConditions(cut, loss, newLatency);
    }

    /// Returns a copy with the latency or the loss of a fault.
    public PacketConditions with(LinkCondition condition) {
        return switch (condition) {
            case LinkCondition.Delay delay -> withLatency(delay.latency());
            case LinkCondition.Loss packetLoss -> withLoss(packetLoss.probability());
            default -> throw new IllegalArgumentException("real packets cannot have " + condition);
        };
    }
}
