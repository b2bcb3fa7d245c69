package hearsay.simulations.faults.testbed;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Latency;
import java.time.Duration;

/// The machines of a testbed's nodes, where the runtime controls their disks, clocks and programs.
public interface Machines {

    /// Cuts the power of a node's machine, and returns whether that lost a process or data.
    boolean cutPower(int port);

    /// @return the action that sets the clock back
    Runnable jumpClock(int port, Duration step);

    /// @return the action that restores the rate
    Runnable driftClock(int port, double partsPerMillion);

    Effect slowDownDisk(int port, Latency sync);

    Effect fillDisk(int port);

    Effect failNextSync(int port);

    Effect makeUnreadable(int port, String file);

    /// Sets the version that a node has from its next start on.
    ///
    /// @return the action that restores the previous version
    Runnable install(int port, ServerVersion version);

    /// Returns whether a node serves and, if it is a replica, is in sync with its master.
    boolean isHealthy(int port);

    /// Returns a generous time for a node to save, be replaced, load and sync, where that is not
    /// negligible.
    default Duration restartAllowance() {
        return Duration.ZERO;
    }
}
