package hearsay.simulations.simulator.world.network;

import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Delivery counters and the fingerprint of a network, and the [Tap] that observes its cluster bus.
final class DeliveryTracker {

    private final EventQueue eventQueue;
    private long fingerprint = 0x9E3779B97F4A7C15L;
    private long deliveryCount;
    private @Nullable Tap tap;
    private @Nullable StreamTap streamTap;
    private int changeCount;
    private int reachabilityVersion;
    private boolean hasAnyExited;
    private int tapCount;
    private @Nullable Wiretap wiretap;
    private Map<String, Integer> tappedPorts = Map.of();

    DeliveryTracker(EventQueue eventQueue) {
        this.eventQueue = eventQueue;
    }

    /// Records a delivery at the current time.
    ///
    /// @param kind a code for the type of message
    void recordDelivery(NetworkMachine from, NetworkMachine to, int kind, int length) {
        deliveryCount++;
        mix(eventQueue.nanos());
        mix(((long) from.number() << 40) ^ ((long) to.number() << 16) ^ kind);
        mix(length);
    }

    private void mix(long value) {
        long mixed = (fingerprint ^ value) * 0xBF58476D1CE4E5B9L;
        fingerprint = mixed ^ (mixed >>> 29);
    }

    /// Returns a hash of all recorded deliveries.
    long fingerprint() {
        return fingerprint;
    }

    long deliveryCount() {
        return deliveryCount;
    }

    /// Counts a PING and its PONG that used no packets.
    void countExchange() {
        deliveryCount += 2;
    }

    /// Records pong times that were exchanged without packets.
    ///
    /// @param content a number that depends on which were chosen
    void recordGossip(long linkId, long content) {
        mix(eventQueue.nanos() ^ linkId << 32 ^ content);
    }

    /// Records a change in network conditions or participants.
    void recordChange() {
        changeCount++;
    }

    /// Records that connections or messages that were refused or lost so far may now succeed.
    void recordReachabilityChange() {
        reachabilityVersion++;
    }

    /// Records that a process has exited, so links to it may be refused.
    void recordExit() {
        hasAnyExited = true;
    }

    boolean hasAnyExited() {
        return hasAnyExited;
    }

    int reachabilityVersion() {
        return reachabilityVersion;
    }

    int changeCount() {
        return changeCount;
    }

    /// Returns the number of taps installed so far, including the current one.
    int tapCount() {
        return tapCount;
    }

    /// See [Tap#needsFullPackets].
    boolean needsFullPackets() {
        return tap != null && tap.needsFullPackets();
    }

    @Nullable Tap tap() {
        return tap;
    }

    void tap(@Nullable Tap newTap) {
        tap = newTap;
        tapCount++;
    }

    @Nullable StreamTap streamTap() {
        return streamTap;
    }

    void setStreamTap(StreamTap newTap) {
        streamTap = newTap;
    }

    void setWiretap(Wiretap newWiretap, Map<String, Integer> portsByIp) {
        wiretap = newWiretap;
        tappedPorts = portsByIp;
    }

    /// Returns null unless a wiretap watches both ends of the path.
    Wiretap.@Nullable Channel openChannel(Path path, boolean isOutbound) {
        if (wiretap == null) return null;
        Integer from = tappedPorts.get(path.from().ip());
        Integer to = tappedPorts.get(path.to().ip());
        return from == null || to == null ? null : wiretap.new Channel(from, to, isOutbound);
    }
}
