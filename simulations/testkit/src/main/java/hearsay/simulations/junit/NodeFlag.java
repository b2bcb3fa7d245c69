package hearsay.simulations.junit;

/// A node's state in the view of a cluster node or a Sentinel.
public enum NodeFlag {
    PFAIL,
    FAIL,
    HANDSHAKE,
    NOADDR,
    NOFAILOVER,
    SDOWN,
    ODOWN
}
