package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.status.InspectedNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Checks that no replica is promoted without the votes of a majority of the masters that own
/// slots, including failed ones. TAKEOVER is exempt: it explicitly skips the election.
///
/// Source: Redis Cluster specification, "Replica election and promotion".
final class PromotionNeedsMajority extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "votes-suffice",
                    "No replica is promoted without the votes of a majority of all masters.");

    private record Ballot(String candidate, long epoch) {}

    private final Map<String, InspectedNode> nodes = new HashMap<>(); // never iterated
    private final Map<String, TreeSet<String>> voters = new HashMap<>(); // never iterated
    private final Map<String, Ballot> ballots = new HashMap<>(); // never iterated

    private final Set<Ballot> won = new HashSet<>(); // never iterated
    private @Nullable Ballot wonTwice;

    PromotionNeedsMajority(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG);
        for (var node : context.nodes()) nodes.put(node.name(), node);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!(entry.content() instanceof MemberEvent(ClusterLogEvent event))) return;
        switch (event) {
            case ClusterLogEvent.ElectionStarted(long epoch) ->
                    ballots.put(entry.source(), new Ballot(entry.source(), epoch));
            case ClusterLogEvent.VoteGranted(var candidate, long epoch) ->
                    voters.computeIfAbsent(key(candidate.id().hex(), epoch), _ -> new TreeSet<>())
                            .add(entry.source());
            case ClusterLogEvent.ElectionWon _ -> onElectionWon(entry);
            default -> {}
        }
    }

    private static String key(String candidate, long epoch) {
        return candidate + ' ' + epoch;
    }

    private void onElectionWon(EventLogEntry entry) {
        var node = nodes.get(entry.source());
        var ballot = ballots.get(entry.source());
        if (node == null || !node.isRunning()) return;
        examined();
        if (ballot != null && !won.add(ballot)) wonTwice = ballot;
        var grantedVotes =
                ballot == null
                        ? new TreeSet<String>()
                        : voters.getOrDefault(key(node.id().hex(), ballot.epoch), new TreeSet<>());
        int quorum = node.slotOwners().size() / 2 + 1;
        if (grantedVotes.size() >= quorum) return;
        reportViolation(
                entry,
                "%s was promoted with the votes %s in epoch %s, but %s masters own slots: %s needed"
                        .formatted(
                                entry.source(),
                                grantedVotes,
                                ballot == null ? "none" : ballot.epoch,
                                node.slotOwners().size(),
                                quorum));
    }

    /// Redis keeps the votes of a won election, and uses them again if the node soon asks for a
    /// manual failover. That is no fault of the scenario, but neither has the invariant held.
    @Override
    InvariantResult verdict() {
        if (wonTwice == null || violationCount() > 0) return super.verdict();
        return new InvariantResult.NotObservable(
                INVARIANT,
                "%s was promoted a second time with its votes of epoch %s, so the masters were not asked"
                        .formatted(wonTwice.candidate, wonTwice.epoch));
    }
}
