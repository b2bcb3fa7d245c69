package hearsay.simulations.observer.eventlog;

/// A message that one node sent and another received. Visualizations draw it as an arrow.
///
/// @param text describes the message
public record DeliveredMessage(
        String from, long sentNanos, String to, long receivedNanos, String text) {

    public DeliveredMessage {
        if (receivedNanos < sentNanos)
            throw new IllegalArgumentException("received before it was sent");
    }
}
