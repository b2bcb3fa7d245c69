package hearsay.simulations.simulator.world;

import java.util.Locale;

/// The way in which the nodes of a simulated cluster exchange heartbeats.
public enum HeartbeatMode {
    /// Every PING and PONG is a packet with Redis' gossip, and nodes.conf is written at each
    /// change.
    EXACT,

    /// Shortcuts that make a thousand nodes affordable; see
    /// [hearsay.simulations.simulator.world.network.FastHeartbeats]. Nodes with no new information
    /// for each other exchange only pong times, at one instant. Links are open from the start, dead
    /// processes get no connection attempts, and nodes.conf is written on exit.
    FAST;

    /// Node count from which [#FAST] is the default.
    private static final int FAST_NODE_THRESHOLD = 80;

    /// The notice shown with every result obtained in [#FAST] mode.
    public static final String FAST_NOTICE =
            "This result uses heartbeats = fast, which approximates Redis' gossip;"
                    + " --heartbeats exact simulates every packet.";

    public static HeartbeatMode defaultFor(int nodes) {
        return nodes >= FAST_NODE_THRESHOLD ? FAST : EXACT;
    }

    /// Returns the value of the scenario key and the option: `exact` or `fast`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
