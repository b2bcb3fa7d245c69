package hearsay.simulations.simulator.world.network;

/// The number of bytes that one end of a stream has received. It can be kept for longer than the
/// stream, because it refers to nothing.
public final class ByteCount {

    private long bytes;

    void add(int more) {
        bytes += more;
    }

    public long bytes() {
        return bytes;
    }
}
