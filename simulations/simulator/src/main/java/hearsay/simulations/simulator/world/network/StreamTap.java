package hearsay.simulations.simulator.world.network;

/// An observer of the byte streams between processes.
public interface StreamTap {
    /// Called when a process reads a write of its peer, or when that write is lost.
    ///
    /// @param arrivedNanos `Long.MAX_VALUE` if it is lost
    /// @param isRequest whether the writer has opened the connection
    void onData(
            long sentNanos,
            long arrivedNanos,
            String fromIp,
            String toIp,
            boolean isRequest,
            byte[] bytes,
            int length);
}
