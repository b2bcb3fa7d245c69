package hearsay.simulations.timeline;

/// A subject enters a state.
///
/// @param nanos the runtime's timer
/// @param untilNanos when the state ended, or [#OPEN]
/// @param subject a node, a number of clients, or "" for the whole world
/// @param peer the master of a replica, or the node of an opinion; otherwise ""
/// @param text a predicate in the past tense, with [#PEER] in place of the peer
/// @param reply the lines of the reply to a command, if `text` does not have all of it; otherwise
///   ""
public record Change(
        long nanos,
        long untilNanos,
        String subject,
        State state,
        String peer,
        String text,
        String reply) {

    public static final long OPEN = Long.MAX_VALUE;

    static final String PEER = "{peer}";

    public Change(long nanos, long untilNanos, String subject, State state, String text) {
        this(nanos, untilNanos, subject, state, "", text, "");
    }

    Change endedAt(long endNanos) {
        return new Change(nanos, endNanos, subject, state, peer, text, reply);
    }

    Change withText(String newText) {
        return new Change(nanos, untilNanos, subject, state, peer, newText, reply);
    }

    public boolean isActiveAt(long time) {
        return nanos <= time && time < untilNanos;
    }

    /// Returns the text with the name of the peer.
    public String describe() {
        // A log may begin after the line that names a replica's master.
        return text.replace(PEER, peer.isEmpty() ? "its master" : peer);
    }
}
