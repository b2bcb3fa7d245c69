package hearsay.simulations.launcher.packets;

import hearsay.simulations.faults.fault.LatencySampler;
import java.util.random.RandomGenerator;

/// The state of one directed link, which decides whether each packet is dropped or delayed. Used
/// only by the thread that reads the sender's device.
final class LinkShaper {

    /// Arrival time of a dropped packet.
    static final long NEVER = Long.MAX_VALUE;

    private final PacketConditions conditions;
    private final LatencySampler latency;
    private final RandomGenerator rng;
    private long lastArrivalNanos = Long.MIN_VALUE;

    LinkShaper(PacketConditions conditions, RandomGenerator rng) {
        this.conditions = conditions;
        this.rng = rng;
        latency = new LatencySampler(conditions.latency());
    }

    /// Returns the arrival time of a packet sent now, or [#NEVER] if it is dropped. Packets are
    /// never reordered, as on a single cable.
    long arrivalNanos(long nowNanos) {
        if (conditions.cut() || conditions.loss() > 0 && rng.nextDouble() < conditions.loss())
            return NEVER;
        lastArrivalNanos = Math.max(lastArrivalNanos, nowNanos + latency.sample(rng));
        return lastArrivalNanos;
    }
}
