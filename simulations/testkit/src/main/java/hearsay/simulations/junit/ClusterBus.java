package hearsay.simulations.junit;

/// The transport of the gossip between nodes in separate JVMs.
public enum ClusterBus {
    /// Redis' binary packets over TCP.
    REDIS,

    /// Actor messages over Akka remoting. The JVMs also form an Akka cluster.
    AKKA
}
