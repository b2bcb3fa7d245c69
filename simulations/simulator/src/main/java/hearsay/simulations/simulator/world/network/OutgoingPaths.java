package hearsay.simulations.simulator.world.network;

/// The paths from one machine to all others.
interface OutgoingPaths {

    /// Returns the machine with the given IP; `localhost` and `127.0.0.1` denote this one.
    NetworkMachine machine(String host);

    Path to(NetworkMachine remote);

    /// Returns whether traffic to and from a machine [arrives almost
    /// immediately][Path#isLowLatency].
    boolean isLowLatency(NetworkMachine remote);
}
