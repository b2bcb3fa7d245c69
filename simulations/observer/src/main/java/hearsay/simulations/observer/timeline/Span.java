package hearsay.simulations.observer.timeline;

/// The time for which a subject was in a state. A single event is a span without a length.
///
/// @param fromNanos the runtime's timer
/// @param untilNanos when the state ended, or [#OPEN]
/// @param subject a node, or "" for the whole world and its clients
public record Span<S extends State>(long fromNanos, long untilNanos, String subject, S state) {
    public static final long OPEN = Long.MAX_VALUE;

    public StateKind kind() {
        return StateKind.of(state);
    }

    public long nanos() {
        return untilNanos - fromNanos;
    }

    public boolean isActiveAt(long time) {
        return fromNanos <= time && time < untilNanos;
    }

    /// Returns whether the state held at a time, or was ended by something that happened then.
    public boolean touches(long time) {
        return fromNanos <= time && time <= untilNanos;
    }

    /// Returns whether it began between two times, of which the second is exclusive.
    public boolean beganIn(long from, long until) {
        return from <= fromNanos && fromNanos < until;
    }

    Span<S> endedAt(long endNanos) {
        return new Span<>(fromNanos, endNanos, subject, state);
    }
}
