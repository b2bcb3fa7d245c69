package hearsay.simulations.simulator.world.binary;

/// The far side of one of a real server's sockets.
interface Connection {

    /// Queues bytes that the server has written.
    void write(byte[] bytes);

    /// Sends the queued bytes, at the end of a turn.
    default void flush() {}

    /// Returns the number of bytes that the peer's machine has not yet accepted.
    default long unsentBytes() {
        return 0;
    }

    /// Called when the server has closed the socket.
    void close();

    /// Called in place of [#close] if the server has left input unread.
    default void reset() {
        close();
    }

    /// Called when the server sends no more, but still receives.
    default void finish() {
        throw new ServerException(
                "A server has half-closed a connection for which that is not simulated.");
    }

    /// Called when the server's receive buffer becomes full, and when it has room again.
    default void setWindowOpen(boolean isOpen) {}
}
