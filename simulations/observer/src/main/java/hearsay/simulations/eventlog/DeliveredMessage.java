package hearsay.simulations.eventlog;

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

    /// Infers votes and FAIL messages from the log entries, for runs in which the bus was not
    /// recorded.

}
