package hearsay.simulations.testkit.hosting;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A group of related Redis processes, identified by port. Each operation is complete when its
/// method returns.
public interface NodeGroup extends AutoCloseable {

    /// The timeout of a wait for which the test gives none.
    Duration TIMEOUT = Duration.ofSeconds(30);

    /// Returns the ports of all nodes, including those that are down, initial masters first. They
    /// do not change during the group's lifetime.
    int[] ports();

    /// Returns the ports of the nodes that a target in scenario syntax selects, at least one.
    ///
    /// @throws IllegalArgumentException if the target is invalid or matches no node
    int[] select(String target);

    /// Returns whether the process is running, even if it is paused.
    boolean isUp(int port);

    boolean isPaused(int port);

    /// Returns whether the node considers itself a master; false while it is down.
    boolean isMaster(int port);

    /// Sends a command and waits for the reply, see [ReplyTree].
    Object[] call(int port, String... args);

    /// Returns the clients' TLS credentials, or null if the nodes use plain TCP.
    @Nullable ClientKeys clientKeys();

    void kill(int port);

    void restart(int port);

    void pause(int port);

    void resume(int port);

    /// Isolates the groups of ports from each other. Ports in no group still reach all.
    void partition(int[]... groups);

    /// Arms a fault on client connections and returns its ID. Its counts cover the whole group.
    ///
    /// @param keyword the fault in scenario syntax, such as `drop-reply`
    /// @param ports the nodes that it applies to; none for all
    /// @throws IllegalArgumentException if it is invalid; the message starts with the field
    /// @throws IllegalStateException if there are too many
    long addClientFault(String keyword, Map<String, String> options, int... ports);

    /// @return false if no such fault is armed
    boolean removeClientFault(long id);

    /// Returns the armed client faults, oldest first.
    List<ClientFaultStatus> clientFaults();

    /// Returns a client fault that has been added since the last [#renew], even if it was removed.
    ///
    /// @throws IllegalArgumentException if there is none
    ClientFaultStatus clientFault(long id);

    /// Returns the client faults since the last [#renew] that never fired, including removed ones.
    List<ClientFaultStatus> unappliedClientFaults();

    void awaitClientFault(long id, long applied, Duration timeout);

    /// Empties the command log and switches it on.
    void startCommandLog(int capacity);

    void stopCommandLog();

    /// @param filter the matchers, as for a client fault
    /// @throws IllegalStateException if the log is off or has overflowed
    List<CommandRecord> commands(Map<String, String> filter);

    /// Returns how many matching commands have been executed.
    ///
    /// @throws IllegalStateException as [#commands] does, or if an outcome is unknown
    int executions(Map<String, String> filter);

    /// Ends partitions, faults and pauses.
    void heal();

    /// Returns the port of a slot's master. Outside a cluster, one master serves all slots.
    int master(int slot);

    /// Returns the ports of a master's running replicas.
    int[] replicasOf(int masterPort);

    /// Returns the port of the slot's new master.
    int awaitFailover(int slot, Duration timeout);

    void awaitHealthy(Duration timeout);

    void awaitReplicated(int masterPort, Duration timeout);

    void awaitBlocked(int port, int clients, Duration timeout);

    /// Returns the event log, one line per event.
    String eventLog();

    /// Returns a snapshot of all current keys, for [#reset].
    Object keys();

    /// Resets the group to a healthy state, recreating it on the same ports if a test broke it.
    ///
    /// @param snapshot the exact set of keys to restore, or null for none
    void renew(@Nullable Object snapshot);

    /// Stops all nodes and releases their threads and ports.
    @Override
    void close();
}
