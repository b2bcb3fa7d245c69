package hearsay.simulations.observer.traffic;

/// A message that a process has sent.
///
/// @param arrivedNanos when the receiving process read it, or [#NEVER] if it was lost
/// @param from the name of a node, or [#CLIENT]; so is `to`
public record RecordedMessage(
        long sentNanos, long arrivedNanos, String from, String to, MessageContent content) {
    public static final long NEVER = Long.MAX_VALUE;

    /// The name of all processes that are no server or Sentinel.
    public static final String CLIENT = "client";

    public RecordedMessage {
        if (arrivedNanos < sentNanos)
            throw new IllegalArgumentException("arrived before it was sent");
    }

    public boolean isLost() {
        return arrivedNanos == NEVER;
    }
}
