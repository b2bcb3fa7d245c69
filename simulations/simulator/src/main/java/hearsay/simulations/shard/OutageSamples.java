package hearsay.simulations.shard;

import hearsay.simulations.check.OperationOutcome;
import hearsay.simulations.check.Request;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/// The requests that were sent in an outage. They show what would have become of those that a
/// waiting client held back.
///
/// A request survives a short outage if it is retried, or if its master resumes. It does not if it
/// gets an error such as OOM, or went to a hung master that is then replaced.
final class OutageSamples {
    private final Spans outages;
    private final LongPredicate hasClientFaultAt;

    /// For each time of sending, whether a later deadline would not have saved the request.
    private final NavigableMap<Long, Boolean> isFatalBySent = new TreeMap<>();

    /// @param requests at least those that were sent in the outages
    /// @param hasClientFaultAt whether a fault may break every new connection at some time
    OutageSamples(Spans outages, List<Request> requests, LongPredicate hasClientFaultAt) {
        this.hasClientFaultAt = hasClientFaultAt;
        this.outages = outages;
        var latestFirst = Comparator.comparingLong(Request::sentNanos).reversed();
        requests.stream()
                .filter(each -> outages.covers(each.sentNanos(), each.sentNanos()))
                .sorted(latestFirst)
                .forEachOrdered(this::add);
    }

    /// Returns whether the request that was sent last before some time in an outage, or else first
    /// after it, could not survive it. The result is empty if no request shows that.
    Optional<Boolean> isFatalAt(long nanos) {
        var last = isFatalBySent.floorEntry(nanos);
        return last != null && outages.covers(last.getKey(), nanos)
                ? Optional.of(last.getValue())
                : isNextFatal(nanos);
    }

    private void add(Request request) {
        long sent = request.sentNanos();
        // A connection breaks only once. Later requests wait for a new one.
        boolean broke =
                request.outcome() instanceof OperationOutcome.Unknown
                        && !request.timedOutInFlight()
                        && !request.wasBeingRetried();
        if (broke && !hasClientFaultAt.test(request.endNanos()))
            isFatalBySent.putIfAbsent(request.endNanos(), false);
        boolean gaveUpEarly =
                request.timedOutInFlight() && request.endNanos() < outages.lastEndAt(sent);
        if (gaveUpEarly) isNextFatal(sent).ifPresent(isFatal -> isFatalBySent.put(sent, isFatal));
        else isFatalBySent.put(sent, !request.outcome().isServed() && !request.wasBeingRetried());
    }

    private Optional<Boolean> isNextFatal(long nanos) {
        var next = isFatalBySent.ceilingEntry(nanos);
        return next != null && outages.covers(nanos, next.getKey())
                ? Optional.of(next.getValue())
                : Optional.empty();
    }
}
