package hearsay.simulations.simulator.judge.invariant;

import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Checks that the failover of a master has one leader per epoch, elected by a majority of the
/// known Sentinels and by at least the quorum, and that only a leader promotes a replica.
///
/// Source: "High availability with Redis Sentinel", "Quorum" and "Configuration epochs".
final class OneLeaderPerEpoch extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "one-leader-per-epoch",
                    "At most one Sentinel leads a failover in one epoch, elected by a majority and"
                            + " the quorum, and no other Sentinel promotes.");

    /// The leader, by master and epoch.
    private final Map<String, String> leaders = new HashMap<>(); // never iterated

    /// The voters, by master and epoch and then by candidate.
    private final Map<String, Map<String, Set<String>>> votes = new HashMap<>(); // never iterated

    OneLeaderPerEpoch() {
        super(INVARIANT, EventKind.EVENT_LOG);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!(entry.content() instanceof SentinelMilestoneEvent(var milestone))) return;
        String epoch = milestone.master() + " in epoch " + milestone.epoch();
        switch (milestone) {
            case Milestone.Voted voted ->
                    votes.computeIfAbsent(epoch, _ -> new HashMap<>())
                            .computeIfAbsent(voted.leader(), _ -> new HashSet<>())
                            .add(entry.source());
            case Milestone.Elected elected -> onElected(entry, elected, epoch);
            case Milestone.PromotionRequested _ -> {
                if (!entry.source().equals(leaders.get(epoch))) {
                    reportViolation(
                            entry,
                            entry.source()
                                    + " promotes a replica without leading the failover of "
                                    + epoch);
                }
            }
            default -> {}
        }
    }

    /// A forced failover needs no votes, and two Sentinels may be forced at the same time.
    private void onElected(EventLogEntry entry, Milestone.Elected elected, String epoch) {
        examined();
        var previousLeader = leaders.put(epoch, entry.source());
        if (elected.forced()) return;
        if (previousLeader != null && !previousLeader.equals(entry.source())) {
            reportViolation(
                    entry,
                    entry.source() + " and " + previousLeader + " lead the failover of " + epoch);
        }
        int voteCount = Math.min(elected.votes(), countVotes(epoch, entry.source()));
        boolean hasQuorum = voteCount > elected.voters() / 2 && voteCount >= elected.quorum();
        if (!hasQuorum) {
            reportViolation(
                    entry,
                    "%s leads the failover of %s by %s votes of %s, with a quorum of %s"
                            .formatted(
                                    entry.source(),
                                    epoch,
                                    voteCount,
                                    elected.voters(),
                                    elected.quorum()));
        }
    }

    /// Returns the number of Sentinels that actually voted for the leader, found through the
    /// leader's vote for itself.
    private int countVotes(String epoch, String leader) {
        for (var voters : votes.getOrDefault(epoch, Map.of()).values())
            if (voters.contains(leader)) return voters.size();
        return 0;
    }
}
