package hearsay.simulations.metric;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.eventlog.EventLog;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.shard.ShardHistory;
import java.util.Comparator;
import java.util.Optional;

/// A breakdown of the longest failover of a run into phases.
///
/// ```
///   gone              noticed          first asks      asks     elected
///   ──●──────────────────●─────────────────●─────────────●──────────●──
///     no answer within   a replica waits,  failed        votes
///     the node timeout   by rank           elections
/// ```
///
/// @param failedNanos when the master was killed, stopped or partitioned
/// @param detectedNanos when a majority of the masters had detected the failure (FAIL)
/// @param firstVoteRequestNanos when a replica first requested votes
/// @param lastVoteRequestNanos when the winning replica last requested votes
public record FailoverTimeline(
        long failedNanos,
        long detectedNanos,
        long firstVoteRequestNanos,
        long lastVoteRequestNanos,
        long electedNanos) {

    public long durationNanos() {
        return electedNanos - failedNanos;
    }

    /// Returns the longest failover, or empty if there was none or the event log does not explain
    /// it, as with manual and Sentinel failovers.
    public static Optional<FailoverTimeline> findLongest(EventLog eventLog, ShardHistory shards) {
        var longest =
                shards.failovers().stream()
                        .filter(each -> each.failedNanos().isPresent())
                        .max(Comparator.comparingLong(each -> each.durationNanos().orElseThrow()));
        if (longest.isEmpty()) return Optional.empty();
        var failover = longest.get();
        long failedNanos = failover.failedNanos().orElseThrow();
        long detected = -1;
        long firstVoteRequest = -1;
        long lastVoteRequest = -1;
        for (EventLogEntry entry : eventLog.entries()) {
            if (entry.nanos() < failedNanos) continue;
            if (entry.nanos() > failover.electedNanos()) break;
            if (detected < 0
                    && entry.is(EventNames.FAILED)
                    && isAbout(failover.master(), entry, eventLog)) detected = entry.nanos();
            if (detected < 0 || !entry.is(EventNames.ASKS_FOR_VOTES)) continue;
            boolean isSuccessor = entry.source().equals(failover.successor());
            if (firstVoteRequest < 0) firstVoteRequest = entry.nanos();
            if (isSuccessor) lastVoteRequest = entry.nanos();
        }
        if (lastVoteRequest < 0) return Optional.empty();
        return Optional.of(
                new FailoverTimeline(
                        failedNanos,
                        detected,
                        firstVoteRequest,
                        lastVoteRequest,
                        failover.electedNanos()));
    }

    private static boolean isAbout(String master, EventLogEntry entry, EventLog eventLog) {
        return entry.details().stream()
                .anyMatch(detail ->
                        detail.value() instanceof NodeId id
                                && eventLog.names().of(id).equals(master));
    }
}
