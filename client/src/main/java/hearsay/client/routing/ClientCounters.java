package hearsay.client.routing;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/// The counters behind [Metrics]. Written on the client's event loop, read from any thread.
final class ClientCounters {

    private final LongAdder requests = new LongAdder();
    private final LongAdder redirects = new LongAdder();
    private final LongAdder retries = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final LongAdder recoveryMillis = new LongAdder();
    private final Map<ErrorKind, LongAdder> errorCounts = new EnumMap<>(ErrorKind.class);

    /// Creates all counters up front, so that the map itself is never modified.
    ClientCounters() {
        for (var errorKind : ErrorKind.values()) errorCounts.put(errorKind, new LongAdder());
    }

    void recordSend(Attempt.Why reason) {
        switch (reason) {
            case FIRST -> requests.increment();
            case REDIRECTED -> redirects.increment();
            case RETRIED -> retries.increment();
        }
    }

    void recordError(ErrorKind errorKind) {
        Objects.requireNonNull(errorCounts.get(errorKind)).increment();
    }

    void recordFailure() {
        failures.increment();
    }

    void recordRecoveryTime(long millis) {
        recoveryMillis.add(millis);
    }

    Metrics snapshot(long refreshes) {
        var counts = new EnumMap<ErrorKind, Long>(ErrorKind.class);
        errorCounts.forEach((errorKind, counter) -> {
            if (counter.sum() > 0) counts.put(errorKind, counter.sum());
        });
        return new Metrics(
                requests.sum(),
                redirects.sum(),
                retries.sum(),
                refreshes,
                failures.sum(),
                counts,
                recoveryMillis.sum());
    }
}
