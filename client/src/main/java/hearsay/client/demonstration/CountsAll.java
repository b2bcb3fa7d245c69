package hearsay.client.demonstration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Promises that a counter is accurate. A read includes every increment that completed before the
/// read, and none that had not started yet. An increment whose worker got no reply may or may not
/// be included.
///
/// @param adds the label of an increment by one: `counts an order`
/// @param sums the label of a read, whose number is the value read: `sums the orders`
/// @param tolerance the permitted relative error; 0 for an exact counter
/// @param says the promise, as a sentence: `No order was missing in the sum.`
/// @param did the description of a violation: `An order was missing in the sum`
public record CountsAll(String adds, String sums, double tolerance, String says, String did)
        implements Promise {

    @Override
    public List<Breach> breaches(List<Entry> entries) {
        Map<String, List<Entry>> bySubject = new LinkedHashMap<>();
        for (var entry : entries)
            if (entry.what().equals(adds) || entry.what().equals(sums))
                bySubject.computeIfAbsent(entry.of(), _ -> new ArrayList<>()).add(entry);
        return bySubject.values().stream()
                .flatMap(subjectEntries -> checkCounter(subjectEntries).stream())
                .toList();
    }

    private List<Breach> checkCounter(List<Entry> entries) {
        var additions = entries.stream().filter(entry -> entry.what().equals(adds)).toList();
        long[] startTimes = additions.stream().mapToLong(Entry::fromNanos).sorted().toArray();
        long[] endTimes = additions.stream().mapToLong(Entry::untilNanos).sorted().toArray();
        long[] acknowledgedStarts =
                additions.stream()
                        .filter(entry -> entry.untilNanos() != Entry.NEVER)
                        .mapToLong(Entry::fromNanos)
                        .sorted()
                        .toArray();

        var breaches = new ArrayList<Breach>();
        var reads = new ArrayList<CounterRead>();
        // A lost increment stays missing in every later read, so only a larger error is a new
        // violation.
        double maxError = 0;
        for (var sum : entries) {
            if (!sum.what().equals(sums) || sum.untilNanos() == Entry.NEVER) continue;
            double lowerBound = countAtOrBefore(endTimes, sum.fromNanos()) * (1 - tolerance);
            double upperBound = countAtOrBefore(startTimes, sum.untilNanos()) * (1 + tolerance);
            double error = Math.max(lowerBound - sum.number(), sum.number() - upperBound);
            if (error > maxError) {
                maxError = error;
                long detectedNanos = sum.untilNanos();
                var detection =
                        new Entry(
                                sum.worker(),
                                sums,
                                sum.of(),
                                sum.number(),
                                detectedNanos,
                                detectedNanos);
                var lastGoodRead = lastReadMissingFewer(reads, error).orElse(entries.getFirst());
                breaches.add(
                        new Breach(
                                did,
                                List.of(lastGoodRead, detection),
                                detectedNanos,
                                detectedNanos));
            }
            reads.add(
                    new CounterRead(
                            sum,
                            countAtOrBefore(acknowledgedStarts, sum.untilNanos()) - sum.number()));
        }
        return breaches;
    }

    /// @param maxMissing upper bound on the increments missing from this read: an in-flight
    ///   increment may already have been applied, masking the loss of another
    private record CounterRead(Entry sum, long maxMissing) {}

    /// Returns the last read that was certainly missing fewer increments. The loss occurred after
    /// that read.
    private static Optional<Entry> lastReadMissingFewer(List<CounterRead> reads, double error) {
        return reads.reversed().stream()
                .filter(read -> read.maxMissing() < error)
                .map(CounterRead::sum)
                .findFirst();
    }

    /// Returns the number of sorted `times` that are at or before `nanos`.
    private static int countAtOrBefore(long[] times, long nanos) {
        int index = Arrays.binarySearch(times, nanos);
        if (index < 0) return -index - 1;
        while (index < times.length && times[index] == nanos) index++;
        return index;
    }
}
