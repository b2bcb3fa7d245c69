package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.status.InspectedNode;
import java.util.HashMap;
import java.util.Map;

/// Checks that a candidate starts each election in an epoch higher than any that it has sent since
/// its process started.
///
/// Otherwise, every master that had voted in that epoch would refuse, and no replica would ever be
/// elected again. Config epochs could also no longer show which of two failovers came last.
///
/// Source: Redis Cluster specification, "Replica election and promotion".
final class ElectionsRaiseEpoch extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "elections-raise-the-epoch",
                    "A replica starts an election in a higher epoch than any it has sent before.");

    private final Map<NodeId, Long> sentEpochs = new HashMap<>(); // never iterated

    /// The time at which each node last started.
    private final Map<NodeId, Long> startedNanos = new HashMap<>(); // never iterated

    private final Map<String, InspectedNode> nodes = new HashMap<>(); // never iterated

    ElectionsRaiseEpoch(InvariantContext context) {
        super(INVARIANT, EventKind.BUS, EventKind.EVENT_LOG);
        for (var node : context.nodes()) nodes.put(node.name(), node);
    }

    @Override
    void onBusMessage(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        var header = message.header();
        if (sentNanos < startedNanos.getOrDefault(header.sender(), 0L)) return;
        var highestSentEpoch = sentEpochs.get(header.sender());
        if (highestSentEpoch != null && highestSentEpoch >= header.currentEpoch()) return;
        sentEpochs.put(header.sender(), header.currentEpoch());
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!(entry.content() instanceof MemberEvent(ClusterLogEvent event))) return;
        switch (event) {
            case ClusterLogEvent.IdentityLoaded(var myself) -> {
                sentEpochs.remove(myself);
                startedNanos.put(myself, entry.nanos());
            }
            case ClusterLogEvent.ElectionStarted(long epoch) -> onElectionStarted(entry, epoch);
            default -> {}
        }
    }

    private void onElectionStarted(EventLogEntry entry, long epoch) {
        var node = nodes.get(entry.source());
        if (node == null || !node.isRunning()) return;
        long highestSentEpoch = sentEpochs.getOrDefault(node.id(), -1L);
        if (highestSentEpoch >= 0) examined();
        if (epoch > highestSentEpoch) return;
        reportViolation(
                entry,
                "%s starts an election in epoch %s, which it has sent before"
                        .formatted(entry.source(), epoch));
    }
}
