package hearsay.simulations.simulator.world;

import hearsay.gossip.member.Member;
import hearsay.node.parts.NodeComponents;
import hearsay.sentinel.member.Sentinel;
import hearsay.simulations.observer.status.ModelStatus;
import hearsay.simulations.observer.status.ServerStatus;
import hearsay.simulations.simulator.world.binary.BinaryServer;
import org.jspecify.annotations.Nullable;

/// A process on a host, from start to exit.
interface SimulatedProcess {

    /// Returns the components of the process's server; null for a real server.
    @Nullable NodeComponents components();

    /// Returns the state that can be seen from outside; null while the process is starting.
    default @Nullable ServerStatus status() {
        var components = components();
        return components == null ? null : new ModelStatus(components, member(), sentinel());
    }

    /// Returns the real server, or null if the process is modelled.
    default @Nullable BinaryServer binary() {
        return null;
    }

    /// Returns the cluster state, or null if the process is not a cluster member.
    default @Nullable Member member() {
        return null;
    }

    /// Returns the Sentinel state, or null if the process is not a Sentinel.
    default @Nullable Sentinel sentinel() {
        return null;
    }

    /// @param abruptly true if peers are not notified
    void kill(boolean abruptly);

    /// Asks the process to shut down.
    void terminate();

    void pause();

    void resume();

    /// Returns whether a modelled node is blocked in a call to its disk.
    default boolean isWaitingForDisk() {
        return false;
    }
}
