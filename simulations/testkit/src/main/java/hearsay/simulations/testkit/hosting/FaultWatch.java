package hearsay.simulations.testkit.hosting;

import java.util.List;
import java.util.Optional;

/// The effect of one fault on the application under test.
public interface FaultWatch {

    /// Every group implements this.
    interface Source {
        FaultWatch watchClientFault(long id);

        /// Begins to watch a fault that is about to be injected.
        ///
        /// @param ports its targets; none for all nodes
        FaultWatch watchNodes(String text, Scope scope, int... ports);

        /// Returns whether the current test must reach an application. It need not if it asserts
        /// through the kit, and has no client.
        ///
        /// @param isAddressGiven whether a client may have the group's address
        boolean needsApplication(boolean isAddressGiven);

        /// Returns the doubts about the current test, apart from those of its faults' watches.
        List<TestDoubt> doubts(boolean needsApplication);

        /// Returns the line on where the servers differ from stock Redis, with its line break.
        default String describeDefaults() {
            return "";
        }
    }

    /// Every fault that a group returns implements this.
    interface Watched {
        FaultWatch watch();
    }

    /// The way in which a fault can reach an application.
    enum Scope {
        /// The targets answer nothing until the fault ends.
        PAUSE,
        /// The targets close their connections, and refuse new ones until the fault ends.
        OUTAGE,
        /// Connections break, but the nodes serve again when the injection returns.
        DISCONNECTION,
        /// The targets change in a way that may outlast the fault.
        NODES,
        BETWEEN_NODES,
        /// A partition that also cuts clients off.
        BETWEEN_NODES_AND_CLIENTS,
        WRITES
    }

    /// Returns the `ip:port` of each affected connection.
    List<String> connections();

    List<CommandRecord> commands();

    /// Explains why the fault may not have tested the application; empty if it has.
    Optional<TestDoubt> doubt();

    /// Returns whether no node has received a command from the application since the fault began.
    default boolean followsLastCommand() {
        return false;
    }
}
