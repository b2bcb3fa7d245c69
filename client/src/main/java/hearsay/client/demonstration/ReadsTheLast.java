package hearsay.client.demonstration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Promises that a read which starts after a write has completed returns that write or a later one.
///
/// Reads and writes are spans with the same subject, and the number increases with each write. A
/// write that never completed, because its worker got no reply, places no constraint on readers.
///
/// @param writes the label of a write: `sets the page`
/// @param reads the label of a read: `reads the page`
/// @param late the time after a write completes during which a read may still return the previous
///   value
/// @param says the promise, as a sentence: `No price was read that had been replaced.`
/// @param did the description of a violation, without the duration: `An old price was served`
public record ReadsTheLast(String writes, String reads, Duration late, String says, String did)
        implements Promise {

    @Override
    public List<Breach> breaches(List<Entry> entries) {
        // Completed writes per subject, ordered by end time. Writes that do not raise the number
        // are dropped.
        Map<String, TreeMap<Long, Entry>> completedWrites = new HashMap<>(); // never iterated
        for (var entry : entries)
            if (entry.what().equals(writes) && entry.untilNanos() != Entry.NEVER)
                completedWrites
                        .computeIfAbsent(entry.of(), _ -> new TreeMap<>())
                        .merge(entry.untilNanos(), entry, ReadsTheLast::maxByNumber);
        completedWrites.values().forEach(ReadsTheLast::dropNonIncreasing);

        var breaches = new ArrayList<Breach>();
        for (var read : entries) {
            if (!read.what().equals(reads) || read.untilNanos() == Entry.NEVER) continue;
            var latestWrite =
                    completedWrites
                            .getOrDefault(read.of(), new TreeMap<>())
                            .floorEntry(read.fromNanos() - late.toNanos());
            if (latestWrite == null || latestWrite.getValue().number() <= read.number()) continue;
            var missed = latestWrite.getValue();
            long detectedNanos = read.untilNanos();
            var detection =
                    new Entry(
                            read.worker(),
                            reads,
                            read.of(),
                            read.number(),
                            detectedNanos,
                            detectedNanos);
            breaches.add(
                    new Breach(
                            did, List.of(missed, detection), missed.untilNanos(), detectedNanos));
        }
        return breaches;
    }

    /// Drops writes that do not raise the number, so that the last write before any instant has the
    /// greatest number so far.
    private static void dropNonIncreasing(TreeMap<Long, Entry> writes) {
        long greatest = Long.MIN_VALUE;
        for (var iterator = writes.values().iterator(); iterator.hasNext(); ) {
            long number = iterator.next().number();
            if (number <= greatest) iterator.remove();
            else greatest = number;
        }
    }

    private static Entry maxByNumber(Entry first, Entry second) {
        return first.number() >= second.number() ? first : second;
    }
}
