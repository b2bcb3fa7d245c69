package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks that no two nodes ever claim a slot under the same config epoch. This is what allows all
/// nodes to converge on one owner.
///
/// CLUSTER FAILOVER TAKEOVER picks an epoch without agreement. In a run with a takeover, double
/// claims are counted but are not violations.
///
/// Source: Redis Cluster specification, "Hash slots configuration propagation".
final class OneOwnerPerSlot extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "one-owner-per-slot", "No two nodes claim a slot under the same config epoch.");

    private record Claim(NodeId owner, SlotSet slots) {}

    private record EpochClaim(long epoch, SlotSet slots) {}

    private record Conflict(long nanos, NodeId owner, String text) {}

    private final Map<NodeId, EpochClaim> latestClaims = new HashMap<>(); // never iterated
    private final Map<Long, List<Claim>> byEpoch = new HashMap<>(); // never iterated
    private final List<Conflict> conflicts = new ArrayList<>();

    private int claimCount;

    OneOwnerPerSlot() {
        super(INVARIANT, EventKind.BUS);
    }

    @Override
    void onBusMessage(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        var header = message.header();
        if ((header.flags() & NodeFlags.MASTER) == 0 || header.slots().isEmpty()) return;
        var previous = latestClaims.get(header.sender());
        if (previous != null
                && previous.slots.equals(header.slots())
                && previous.epoch == header.configEpoch()) {
            return;
        }
        latestClaims.put(header.sender(), new EpochClaim(header.configEpoch(), header.slots()));
        recordClaim(sentNanos, header.sender(), header.configEpoch(), header.slots());
    }

    private void recordClaim(long nanos, NodeId owner, long epoch, SlotSet slots) {
        claimCount++;
        var claims = byEpoch.computeIfAbsent(epoch, _ -> new ArrayList<>());
        var claimedSlots = slots;
        for (int i = 0; i < claims.size(); i++) {
            var other = claims.get(i);
            if (other.owner.equals(owner)) {
                claimedSlots = claimedSlots.union(other.slots);
                claims.remove(i--);
                continue;
            }
            var overlap = other.slots.intersection(slots);
            if (!overlap.isEmpty())
                conflicts.add(conflict(nanos, owner, other.owner, overlap, epoch));
        }
        claims.add(new Claim(owner, claimedSlots));
    }

    private static Conflict conflict(
            long nanos, NodeId claimant, NodeId other, SlotSet slots, long epoch) {
        return new Conflict(
                nanos,
                claimant,
                "%s claims slots %s under config epoch %s, under which %s claimed them before"
                        .formatted(claimant, slots, epoch, other));
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        if (conflicts.isEmpty()) examined(claimCount);
        if (incidents.hasTakeover()) {
            addMetric(MetricId.SLOT_CONFLICTS.of(conflicts.size()));
            return;
        }
        for (var conflict : conflicts)
            reportViolation(conflict.nanos, conflict.owner.toString(), conflict.text);
    }
}
