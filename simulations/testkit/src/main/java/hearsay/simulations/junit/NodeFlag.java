package hearsay.simulations.junit;

/// What a cluster node or a Sentinel believes about the state of a node.
public enum NodeFlag {
    PFAIL,
    FAIL,
    HANDSHAKE,
    NOADDR,
    NOFAILOVER,
    SDOWN,
    ODOWN
}
