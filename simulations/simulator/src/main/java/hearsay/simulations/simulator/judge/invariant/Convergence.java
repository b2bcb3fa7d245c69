package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Checks that all running nodes converge within a stated time after the last fault heals: the
/// cluster state is ok, every slot has the same running owner in every view, and every replica is
/// linked to its master.
///
/// Source: Redis Cluster specification, "Availability", "Hash slots configuration propagation".
final class Convergence extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "views-converge",
                    "Once the last fault has healed, all views agree within the stated time, every"
                            + " slot is served and every replica follows its master.");

    private final InvariantContext context;
    private long healedNanos;
    private long convergedNanos = Long.MAX_VALUE;

    Convergence(InvariantContext context) {
        super(INVARIANT, EventKind.TIME);
        this.context = context;
    }

    @Override
    void onHealed(long nanos) {
        healedNanos = nanos;
        convergedNanos = Long.MAX_VALUE;
    }

    @Override
    void onTick(long nanos) {
        if (healedNanos == 0 || convergedNanos != Long.MAX_VALUE) return;
        if (findDisagreement(false) == null) convergedNanos = nanos;
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        examined(context.nodes().stream().filter(InspectedNode::isRunning).count());
        var mismatch = findDisagreement(true);
        long now = context.nanos();
        if (healedNanos != 0 && mismatch != null) {
            addMetric(MetricId.VIEW_CONVERGENCE.of(unfinishedAfter(now - healedNanos)));
        } else if (healedNanos != 0 && convergedNanos != Long.MAX_VALUE) {
            double millis = (convergedNanos - healedNanos) / 1e6;
            addMetric(MetricId.VIEW_CONVERGENCE.of(millis));
        }
        if (mismatch != null) {
            reportViolation(
                    now,
                    mismatch.subject,
                    String.format(
                            Locale.ROOT,
                            "%.1f s after the last fault healed, %s",
                            (now - healedNanos) / 1e9,
                            mismatch.text));
        } else if (convergedNanos != Long.MAX_VALUE
                && convergedNanos - healedNanos > context.convergenceTimeoutNanos()) {
            reportViolation(
                    convergedNanos,
                    "world",
                    String.format(
                            Locale.ROOT,
                            "the views agreed only %.1f s after the last fault healed",
                            (convergedNanos - healedNanos) / 1e9));
        }
    }

    /// Returns the time to an agreement that had not come when the run ended.
    static Reading unfinishedAfter(long nanos) {
        return Reading.between(
                Double.NaN,
                nanos / 1e6,
                Double.POSITIVE_INFINITY,
                "the run ended before all nodes agreed");
    }

    private record Disagreement(String subject, String text) {}

    /// Returns the first discrepancy found, or null if all nodes agree. The cheapest checks run
    /// first.
    ///
    /// @param isFinal true to prefer a dispute about slots to a missing link, which a sync may
    ///   excuse
    private @Nullable Disagreement findDisagreement(boolean isFinal) {
        Map<NodeId, InspectedNode> running = new HashMap<>(); // never iterated
        for (var node : context.nodes()) {
            if (!node.isRunning()) continue;
            running.put(node.id(), node);
            if (!node.isOk()) return of(node, "reports cluster_state:fail");
        }
        Disagreement missingLink = null;
        for (var node : context.nodes()) {
            if (!node.isRunning() || node.isMaster()) continue;
            var master = node.master();
            if (master == null) return of(node, "does not know its master");
            var peer = running.get(master);
            if (peer == null) return of(node, "follows " + master + ", which is down");
            if (!peer.isMaster()) return of(node, "follows a replica, " + peer.name());
            if (missingLink == null && !node.isLinkUp())
                missingLink = of(node, "has no link to its master " + peer.name());
        }
        if (missingLink != null && !isFinal) return missingLink;
        var aboutSlots = findSlotDisagreement(running);
        return aboutSlots == null ? missingLink : aboutSlots;
    }

    private @Nullable Disagreement findSlotDisagreement(Map<NodeId, InspectedNode> running) {
        SortedMap<NodeId, SlotSet> expectedOwners = null;
        for (var node : context.nodes()) {
            if (!node.isRunning()) continue;
            var owners = node.slotOwners();
            if (expectedOwners == null) {
                var problem = checkOwners(node, owners, running);
                if (problem != null) return problem;
                expectedOwners = owners;
            } else if (!owners.equals(expectedOwners)) {
                return of(node, "disagrees with other nodes about slot ownership");
            }
        }
        return null;
    }

    private static @Nullable Disagreement checkOwners(
            InspectedNode node,
            SortedMap<NodeId, SlotSet> owners,
            Map<NodeId, InspectedNode> running) {
        int coveredSlotCount = 0;
        for (var owner : owners.entrySet()) {
            coveredSlotCount += owner.getValue().size();
            var peer = running.get(owner.getKey());
            if (peer == null) return of(node, "assigns slots to a node that is down");
            if (!peer.isMaster()) return of(node, "assigns slots to a replica, " + peer.name());
        }
        return coveredSlotCount == Slot.COUNT
                ? null
                : of(node, "knows the owners of only " + coveredSlotCount + " slots");
    }

    private static Disagreement of(InspectedNode node, String description) {
        return new Disagreement(node.name(), node.name() + " " + description);
    }
}
