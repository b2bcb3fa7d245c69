package hearsay.simulations.simulator.world.binary;

import hearsay.gossip.version.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The executable of a real Redis or Valkey server.
public interface ServerProgram {

    Path path();

    /// Returns the same program with another limit on the real time of one turn.
    default ServerProgram withTurnTimeout(Duration timeout) {
        return this;
    }

    /// @throws ServerException if the program is not a server that can be simulated
    Release release();

    /// Starts a process, which waits for its first turn.
    ///
    /// @param workspace an existing directory for the process's own use, in which the directory
    ///   `data` is its working directory
    /// @param pid the process ID that the server sees
    /// @param seed determines the server's random numbers
    ServerProcess start(Path workspace, List<String> arguments, int pid, long seed)
            throws IOException;

    /// Returns the product and its version, such as `Valkey 9.1.0`.
    default String describe() {
        return (release().isValkey() ? "Valkey " : "Redis ") + release().number();
    }
}
