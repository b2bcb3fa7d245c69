package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import org.jspecify.annotations.Nullable;

/// The cluster bus of a real server, whose packets must arrive byte for byte. It connects to the
/// buses of modelled nodes too.
public interface PacketBus extends Bus {

    /// A listener that gets the bytes of a message if its sender supplied them.
    interface Listener extends BusListener {
        void receivedPacket(long linkId, byte[] packet);
    }

    /// Sends a packet on an open link.
    ///
    /// @param message the decoded packet, which faults, taps and modelled nodes see; null if its
    ///   format is unknown, in which case only a real server receives it
    void sendPacket(long linkId, byte[] packet, @Nullable BusMessage message);
}
