package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.status.InspectedNode;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// Checks that a replica that has been disconnected from its master for too long does not stand for
/// election, unless an operator orders it. Such a replica may lack an unacceptable amount of data.
///
/// Source: Redis Cluster specification, "Replica election and promotion";
/// `cluster-replica-validity-factor`.
final class StaleReplicaAbstains extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "old-data-stands-back",
                    "A replica whose data is older than cluster-replica-validity-factor allows does not"
                            + " start an election by itself.");

    private static final long SECOND_NANOS = 1_000_000_000;

    /// A manual failover times out after 5 s.
    private static final long MANUAL_FAILOVER_NANOS = 6 * SECOND_NANOS;

    private final Map<String, InspectedNode> nodes = new HashMap<>(); // never iterated
    private final Map<String, Long> manualFailovers = new HashMap<>(); // never iterated
    private final long limitNanos;

    StaleReplicaAbstains(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG);
        long maxAgeNanos = context.maxDataAgeNanos();
        limitNanos =
                maxAgeNanos == Long.MAX_VALUE
                        ? maxAgeNanos
                        : maxAgeNanos + context.nodeTimeoutNanos() + SECOND_NANOS;
        for (var node : context.nodes()) nodes.put(node.name(), node);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!(entry.content() instanceof MemberEvent(ClusterLogEvent event))) return;
        switch (event) {
            case ClusterLogEvent.ManualFailoverAccepted _ ->
                    manualFailovers.put(entry.source(), entry.nanos());
            case ClusterLogEvent.ForcedFailoverAccepted _ ->
                    manualFailovers.put(entry.source(), entry.nanos());
            case ClusterLogEvent.ElectionStarted _ -> onElectionStarted(entry);
            default -> {}
        }
    }

    private void onElectionStarted(EventLogEntry entry) {
        var node = nodes.get(entry.source());
        if (node == null || !node.isRunning()) return;
        Long requestedNanos = manualFailovers.get(entry.source());
        if (requestedNanos != null && entry.nanos() - requestedNanos < MANUAL_FAILOVER_NANOS)
            return;
        if (limitNanos != Long.MAX_VALUE) examined();
        long ageNanos = node.dataAgeNanos();
        if (ageNanos <= limitNanos) return;
        reportViolation(
                entry,
                String.format(
                        Locale.ROOT,
                        "%s starts an election with data that is %.1f s old; the limit is %.1f s",
                        entry.source(),
                        ageNanos / 1e9,
                        limitNanos / 1e9));
    }
}
