package hearsay.simulations.faults.testbed;

import hearsay.client.connection.Reply;
import java.util.List;

/// An operator's connection to one node. It has no timeout, and does not pair commands with
/// replies, so it can block or subscribe.
public interface ClientConnection {
    /// Is called on the thread of the testbed's tasks.
    interface Listener {
        void onOpened(ClientConnection connection);

        void onReply(Reply reply);

        /// The connection was closed, or could not be opened.
        void onClosed();
    }

    void send(List<byte[]> command);

    void close();
}
