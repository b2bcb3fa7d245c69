package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.faults.fault.ArgumentChecks;
import hearsay.simulations.faults.fault.Quantities;
import java.time.Duration;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// The retries of a workload. They replace those of the client library, which then only follows
/// redirections.
///
/// @param attempts the maximum number of attempts of an operation, including the first
/// @param backoff the pause before the second attempt; each further pause doubles
/// @param maxBackoff the longest pause
/// @param jitter the largest fraction by which a pause is shortened at random
/// @param reconnect whether an attempt that times out closes its connection
public record RetryOptions(
        int attempts, Duration backoff, Duration maxBackoff, double jitter, boolean reconnect) {

    private static final int MAX_ATTEMPTS = 1_000;

    public RetryOptions {
        if (attempts < 1 || attempts > MAX_ATTEMPTS)
            throw new IllegalArgumentException(
                    "attempts includes the first one and must be from 1 to %s, but was %s"
                            .formatted(MAX_ATTEMPTS, attempts));
        ArgumentChecks.requireNonNegative("backoff", backoff);
        if (maxBackoff.compareTo(backoff) < 0)
            throw new IllegalArgumentException(
                    "max-backoff must be at least the backoff of %s, but was %s"
                            .formatted(Quantities.of(backoff), Quantities.of(maxBackoff)));
        ArgumentChecks.requireProbability(jitter);
    }

    /// Returns the pause after the given number of failed attempts.
    long pauseNanos(int failures, RandomGenerator rng) {
        return (long) (longestPauseNanos(failures) * (1 - jitter * rng.nextDouble()));
    }

    /// Returns the longest time that all attempts and their pauses can take.
    long totalNanos(Duration timeout) {
        double pauses = IntStream.range(1, attempts).mapToDouble(this::longestPauseNanos).sum();
        return (long) (attempts * (double) timeout.toNanos() + pauses);
    }

    private double longestPauseNanos(int failures) {
        double doubled = Math.scalb((double) backoff.toNanos(), failures - 1);
        return Math.min(doubled, (double) maxBackoff.toNanos());
    }
}
