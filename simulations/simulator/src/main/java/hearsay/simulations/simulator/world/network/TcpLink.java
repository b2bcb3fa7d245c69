package hearsay.simulations.simulator.world.network;

import hearsay.node.link.Link;
import org.jspecify.annotations.Nullable;

/// A link of the simulated network, with the details of TCP that a socket API exposes.
public interface TcpLink extends Link {

    /// Returns the error that ended the connection, such as `Connection reset`; null if it is open
    /// or was closed in order.
    @Nullable String error();

    /// Sends a keepalive probe, and returns whether it is answered. A machine that has forgotten
    /// the connection answers with a reset.
    boolean probe();

    /// Closes the link, so that the peer sees a reset after the data that is under way.
    void closeWithReset();

    /// Sends a FIN, and goes on receiving.
    void halfClose();

    /// While the window is closed, the bytes that arrive still count as unsent for the peer.
    void setWindowOpen(boolean isOpen);
}
