package hearsay.simulations.simulator.judge.invariant;

import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.status.InspectedNode;
import java.util.HashMap;
import java.util.Map;

/// Checks that a replica with priority 0 is never promoted.
///
/// Source: "High availability with Redis Sentinel", "Replica selection and priority".
final class PriorityZeroNeverPromoted extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant("priority-0-never-promoted", "No replica with priority 0 is promoted.");

    /// The replicas that start with priority 0, by name (port).
    private final Map<String, InspectedNode> excluded = new HashMap<>(); // never iterated

    PriorityZeroNeverPromoted(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG);
        for (var node : context.nodes())
            if (node.hasPriorityZero()) excluded.put(node.name(), node);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!(entry.content()
                instanceof SentinelMilestoneEvent(Milestone.PromotionRequested promotion))) return;
        if (!excluded.isEmpty()) examined();
        var replica = Integer.toString(promotion.replica().port());
        var node = excluded.get(replica);
        // CONFIG SET may have raised the priority meanwhile.
        if (node == null || (node.isRunning() && !node.hasPriorityZero())) return;
        reportViolation(
                entry, "%s promotes %s, whose priority is 0".formatted(entry.source(), replica));
    }
}
