package hearsay.simulations.group;

/// The writing side of a group's event log.
public interface EventSink {

    /// @param source a node's port, or the name of another source
    void append(String source, String message);

    /// Signals to waiting tests that the state may have changed without an event.
    void signalChange();
}
