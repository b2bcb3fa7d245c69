package hearsay.simulations.network;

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
}
