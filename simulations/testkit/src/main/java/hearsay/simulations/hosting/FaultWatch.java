package hearsay.simulations.hosting;

import java.util.List;
import java.util.Optional;

/// The effect of one fault on the application under test.
///
/// Strict mode fails a test for its doubts, so their conditions must never widen. A new warning is
/// a caveat, which fails only the level `all`.
public interface FaultWatch {

    /// Every group implements this.
    interface Source {
        FaultWatch watchClientFault(long id);

        /// Begins to watch a fault that is about to be injected.
        ///
        /// @param ports its targets; none for all nodes
        FaultWatch watchNodes(String text, Scope scope, int... ports);

        /// Returns why a test that has passed may have shown nothing, apart from its faults.
        List<Doubt> doubts();

        /// Returns the further warnings, apart from those about faults.
        default List<Doubt> caveats() {
            return List.of();
        }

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

    /// @param name the name by which a test accepts it
    /// @param isFinal false if an application may still remove the reason
    record Doubt(String name, String text, boolean isFinal) {}

    /// Returns the `ip:port` of each affected connection.
    List<String> connections();

    List<CommandRecord> commands();

    /// Explains why the fault may not have tested the application; empty if it has.
    Optional<Doubt> doubt();

    /// Returns whether no node has received a command from the application since the fault began.
    default boolean followsLastCommand() {
        return false;
    }

    /// Returns a warning that strict mode lets pass; empty if there is a [#doubt].
    default Optional<Doubt> caveat() {
        return Optional.empty();
    }
}
