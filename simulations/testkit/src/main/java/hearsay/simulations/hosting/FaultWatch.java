package hearsay.simulations.hosting;

import java.util.List;
import java.util.Optional;

/// The effect of one fault on the application under test.
public interface FaultWatch {
    /// Every group implements this.
    interface Source {
        FaultWatch watchClientFault(long id);

        /// Begins to watch a fault that is about to be injected.
        ///
        /// @param isBetweenNodes true if it hits only the nodes' traffic with each other
        FaultWatch watchNodes(String text, boolean isBetweenNodes, int... ports);

        /// Returns why a test that has passed may have shown nothing, apart from its faults.
        List<Doubt> doubts();
    }

    /// Every fault that a group returns implements this.
    interface Watched {
        FaultWatch watch();
    }

    /// @param isFinal false if an application may still remove the reason
    record Doubt(String text, boolean isFinal) {}

    /// Returns the `ip:port` of each affected connection.
    List<String> connections();

    List<CommandRecord> commands();

    /// Explains why the fault may not have tested the application; empty if it has.
    Optional<String> doubt();
}
