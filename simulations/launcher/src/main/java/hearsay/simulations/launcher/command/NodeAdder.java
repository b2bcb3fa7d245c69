package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.process.LaunchedMember;
import java.util.List;

/// Adds a node to a cluster, either on this machine or on one of several.
interface NodeAdder {

    /// @throws hearsay.simulations.console.CommandFailedException if the port or one of its
    ///   associated ports is in use
    void checkPortsFree(List<Integer> ports);

    /// Returns a description for messages, such as `a node on port 7006`.
    String describe(int port);

    /// Starts a node that is configured like the others but does not know them yet.
    LaunchedMember start(int port);

    /// Stops the new node and removes it from the launcher's state.
    void rollBack(LaunchedMember added);
}
