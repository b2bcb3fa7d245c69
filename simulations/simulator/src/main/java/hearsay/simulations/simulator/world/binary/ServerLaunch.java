package hearsay.simulations.simulator.world.binary;

import java.util.List;
import java.util.Optional;

/// The description of one start of a real server.
///
/// @param name the host's name in the event log
/// @param directory the directory on the simulated disk in which the server works
/// @param directives the configuration of a cluster node; empty for any other server, which has its
///   redis.conf or sentinel.conf on the disk
/// @param overrides lines that follow its configuration
/// @param monitoredMasters the names of the masters of a Sentinel; empty for any other server
/// @param startCount 1 for the first process of the host
public record ServerLaunch(
        ServerProgram program,
        String name,
        String directory,
        Optional<String> directives,
        List<String> overrides,
        List<String> monitoredMasters,
        int startCount,
        long seed,
        Observation observation) {

    /// The way in which the simulator asks the server for its status.
    ///
    /// @param login the arguments of AUTH; empty if the server needs none
    /// @param isDetailed whether to ask also for what only the waits of the test kit need
    public record Observation(List<String> login, boolean isDetailed) {}

    boolean isSentinel() {
        return !monitoredMasters.isEmpty();
    }
}
