package hearsay.node.machine;

import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A measurement that is expensive to take, and is therefore reused for a short time. Only the
/// thread that took a sample reuses it, because a measurement may be about the calling thread.
final class Sampled<T> {

    /// The resolution of the CPU times in `/proc`. Redis samples its resident size every 100 ms.
    static final long MAX_AGE_NANOS = 10_000_000;

    private record Sample<T>(T value, long nanos, long threadId) {}

    private final Supplier<T> measurement;
    private final LongSupplier nanoTime;
    private volatile @Nullable Sample<T> last;

    Sampled(Supplier<T> measurement, LongSupplier nanoTime) {
        this.measurement = measurement;
        this.nanoTime = nanoTime;
    }

    T get() {
        long now = nanoTime.getAsLong();
        long threadId = Thread.currentThread().threadId();
        var sample = last;
        if (sample == null || sample.threadId != threadId || now - sample.nanos >= MAX_AGE_NANOS) {
            sample = new Sample<>(measurement.get(), now, threadId);
            last = sample;
        }
        return sample.value;
    }
}
