package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.ProtocolRecording;

/// A message that a node has sent, or an event on a node.
public final class ProtocolRecord extends ProtocolFields {

    private final ProtocolRecording recording;
    private final ProtocolRecording.Entry entry;

    ProtocolRecord(ProtocolRecording recording, ProtocolRecording.Entry entry) {
        super(
                entry.name()
                        + " from "
                        + entry.node()
                        + (entry.receiver() == 0 ? "" : " to " + entry.receiver()),
                entry.fields());
        this.recording = recording;
        this.entry = entry;
    }

    /// Returns the port of the sender, or of the node that has the event.
    public int from() {
        return entry.node();
    }

    /// Returns the port of the receiver; 0 for an event.
    public int to() {
        return entry.receiver();
    }

    /// Delivers this held message, and any before it on its connection.
    ///
    /// @throws IllegalStateException if it is not being held
    public ProtocolRecord deliver() {
        if (!recording.deliver(entry))
            throw new IllegalStateException(
                    this
                            + " is not being held; call hold() before it is sent, and deliver it only once");
        return this;
    }

    int index() {
        return entry.index();
    }

    void take() {
        recording.take(entry);
    }
}
