package hearsay.simulations.testkit.group;

import hearsay.client.connection.Reply;
import java.util.List;
import java.util.function.Supplier;

/// The writing side of a group's event log.
public interface EventSink {

    /// @param source a node's port, or the name of another source
    void append(String source, String message);

    /// Signals to waiting tests that the state may have changed without an event.
    void signalChange();

    /// Sends one of the test's own commands, which the command log leaves out, and records it if
    /// this log shows commands.
    default Reply recordCall(int port, List<String> args, Supplier<Reply> send) {
        return send.get();
    }
}
