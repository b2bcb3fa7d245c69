package hearsay.simulations.launcher.machines;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Access to the agents of all machines. The implementation is found by Java's service loader, and
/// only when there may be a multi-machine cluster.
public interface Agents {

    /// Returns true if an agent runs on this machine. Very cheap if none has ever run here.
    boolean isRunningLocally() throws IOException;

    /// Returns the machines that currently answer, in order.
    ///
    /// @throws hearsay.simulations.console.CommandFailedException if none does
    /// @throws IOException if the local files that list the machines cannot be read
    List<Machine> machines() throws IOException;

    /// Sends a request about the nodes on one machine.
    ///
    /// @param timeoutSeconds the timeout for the reply
    /// @throws IOException if there is no reply
    <R extends JsonSerializable> R call(String machine, AgentRequest<R> request, int timeoutSeconds)
            throws IOException;

    /// Returns the local directory where commands keep their state about the cluster.
    Path directory();
}
