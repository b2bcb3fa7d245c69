package hearsay.simulations.testkit.group;

import hearsay.client.connection.Reply;
import hearsay.gossip.version.Difference;
import hearsay.node.fault.ClientFaults;
import hearsay.node.parts.NodeComponents;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.testkit.hosting.ClientKeys;
import hearsay.simulations.testkit.hosting.Launching;
import hearsay.simulations.testkit.hosting.TimedOut;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The processes, network and clock under a [Group]: real ones inside this JVM, or a simulated
/// world. Each operation is complete when its method returns.
public interface Backend extends AutoCloseable {

    /// Returns all nodes: the initial masters, then the replicas, then any Sentinels.
    List<? extends GroupNode> nodes();

    /// Starts all nodes from scratch. They may still be finding each other when it returns.
    ///
    /// @param isHealthy tells when they have
    /// @throws IOException if a port is taken
    void install(BooleanSupplier isHealthy) throws IOException;

    KitDefaults defaults();

    OperatorConnections openOperator();

    /// Opens further connections, on which a blocking command delays no others.
    OperatorConnections openOwnOperator();

    /// Returns the clients' TLS credentials, or null if the nodes use plain TCP.
    @Nullable ClientKeys clientKeys();

    /// Returns the generator that resolves targets such as `any replica`.
    RandomGenerator random();

    /// Returns a node's reply to the test kit as an application would get it.
    default Reply asClientSees(List<String> command, Reply reply) {
        return reply;
    }

    /// @throws IllegalStateException if a test's command cannot have its usual effect on this node
    default void checkCommand(int port, List<String> command) {}

    // Processes.

    /// Returns the nodes' own processes, which have no wiretap; empty if they have none.
    default Optional<Launching.Launched> launched() {
        return Optional.empty();
    }

    void kill(int port);

    /// Starts a node that is down, and waits until it has loaded its data.
    void restart(int port);

    void pause(int port);

    void resume(int port);

    /// Returns whether the commands that clients send during a pause can be told from later ones.
    default boolean seesCommandsDuringPause() {
        return false;
    }

    /// Brings the commands that wait for a paused node into the command log.
    default void logWaitingCommands(int port) {}

    /// Returns a running node's replication offset, which includes every acknowledged write.
    long currentOffset(int port);

    /// Returns whether a node is a real server, for which [#onNode] does not work.
    default boolean isRealServer(int port) {
        return false;
    }

    /// Runs a function on the thread of a node that is running, not paused and not a Sentinel.
    <T> T onNode(int port, Function<NodeComponents, T> function);

    /// Returns the version of a node that is running, not paused and not a Sentinel.
    default ServerVersion versionOf(int port) {
        return onNode(port, node -> node.server().settings().server().version());
    }

    /// Like [#versionOf], also for a real server of a version that the model does not have.
    default Set<Difference> differencesOf(int port) {
        return versionOf(port).differences();
    }

    // Network.

    /// Blocks a route.
    ///
    /// @return an action that ends this cut and leaves others in place
    Runnable cut(Route route);

    /// Keeps a master's writes from its replicas, until the returned action runs.
    default Runnable holdReplication(int master, List<Integer> replicas) {
        return cut(Route.across(List.of(List.of(master), replicas)));
    }

    /// Returns whether at least one direction between two nodes is blocked.
    boolean isCut(int port, int otherPort);

    /// @return an action that ends the fault
    Runnable begin(MessageFault fault);

    /// Applies a function to the wiretap between the nodes, on a thread that may change it.
    <T> T onWiretap(Function<Wiretap, T> function);

    /// Ends all partitions and message faults.
    void heal();

    ClientFaults clientFaults();

    // Events.

    EventSink eventLog();

    /// Listens to what the nodes log, with the times of the wiretap, until the returned action
    /// runs.
    Runnable subscribe(Consumer<EventLogEntry> listener);

    /// Passes everything that the nodes have logged so far to the listeners.
    default void flushEvents() {}

    /// @throws IllegalStateException if the listeners would miss events
    default void checkEventsAreLogged() {}

    /// Returns the event log, one line per event.
    String eventLogText();

    /// Marks the start of a test in the event log.
    void resetEventLog();

    /// Waits until a condition holds.
    ///
    /// @param description completes "waiting until"
    /// @param state describes the current state if the wait times out
    /// @throws TimedOut if the condition did not hold in time
    void await(
            BooleanSupplier condition,
            Duration timeout,
            String description,
            Supplier<String> state);

    @Override
    void close();
}
