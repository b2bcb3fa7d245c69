package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.judge.history.History;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks that, once the cluster is quiescent, every view assigns each slot to the master that
/// claimed it with the highest config epoch: the last failover wins.
///
/// Source: Redis Cluster specification, "Hash slots configuration propagation".
final class HighestEpochWins extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "greatest-epoch-wins",
                    "Once the cluster has settled, every slot belongs to the master that claimed it with"
                            + " the highest config epoch.");

    private record Claim(long epoch, SlotSet slots) {}

    private final InvariantContext context;
    private final Map<NodeId, Claim> latestClaims = new HashMap<>(); // never iterated
    private final long[] epoch = new long[Slot.COUNT];
    private final @Nullable NodeId[] owner = new @Nullable NodeId[Slot.COUNT];

    HighestEpochWins(InvariantContext context) {
        super(INVARIANT, EventKind.BUS, EventKind.EVENT_LOG);
        this.context = context;
        Arrays.fill(epoch, -1);
    }

    @Override
    void onBusMessage(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        if (arrivedNanos == Long.MAX_VALUE) return;
        var header = message.header();
        var slots = header.slots();
        if ((header.flags() & NodeFlags.MASTER) == 0 || slots.isEmpty()) return;
        var previous = latestClaims.get(header.sender());
        if (previous != null
                && previous.epoch == header.configEpoch()
                && previous.slots.equals(slots)) {
            return;
        }
        latestClaims.put(header.sender(), new Claim(header.configEpoch(), slots));
        for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
            if (header.configEpoch() <= epoch[slot]) continue;
            epoch[slot] = header.configEpoch();
            owner[slot] = header.sender();
        }
    }

    /// An operator can take slots from a master without a higher epoch. The master's next heartbeat
    /// renews the claims that it still has.
    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!entry.is(Fact.Kind.ROLES_ORDERED) && !entry.is(Fact.Kind.NODE_RESET)) return;
        for (var node : context.nodes())
            if (entry.isFrom(node.name()) && node.isRunning()) forgetClaimsOf(node.id());
    }

    private void forgetClaimsOf(NodeId master) {
        latestClaims.clear();
        for (int slot = 0; slot < Slot.COUNT; slot++) {
            if (!master.equals(owner[slot])) continue;
            epoch[slot] = -1;
            owner[slot] = null;
        }
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        Set<Map<NodeId, SlotSet>> correctViews = new HashSet<>(); // never iterated
        for (var node : context.nodes()) {
            if (!node.isRunning()) continue;
            if (!latestClaims.isEmpty()) examined();
            var view = node.slotOwners();
            if (!correctViews.contains(view) && checkView(node, view)) correctViews.add(view);
        }
    }

    /// Returns false if it has reported a violation.
    private boolean checkView(InspectedNode node, Map<NodeId, SlotSet> view) {
        for (var ownership : view.entrySet()) {
            var slots = ownership.getValue();
            for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
                var expected = owner[slot];
                if (expected == null || expected.equals(ownership.getKey())) continue;
                reportViolation(
                        context.nanos(),
                        node.name(),
                        "slot %s belongs to %s in the view of %s, but %s claims it under the greatest config epoch, %s"
                                .formatted(
                                        slot,
                                        ownership.getKey(),
                                        node.name(),
                                        expected,
                                        epoch[slot]));
                return false;
            }
        }
        return true;
    }
}
