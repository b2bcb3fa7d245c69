package hearsay.simulations.clients.servers;

import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.clients.situation.World;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// The processes of a [World], known by the ports on which they listen. Operations that fail throw
/// [IOException] or an unchecked exception.
public interface Servers extends AutoCloseable {

    String HOST = "127.0.0.1";

    /// Starts servers. They may still be finding each other when it returns.
    interface Factory {
        /// @param users ACL users, in `ACL SETUSER` syntax
        Servers start(World world, List<String> users) throws IOException, InterruptedException;
    }

    /// Returns the ports in the order of the world: masters, replicas, Sentinels.
    List<Integer> ports();

    /// Returns the port by which clients and the command log know a node.
    int clientPort(int port);

    /// Returns the port of a managed primary's address.
    int primaryPort();

    /// Returns the node to which a managed primary's address leads.
    int managedMaster();

    void failOverManaged(String oldConnections);

    /// Returns whether a node is running and not paused.
    boolean isResponsive(int port);

    void crash(int port) throws IOException, InterruptedException;

    void restart(int port) throws IOException, InterruptedException;

    void setPaused(int port, boolean isPaused) throws IOException, InterruptedException;

    long addClientFault(String keyword, Map<String, String> options, List<Integer> ports);

    void removeClientFault(long id);

    /// Returns how often a client fault has fired, even if it has been removed.
    long hits(long id);

    /// Empties the command log, which is on from the start.
    void clearLog();

    /// @throws IllegalStateException if the log has overflowed
    List<LoggedCommand> log();

    @Override
    void close();
}
