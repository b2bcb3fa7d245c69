package hearsay.simulations.faults.fault;

import java.util.random.RandomGenerator;

/// Samples a [Latency], in nanoseconds. Uses `StrictMath` so that results are identical on every
/// machine.
public final class LatencySampler {

    private static final long LOW_LATENCY_NANOS = 10_000_000;

    private final Latency.Shape shape;
    private final long lowNanos;
    private final long highNanos;
    private final double deviation;

    public LatencySampler(Latency latency) {
        shape = latency.shape();
        lowNanos = latency.low().toNanos();
        highNanos = latency.high().toNanos();
        deviation = latency.deviation();
    }

    /// Returns whether no sample can exceed 10 ms.
    public boolean isLowLatency() {
        return switch (shape) {
            case FIXED -> lowNanos <= LOW_LATENCY_NANOS;
            case UNIFORM -> highNanos <= LOW_LATENCY_NANOS;
            case LOG_NORMAL, NORMAL, EXPONENTIAL -> false;
        };
    }

    /// Returns the approximate minimum sample without consuming randomness.
    public long minNanos() {
        return lowNanos;
    }

    public long sample(RandomGenerator rng) {
        return switch (shape) {
            case FIXED -> lowNanos;
            case UNIFORM ->
                    lowNanos == highNanos
                            ? lowNanos
                            : lowNanos + rng.nextLong(highNanos - lowNanos + 1);
            case LOG_NORMAL -> (long) (lowNanos * StrictMath.exp(deviation * rng.nextGaussian()));
            case NORMAL -> (long) Math.max(0, lowNanos * (1 + deviation * rng.nextGaussian()));
            case EXPONENTIAL ->
                    lowNanos
                            - (long)
                                    ((highNanos - lowNanos) * StrictMath.log(1 - rng.nextDouble()));
        };
    }
}
