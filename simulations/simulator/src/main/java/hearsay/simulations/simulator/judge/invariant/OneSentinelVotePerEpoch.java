package hearsay.simulations.simulator.judge.invariant;

import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import java.util.HashMap;
import java.util.Map;

/// Checks that a Sentinel votes for at most one leader per epoch, even across crashes. This is what
/// rules out two leaders in one epoch.
///
/// Source: "High availability with Redis Sentinel", "Configuration epochs".
final class OneSentinelVotePerEpoch extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "one-sentinel-vote-per-epoch",
                    "No Sentinel votes for two leaders in one epoch, across crashes too.");

    /// The leader voted for, by voter, master and epoch.
    private final Map<String, String> votes = new HashMap<>(); // never iterated

    OneSentinelVotePerEpoch() {
        super(INVARIANT, EventKind.EVENT_LOG);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!(entry.content() instanceof SentinelMilestoneEvent(Milestone.Voted voted))) return;
        examined();
        String key = entry.source() + " " + voted.master() + " " + voted.epoch();
        var previousVote = votes.put(key, voted.leader());
        if (previousVote == null || previousVote.equals(voted.leader())) return;
        reportViolation(
                entry,
                "%s votes for %s in epoch %s of %s, in which it voted for %s"
                        .formatted(
                                entry.source(),
                                voted.leader(),
                                voted.epoch(),
                                voted.master(),
                                previousVote));
    }
}
