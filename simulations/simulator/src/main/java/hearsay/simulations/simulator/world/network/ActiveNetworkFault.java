package hearsay.simulations.simulator.world.network;

/// A network fault that is active until it is ended. Several may be active at once.
public interface ActiveNetworkFault {

    /// Removes the fault. Idempotent.
    void end();

    boolean isEnded();

    TrafficCount traffic();
}
