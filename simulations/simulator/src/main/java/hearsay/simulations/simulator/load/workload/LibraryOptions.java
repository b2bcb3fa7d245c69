package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.faults.fault.Quantities;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/// A client library, and those of its settings that decide whether a service recovers.
///
/// @param attempts the most that a pooled library makes for each one of the application
/// @param poolSize the most connections of one pooled client to one node
/// @param offlineQueue whether a shared connection holds commands while it is disconnected
/// @param refresh the period at which the client looks up the masters; empty for none
/// @param adaptiveRefresh whether errors make it refresh the slot map
public record LibraryOptions(
        Library kind,
        int attempts,
        int poolSize,
        boolean offlineQueue,
        Optional<Duration> refresh,
        boolean adaptiveRefresh) {

    public static final int UNBOUNDED_POOL = Integer.MAX_VALUE;
    private static final int MAX_ATTEMPTS = 100;

    public LibraryOptions {
        if (attempts < 1 || attempts > MAX_ATTEMPTS)
            throw new IllegalArgumentException(
                    "attempts includes the first one and must be from 1 to %s, but was %s"
                            .formatted(MAX_ATTEMPTS, attempts));
        if (poolSize < 1)
            throw new IllegalArgumentException(
                    "pool-size must be at least 1, or none, but was " + poolSize);
        if (refresh.isPresent() && refresh.get().toMillis() < 100)
            throw new IllegalArgumentException(
                    "refresh must be at least 100ms, or off, but was "
                            + Quantities.of(refresh.get()));
    }

    LibraryOptions withPoolSize(int size) {
        return new LibraryOptions(kind, attempts, size, offlineQueue, refresh, adaptiveRefresh);
    }

    /// Returns the longest time that one call can take, unless it waits for the pool.
    Duration timeLimit(Duration timeout) {
        if (attempts == 1) return timeout;
        long pauses =
                kind == Library.JEDIS
                        ? timeout.toMillis()
                        : IntStream.range(1, attempts)
                                .mapToLong(count -> kind.longestPauseMillis(count))
                                .sum();
        return timeout.multipliedBy(attempts).plusMillis(pauses);
    }
}
