package hearsay.simulations.helpers.contract;

/// An application's connection to a node. No method waits for the node.
public interface Wire extends AutoCloseable {

    /// Sends inline commands.
    void send(String lines);

    /// Returns all that has arrived so far.
    String received();

    /// Returns whether the node has refused or closed the connection.
    boolean isClosed();

    @Override
    void close();
}
