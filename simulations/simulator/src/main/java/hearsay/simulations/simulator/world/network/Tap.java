package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;

/// An observer of cluster bus messages. A network without a tap pays no cost for the feature.
public interface Tap {

    /// Called when a message is delivered to a process.
    void onDelivered(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message);

    /// Returns whether this tap also wants heartbeats that only repeat earlier information. In a
    /// large cluster nearly all of them do.
    default boolean wantsRepeats() {
        return true;
    }

    /// Called instead of [#onDelivered] for a heartbeat with no new information, if [#wantsRepeats]
    /// returns false.
    default void onRepeated(long arrivedNanos, String fromIp, String toIp) {}

    /// Returns whether this tap needs every heartbeat with its full gossip section, which disables
    /// packet-free exchanges.
    default boolean needsFullPackets() {
        return false;
    }

    /// Called when a message will never arrive: it was dropped, or its link closed first.
    void onLost(long sentNanos, String fromIp, String toIp, BusMessage message);
}
