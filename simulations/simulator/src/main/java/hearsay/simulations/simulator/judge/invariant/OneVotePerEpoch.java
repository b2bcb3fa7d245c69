package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Checks that a master votes at most once per epoch, even across crashes. This is what rules out
/// two winners in one epoch.
///
/// Source: Redis Cluster specification, "Masters reply to replica vote request".
final class OneVotePerEpoch extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "one-vote-per-epoch",
                    "No master votes twice in one epoch, across crashes too.");

    private record Vote(LoggedNodeName candidate, long nanos) {}

    /// Votes by voter and epoch.
    private final Map<String, TreeMap<Long, Vote>> votes = new HashMap<>(); // never iterated

    OneVotePerEpoch() {
        super(INVARIANT, EventKind.EVENT_LOG);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!(entry.content() instanceof MemberEvent(ClusterLogEvent event))) return;
        switch (event) {
            // A node that lost its state or was reset has a new identity.
            case ClusterLogEvent.IdentityCreated _ -> votes.remove(entry.source());
            case ClusterLogEvent.IdentityReset _ -> votes.remove(entry.source());
            case ClusterLogEvent.VoteGranted(var candidate, long epoch) ->
                    onVote(entry, new Vote(candidate, entry.nanos()), epoch);
            default -> {}
        }
    }

    private void onVote(EventLogEntry entry, Vote vote, long epoch) {
        examined();
        var byEpoch = votes.computeIfAbsent(entry.source(), _ -> new TreeMap<>());
        var previousVote = byEpoch.put(epoch, vote);
        if (previousVote == null) return;
        reportViolation(
                entry,
                String.format(
                        Locale.ROOT,
                        "%s votes for %s in epoch %s, in which it voted for %s at %s s",
                        entry.source(),
                        vote.candidate.id(),
                        epoch,
                        previousVote.candidate.id(),
                        clock().format(previousVote.nanos)));
    }
}
