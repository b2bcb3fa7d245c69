package hearsay.simulations.simulator.world.binary;

import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.node.link.LinkListener;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.WorldEvent;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The part of a simulated world that a real server's process needs.
public interface ServerHost {

    /// Returns the current address.
    Address address();

    /// Returns the IP of the machine itself, which differs from that of [#address] behind a NAT.
    String localIp();

    /// Returns the time on the host's wall clock, in nanoseconds since the Unix epoch.
    long wallNanos();

    /// Returns whether a connection to this port is a link of the cluster bus.
    boolean isBusPort(int port);

    /// Returns the listener with which to accept connections, in place of the server's own.
    LinkListener interceptClients(LinkListener server);

    /// Resolves a name, and passes on its IP, or null, when the lookup's time has passed.
    void resolve(String name, Consumer<@Nullable String> onAnswer);

    /// Returns the nanoseconds that a snapshot of this size takes, and tells the user what is left
    /// out.
    long chargeSnapshot(long dataBytes);

    /// Called before the event is logged.
    void onNodeId(NodeId id);

    void onMilestone(Milestone milestone);

    /// Called when the server has exited by itself.
    ///
    /// @param event the entry for the event log
    void onExit(WorldEvent event);
}
