package hearsay.simulations.eventlog;

import java.util.ArrayList;
import java.util.List;

/// A message that one node sent and another received. Visualizations draw it as an arrow.
///
/// @param text describes the message
public record DeliveredMessage(
        String from, long sentNanos, String to, long receivedNanos, String text) {

    public DeliveredMessage {
        if (receivedNanos < sentNanos)
            throw new IllegalArgumentException("received before it was sent");
    }

    /// Converts the recorded messages that were delivered.
    public static List<DeliveredMessage> of(List<RecordedMessage> messages, NodeNames names) {
        List<DeliveredMessage> delivered = new ArrayList<>();
        for (RecordedMessage message : messages) {
            if (message.isLost()) continue;
            delivered.add(
                    new DeliveredMessage(
                            message.from(),
                            message.sentNanos(),
                            message.to(),
                            message.arrivedNanos(),
                            message.text(names)));
        }
        return delivered;
    }

    /// Infers votes and FAIL messages from the log entries, for runs in which the bus was not
    /// recorded.
    public static List<DeliveredMessage> infer(List<EventLogEntry> entries, NodeNames names) {
        return InferredMessages.infer(entries, names);
    }
}
