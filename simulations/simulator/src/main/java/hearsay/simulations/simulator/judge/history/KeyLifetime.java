package hearsay.simulations.simulator.judge.history;

/// The interval during which a key with a TTL had one value on one master, such as one acquisition
/// of a lock.
///
/// @param owner the worker that acquired it, for example `worker 2`; empty if none reported doing
///   so
/// @param ttlMillis its time to live when it was first seen
/// @param hasExpired true if it expired, false if it was deleted or replaced
public record KeyLifetime(
        String key,
        String master,
        String owner,
        long fromNanos,
        long untilNanos,
        long ttlMillis,
        boolean hasExpired) {}
