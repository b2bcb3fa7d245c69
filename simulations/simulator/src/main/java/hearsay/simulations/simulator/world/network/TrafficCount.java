package hearsay.simulations.simulator.world.network;

/// Counts what has happened on the paths of one network fault. Traffic from or to a machine without
/// a process does not count, because it would not have arrived anyway.
public final class TrafficCount {

    public enum Kind {
        CARRIED,
        /// A connection that was open when it was cut or held, or a later attempt to send.
        BLOCKED,
        LOST,
        DUPLICATED,
        REORDERED,
        DROPPED
    }

    private final long[] counts = new long[Kind.values().length];

    public long of(Kind kind) {
        return counts[kind.ordinal()];
    }

    void add(Kind kind) {
        counts[kind.ordinal()]++;
    }
}
