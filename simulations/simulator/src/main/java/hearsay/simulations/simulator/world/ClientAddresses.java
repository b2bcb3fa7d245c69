package hearsay.simulations.simulator.world;

/// The addresses from which applications connect to nodes and Sentinels.
public final class ClientAddresses {

    /// The start of the IPs of all client machines.
    public static final String CLIENT_IP_PREFIX = "10.1.";

    /// The IP of the relay in front of a managed primary.
    public static final String RELAY_IP = "10.2.0.1";

    private ClientAddresses() {}

    /// Returns whether a connection from this address carries an application's commands, rather
    /// than those of a node, Sentinel, monitor or operator.
    public static boolean isClientAddress(String address) {
        return address.startsWith(CLIENT_IP_PREFIX) || address.startsWith(RELAY_IP + ":");
    }
}
