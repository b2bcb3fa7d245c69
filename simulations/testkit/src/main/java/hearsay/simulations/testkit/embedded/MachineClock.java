package hearsay.simulations.testkit.embedded;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// The wall clock of a node's machine: the system clock with an offset and a drift. It keeps both
/// when the node restarts. Thread-safe.
public final class MachineClock implements InstantSource {

    /// @param offset the offset at `since`
    private record Skew(Instant since, Duration offset, double partsPerMillion) {

        Duration offsetAt(Instant now) {
            if (partsPerMillion == 0) return offset;
            long elapsedNanos = Duration.between(since, now).toNanos();
            return offset.plusNanos((long) (elapsedNanos * partsPerMillion / 1e6));
        }
    }

    private volatile Skew skew = new Skew(Instant.EPOCH, Duration.ZERO, 0);

    @Override
    public Instant instant() {
        var now = Instant.now();
        return now.plus(skew.offsetAt(now));
    }

    /// Steps the clock, backwards if the step is negative.
    public void jump(Duration step) {
        adjust(step, 0);
    }

    /// Makes the clock run faster than it does now, or slower if the argument is negative.
    public void accelerate(double partsPerMillion) {
        adjust(Duration.ZERO, partsPerMillion);
    }

    private synchronized void adjust(Duration step, double partsPerMillion) {
        var now = Instant.now();
        skew = new Skew(now, skew.offsetAt(now).plus(step), skew.partsPerMillion + partsPerMillion);
    }
}
