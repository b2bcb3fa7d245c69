package hearsay.simulations.simulator.load.pattern;

import hearsay.client.pattern.TimeAndChance;
import java.time.Duration;
import java.util.SplittableRandom;

/// The database behind a cache. It never fails, and all workers see the same state without
/// communicating, because the price is the number of changes so far.
///
/// @param changeInterval the mean interval between changes
record PriceDatabase(Duration changeInterval) {

    long currentPrice(TimeAndChance world) {
        long now = world.nanoTime();
        long price = now / changeInterval.toNanos();
        return startNanos(price) > now ? price - 1 : price;
    }

    /// Returns the time at which the next price takes effect.
    long endNanos(long price) {
        return startNanos(price + 1);
    }

    /// Returns the time at which a price takes effect. Jittered so that changes race with loads at
    /// every offset.
    private long startNanos(long price) {
        long jitterNanos = new SplittableRandom(price).nextLong(changeInterval.toNanos());
        return changeInterval.toNanos() * price + jitterNanos;
    }
}
