package hearsay.simulations.simulator.world.binary;

import java.io.IOException;
import java.nio.channels.ByteChannel;

/// A real server's process, together with the children that it forks.
public interface ServerProcess {

    /// Waits for the connection of the server or, on later calls, of its newest child. Reading from
    /// it throws a [ServerException] if the process computes or waits for too long in real time.
    ///
    /// @throws ServerException if the process has exited without connecting
    ByteChannel accept() throws IOException;

    /// Returns what has been written to standard output and standard error since the last call,
    /// with one character for each byte.
    String readOutput() throws IOException;

    /// Waits until the server has exited, and returns its status as a shell would.
    int awaitExit();

    /// Kills the server and its children if they are running, and releases their resources.
    void destroy();
}
