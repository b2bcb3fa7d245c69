package hearsay.simulations.simulator.run;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.simulator.world.network.Tap;

/// Forwards bus messages to two taps.
record CompositeTap(Tap first, Tap second) implements Tap {

    @Override
    public void onDelivered(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        first.onDelivered(sentNanos, arrivedNanos, fromIp, toIp, message);
        second.onDelivered(sentNanos, arrivedNanos, fromIp, toIp, message);
    }

    @Override
    public boolean wantsRepeats() {
        return first.wantsRepeats() || second.wantsRepeats();
    }

    @Override
    public boolean needsFullPackets() {
        return first.needsFullPackets() || second.needsFullPackets();
    }

    @Override
    public void onRepeated(long arrivedNanos, String fromIp, String toIp) {
        first.onRepeated(arrivedNanos, fromIp, toIp);
        second.onRepeated(arrivedNanos, fromIp, toIp);
    }

    @Override
    public void onLost(long sentNanos, String fromIp, String toIp, BusMessage message) {
        first.onLost(sentNanos, fromIp, toIp, message);
        second.onLost(sentNanos, fromIp, toIp, message);
    }
}
