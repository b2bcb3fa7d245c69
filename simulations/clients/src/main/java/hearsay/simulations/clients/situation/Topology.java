package hearsay.simulations.clients.situation;

/// The way in which clients find the master.
public enum Topology {
    CLUSTER,
    SENTINEL,
    /// One address that leads to the current master.
    MANAGED
}
