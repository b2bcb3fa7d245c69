package hearsay.simulations.dev.experiment.load;

import hearsay.simulations.dev.experiment.load.MixedTypeDataSet.ReadQuery;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// Drives one client at a fixed rate. Half of the operations read keys of all types and check the
/// replies. The other half increment the client's own counters and track the acknowledgements.
public final class LoadGenerator implements AutoCloseable {

    private static final int COUNTER_COUNT = 2_000;
    private static final int MAX_IN_FLIGHT = 2_000;
    private static final long TICK_NANOS = 500_000;
    private static final long DRAIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(40);

    private final HearsayClient client;
    private final MixedTypeDataSet dataSet;
    private final double opsPerSecond;
    private final String counterPrefix;
    private final RandomGenerator rng;
    private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(COUNTER_COUNT);
    private final AtomicIntegerArray unknown = new AtomicIntegerArray(COUNTER_COUNT);
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicLong failureCount = new AtomicLong();
    private final AtomicLong wrongReplyCount = new AtomicLong();

    /// Request latencies in nanoseconds, with three significant digits.
    private final Histogram latencies = new ConcurrentHistogram(3);

    private final Thread thread;
    private volatile boolean stopped;

    /// @param round distinguishes the counters of several loads on the same client
    public LoadGenerator(
            HearsayClient client,
            MixedTypeDataSet dataSet,
            double opsPerSecond,
            String round,
            RandomGenerator rng) {
        this.client = client;
        this.dataSet = dataSet;
        this.opsPerSecond = opsPerSecond;
        this.rng = rng;
        counterPrefix = "counter:" + round + ":";
        thread = Thread.ofPlatform().daemon().name("load").unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /// Stops sending and waits until all requests have completed or a timeout expires.
    public void stop() throws InterruptedException {
        stopped = true;
        thread.join();
        long deadline = System.nanoTime() + DRAIN_TIMEOUT_NANOS;
        while (inFlight.get() > 0 && System.nanoTime() < deadline) TimeUnit.MILLISECONDS.sleep(5);
    }

    /// Returns the number of failed operations, including those that never got a reply.
    public long failureCount() {
        return failureCount.get() + inFlight.get();
    }

    /// Returns the number of reads that returned an unexpected value.
    public long wrongReplyCount() {
        return wrongReplyCount.get();
    }

    /// @param percentile 100 for the maximum
    public double latencyMillis(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e6;
    }

    /// The result of checking the counters.
    ///
    /// @param lost increments that were acknowledged but are missing
    /// @param duplicated increments that are present beyond those that were acknowledged or failed
    public record CounterCheck(long acknowledged, long lost, long duplicated) {}

    /// Reads and checks all counters. Call only after all clients have stopped incrementing.
    ///
    /// @param reader a client other than the one under load
    public CounterCheck checkCounters(HearsayClient reader) throws InterruptedException {
        long totalAcknowledged = 0;
        long lost = 0;
        long duplicated = 0;
        for (int i = 0; i < COUNTER_COUNT; i++) {
            int minimum = acknowledged.get(i);
            int maximum = minimum + unknown.get(i);
            totalAcknowledged += minimum;
            if (maximum == 0) continue;
            String stored = BlockingReplies.to(reader.call("GET", counterPrefix + i));
            long value = stored.isEmpty() ? 0 : Long.parseLong(stored);
            if (value < minimum) lost += minimum - value;
            if (value > maximum) duplicated += value - maximum;
        }
        return new CounterCheck(totalAcknowledged, lost, duplicated);
    }

    @Override
    public void close() {
        stopped = true;
        client.close();
    }

    private void run() {
        long startNanos = System.nanoTime();
        long sentCount = 0;
        while (!stopped) {
            long dueCount = (long) ((System.nanoTime() - startNanos) / 1e9 * opsPerSecond);
            while (sentCount < dueCount && inFlight.get() < MAX_IN_FLIGHT && !stopped) {
                sentCount++;
                sendOperation();
            }
            LockSupport.parkNanos(TICK_NANOS);
        }
    }

    private void sendOperation() {
        if (rng.nextBoolean()) read(MixedTypeDataSet.readQuery(rng.nextInt(dataSet.keyCount())));
        else increment(rng.nextInt(COUNTER_COUNT));
    }

    private void read(ReadQuery query) {
        send(
                query.args(),
                (reply, failure) -> {
                    if (failure == null && !query.expected().equals(reply))
                        wrongReplyCount.incrementAndGet();
                });
    }

    private void increment(int counter) {
        send(
                new String[] {"INCR", counterPrefix + counter},
                (_, failure) ->
                        (failure == null ? acknowledged : unknown).incrementAndGet(counter));
    }

    private interface CompletionCallback {
        void onComplete(@Nullable String reply, @Nullable Throwable failure);
    }

    private void send(String[] args, CompletionCallback callback) {
        inFlight.incrementAndGet();
        long startNanos = System.nanoTime();
        try {
            client.call(args)
                    .whenComplete((reply, failure) -> {
                        latencies.recordValue(System.nanoTime() - startNanos);
                        if (failure != null) failureCount.incrementAndGet();
                        callback.onComplete(reply, failure);
                        inFlight.decrementAndGet();
                    });
        } catch (RuntimeException e) {
            failureCount.incrementAndGet();
            callback.onComplete(null, e);
            inFlight.decrementAndGet();
        }
    }
}
