package hearsay.gossip.bus;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import org.jspecify.annotations.Nullable;

/// The part of a packet header that rarely changes: the sender's identity, address and slots.
///
/// A sender reuses the same object until something changes, so that within one JVM a receiver can
/// detect an unchanged profile by identity.
///
/// @param sender the sender's ID
/// @param configEpoch the epoch of the sender's slots; a replica sends its master's
/// @param slots the sender's slots; a replica sends its master's
/// @param master the sender's master, null if the sender is a master
/// @param ip the announced IP address, or "" to make receivers use the connection's peer address
/// @param port the client port for plain TCP
/// @param tlsPort the client port for TLS, 0 for none. (The wire fields are "port" and "pport";
///   `tls-cluster` determines which is the TLS port.)
/// @param busPort the cluster bus port
/// @param flags the sender's own flags, see [hearsay.gossip.model.NodeFlags]
public record Profile(
        NodeId sender,
        long configEpoch,
        SlotSet slots,
        @Nullable NodeId master,
        String ip,
        int port,
        int tlsPort,
        int busPort,
        int flags) {}
