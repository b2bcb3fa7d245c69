package hearsay.simulations.network;

import hearsay.gossip.bus.BusMessage;

/// Watches the messages of the cluster bus. A network without one spends nothing on it.
public interface Tap {

    /// A process has got it.
    void delivered(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message);

    /// Whether it wants to be told also of heartbeats that say only what it was told before: in a
    /// large cluster nearly all do.
    default boolean hearsRepetitions() {
        return true;
    }

    /// A process has got a heartbeat that says only what was told before: instead of [#delivered],
    /// for who does not want to hear [repetitions][#hearsRepetitions].
    default void repeated(long arrivedNanos, String fromIp, String toIp) {}

    /// Whether it needs each heartbeat with all of its gossip, so that none is exchanged without
    /// packets.
    default boolean weighsPackets() {
        return false;
    }

    /// It will never arrive: dropped, or its link ended before it was there.
    void lost(long sentNanos, String fromIp, String toIp, BusMessage message);
}
