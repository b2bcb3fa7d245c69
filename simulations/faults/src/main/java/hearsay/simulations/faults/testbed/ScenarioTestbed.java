package hearsay.simulations.faults.testbed;

import hearsay.gossip.migration.MigrationState;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Replacement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// A testbed that runs the schedule of a scenario. Tasks and listeners run on one thread.
public interface ScenarioTestbed extends Testbed {

    /// An entry of the event log that can trigger a fault.
    ///
    /// @param source a node's port, or the name of another source
    /// @param candidate for a vote, the name of the replica that received it
    record Trigger(long nanos, String source, Optional<String> candidate) {}

    /// The parts of a simulated world that are not nodes.
    interface Platform {

        /// Makes a paused node answer `-BUSY` once its threshold has passed. See [Fault.Busy].
        ///
        /// @param pause pauses the node with the given log entry, and returns its undo
        Effect runLongCommand(int port, Fault.Busy.Kind kind, Function<FaultEvent, Runnable> pause);

        /// Gives a node that is down the files with which it first started, and no others.
        void restoreInitialFiles(int port);

        /// Prepares the next start of a node, and returns false if it cannot be replaced in this
        /// way.
        boolean replaceAtNextStart(int port, Replacement replacement);

        Effect requestOfKubernetes(Fault.OnPods request, List<Integer> ports);

        /// Returns the number of each worker by its name in the event log, in order.
        Map<String, Integer> workers();

        Effect pauseWorker(int number);

        Effect impairLookups(Fault.Lookups fault, List<Integer> ports);

        /// Holds the migrations of all running nodes in a state, or releases them.
        void setMigrationsHeld(MigrationState state, boolean isHeld);
    }

    /// Returns the runtime's timer, which also stamps the entries of the event log.
    long nanos();

    /// Runs a task at a reading of [#nanos].
    void at(long nanos, Runnable task);

    /// Listens to the entries of one type, and returns the action that ends the subscription.
    Runnable subscribe(String eventType, Consumer<Trigger> listener);

    /// Connects to a node, past the client faults.
    void connect(int port, ClientConnection.Listener listener);

    /// Returns whether a fault of the network separates the connections of [#connect] from a node.
    default boolean isCutOff(int port) {
        return false;
    }

    /// Opens connections for reading the nodes' state. A simulated network does not delay them.
    default Operator.Session openForViews() {
        return operator().open();
    }

    /// Returns the node that was promoted last.
    Optional<Integer> lastWinner();

    /// Ends what is left of the faults of the network and the disks after all have been reverted.
    default void restore() {}

    /// Returns whether a node runs a server that has no recognized log line for an event.
    default boolean cannotReport(int port, String event) {
        return false;
    }

    default Optional<Platform> platform() {
        return Optional.empty();
    }
}
