package hearsay.simulations.answer;

import hearsay.simulations.check.LostWrites;
import hearsay.simulations.check.Operation;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.RunResult;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A stale master that kept acknowledging writes although it had been replaced or was about to be.
/// It was partitioned, or had been paused and did not know yet.
///
/// @param wasPartitioned true if it was partitioned, false if it was paused
/// @param acknowledgedAll whether it acknowledged all of the lost writes
record StaleMaster(String node, boolean wasPartitioned, long writes, boolean acknowledgedAll) {

    /// Finds the stale master that acknowledged the most lost writes.
    static Optional<StaleMaster> of(RunResult result) {
        List<EventLogEntry> entries = result.eventLog().entries();
        if (entries.stream()
                .noneMatch(candidate ->
                        candidate.is(WorldEvent.PARTITION) || candidate.is(WorldEvent.RESUME)))
            return Optional.empty();
        List<Operation> lostWrites = LostWrites.of(result.history());
        Map<String, Integer> writesWhilePartitioned = new TreeMap<>();
        Map<String, Integer> writesAfterResume = new TreeMap<>();
        Map<String, Long> demotedNanos = new HashMap<>(); // never iterated
        for (var entry : entries)
            if (entry.is(WorldEvent.BECOMES_REPLICA))
                demotedNanos.put(entry.source(), entry.nanos());
        var states = new NodeStateTracker(entries);
        for (Operation write : lostWrites) {
            states.advanceTo(write.completedNanos());
            if (demotedNanos.getOrDefault(write.node(), Long.MIN_VALUE) < write.invokedNanos())
                continue;
            if (states.isPartitioned(write.node()))
                writesWhilePartitioned.merge(write.node(), 1, Integer::sum);
            else if (states.hasResumed(write.node()))
                writesAfterResume.merge(write.node(), 1, Integer::sum);
        }
        boolean anyPartitioned = !writesWhilePartitioned.isEmpty();
        return (anyPartitioned ? writesWhilePartitioned : writesAfterResume)
                .entrySet().stream()
                        .max(Comparator.comparingInt(Map.Entry::getValue))
                        .map(candidate ->
                                new StaleMaster(
                                        candidate.getKey(),
                                        anyPartitioned,
                                        candidate.getValue(),
                                        candidate.getValue() == lostWrites.size()));
    }

    /// Tracks which nodes are partitioned or have resumed from a pause, up to a point in time.
    private static final class NodeStateTracker {
        private final List<EventLogEntry> entries;
        private final Map<String, Integer> partitionCounts = new HashMap<>();
        private final Map<String, Boolean> resumedNodes = new HashMap<>();
        private final Map<String, Boolean> isForking = new HashMap<>();
        private int nextIndex;

        NodeStateTracker(List<EventLogEntry> entries) {
            this.entries = entries;
        }

        void advanceTo(long nanos) {
            for (;
                    nextIndex < entries.size() && entries.get(nextIndex).nanos() <= nanos;
                    nextIndex++) {
                EventLogEntry entry = entries.get(nextIndex);
                switch (entry.type()) {
                    case WorldEvent.PARTITION -> adjustPartitionCounts(entry, 1);
                    case WorldEvent.HEAL -> adjustPartitionCounts(entry, -1);
                    case WorldEvent.PAUSE ->
                            isForking.put(
                                    entry.source(),
                                    PlatformEvents.has(
                                            entry,
                                            PlatformEvents.CAUSE,
                                            PlatformEvents.Cause.FORK));
                    case WorldEvent.RESUME -> {
                        // A fork is routine. If it causes a failover, the answer says so elsewhere.
                        if (!isForking.getOrDefault(entry.source(), false))
                            resumedNodes.put(entry.source(), true);
                    }
                    case WorldEvent.BECOMES_REPLICA -> resumedNodes.remove(entry.source());
                    default -> {}
                }
            }
        }

        private void adjustPartitionCounts(EventLogEntry entry, int delta) {
            for (var detail : entry.details())
                if (detail.name().equals(WorldEvent.NODES))
                    for (String node : detail.value().toString().split(" "))
                        partitionCounts.merge(node, delta, Integer::sum);
        }

        boolean isPartitioned(String node) {
            return partitionCounts.getOrDefault(node, 0) > 0;
        }

        boolean hasResumed(String node) {
            return resumedNodes.containsKey(node);
        }
    }

    String describe() {
        String writesText =
                acknowledgedAll ? "them" : String.format(Locale.ROOT, "%,d of them", writes);
        return wasPartitioned
                ? "%s acknowledged %s while it was cut off, and discarded them when it became a replica."
                        .formatted(node, writesText)
                : "%s acknowledged %s after its pause, before it learned that it had been replaced."
                        .formatted(node, writesText);
    }
}
