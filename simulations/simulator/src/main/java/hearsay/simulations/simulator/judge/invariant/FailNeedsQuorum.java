package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.version.Difference;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.status.InspectedNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Checks that a node marks a peer FAIL only with failure reports from a majority of the masters,
/// received within 2 T (T is the node timeout). The node itself counts if it is a master.
///
/// A node that has not counted the masters since its start needs only one report, as in Redis
/// (`CLUSTER_WRITABLE_DELAY` in `clusterUpdateState`).
///
/// Valkey differs in two ways. From 8.1 it needs no reports about a node at whose address another
/// ID answers, and from 9.0 a report counts for up to 1 s longer.
///
/// Source: Redis Cluster specification, "Failure detection".
final class FailNeedsQuorum extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "reports-suffice",
                    "No node is marked FAIL without the reports of a majority of the masters.");

    private static final int FAILURE_FLAGS = NodeFlags.PFAIL | NodeFlags.FAIL;

    /// Tolerance on the validity time of reports, because clocks drift and a node checks only every
    /// 100 ms.
    private static final double TOLERANCE = 1.1;

    private static final long TOLERANCE_NANOS = 300_000_000;
    private static final long CLOCK_JUMP_THRESHOLD_NANOS = 50_000_000;

    private static final class NodeTracker {
        final InspectedNode node;

        /// The number of the last process that was seen to have counted the masters. The count may
        /// follow a FAIL decision in the same turn, so only an earlier sample proves it.
        int countedStart = -1;

        /// The last time at which the node was seen processing messages without delay.
        long lastResponsiveNanos;

        long clockErrorNanos;
        boolean clockJumped;

        /// Whether the node was a master at the last sample. A FAIL decision is logged after the
        /// whole message has been processed, which may have turned the node into a replica.
        boolean wasMaster;

        /// Arrival time of each failure report, by suspected node and then by reporter.
        final Map<NodeId, Map<NodeId, Long>> reports = new HashMap<>();

        NodeTracker(InspectedNode node) {
            this.node = node;
            clockErrorNanos = node.clockErrorNanos();
            sampleCount();
        }

        void sampleCount() {
            if (!hasCountedMasters() && node.isRunning() && node.hasCountedMasters())
                countedStart = node.startCount();
        }

        boolean hasCountedMasters() {
            return countedStart == node.startCount();
        }
    }

    private final Map<String, NodeTracker> byIp = new HashMap<>(); // never iterated
    private final Map<String, NodeTracker> byName = new LinkedHashMap<>();
    private final Set<NodeId> promoted = new HashSet<>(); // never iterated
    private final long reportValidityNanos;

    FailNeedsQuorum(InvariantContext context) {
        super(INVARIANT, EventKind.BUS, EventKind.EVENT_LOG, EventKind.TIME);
        reportValidityNanos = (long) (2 * context.nodeTimeoutNanos() * TOLERANCE) + TOLERANCE_NANOS;
        for (var node : context.nodes()) {
            var tracker = new NodeTracker(node);
            byIp.put(node.ip(), tracker);
            byName.put(node.name(), tracker);
        }
    }

    @Override
    void onBusMessage(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        if (arrivedNanos == Long.MAX_VALUE) return;
        if (!(message instanceof BusMessage.Heartbeat heartbeat)) return;
        if ((message.header().flags() & NodeFlags.MASTER) == 0) return;
        var gossip = heartbeat.gossip();
        if (gossip.isAllWell()) return;
        for (int i = 0; i < gossip.size(); i++) {
            var entry = gossip.told(i);
            if ((entry.flags() & FAILURE_FLAGS) == 0) continue;
            var tracker = byIp.get(toIp);
            if (tracker == null) return;
            tracker.reports
                    .computeIfAbsent(entry.node(), _ -> new HashMap<>())
                    .put(message.header().sender(), arrivedNanos);
        }
    }

    /// Tracks clock jumps: setting a clock back makes expired reports valid again.
    @Override
    void onTick(long nanos) {
        for (var tracker : byName.values()) {
            deferReports(tracker, nanos);
            long error = tracker.node.clockErrorNanos();
            if (error < tracker.clockErrorNanos - CLOCK_JUMP_THRESHOLD_NANOS)
                tracker.clockJumped = true;
            tracker.clockErrorNanos = error;
            tracker.sampleCount();
            if (!tracker.node.isRunning()) continue;
            if (tracker.node.isMaster()) tracker.wasMaster = true;
            else if (!tracker.node.isSaving()) tracker.wasMaster = false;
        }
    }

    /// Postpones the reports that arrive while a node waits for its disk or executes slow commands,
    /// because it processes them only afterwards.
    private static void deferReports(NodeTracker tracker, long nanos) {
        var node = tracker.node;
        if (!node.isRunning() || !(node.isSaving() || node.isMissingTimers())) {
            tracker.lastResponsiveNanos = nanos;
            return;
        }
        for (var byReporter : tracker.reports.values())
            byReporter.replaceAll((_, receivedNanos) ->
                    receivedNanos >= tracker.lastResponsiveNanos ? nanos : receivedNanos);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        var tracker = byName.get(entry.source());
        if (tracker == null) return;
        if (entry.isPromotion() && tracker.node.isRunning()) promoted.add(tracker.node.id());
        // A real server reports its new role only after it has saved it.
        if (entry.content() instanceof MemberEvent(ClusterLogEvent.ElectionWon _))
            tracker.wasMaster = true;
        if (!(entry.content() instanceof MemberEvent(ClusterLogEvent.MarkedFailed(var failed))))
            return;
        if (!tracker.node.isRunning()) return;
        var node = tracker.node;
        if (node.has(Difference.REPLACED_NODE_FAILS) && node.hasLostAddressOf(failed.id())) return;
        examined();
        long validityNanos = reportValidityNanos;
        if (node.has(Difference.REPORT_TIMES_ARE_ROUNDED_UP)) validityNanos += 1_000_000_000;
        long validFromNanos = tracker.clockJumped ? Long.MIN_VALUE : entry.nanos() - validityNanos;
        long reports =
                tracker.reports.getOrDefault(failed.id(), Map.of()).entrySet().stream()
                        .filter(report -> report.getValue() >= validFromNanos)
                        .filter(report -> !report.getKey().equals(failed.id()))
                        .count();
        if (node.isMaster() || tracker.wasMaster) reports++;
        int quorum =
                tracker.hasCountedMasters()
                        ? countMasters(tracker, failed.id(), entry.nanos()) / 2 + 1
                        : 1;
        if (reports >= quorum) return;
        reportViolation(
                entry,
                "%s marks %s as FAIL with the reports of %s masters: %s needed"
                        .formatted(entry.source(), failed.id(), reports, quorum));
    }

    /// Returns the fewest masters that a node may have counted. It counts after a message, so it
    /// may lack a promoted replica whose claim came with the deciding report.
    private int countMasters(NodeTracker tracker, NodeId failed, long nanos) {
        var reports = tracker.reports.getOrDefault(failed, Map.of());
        int count = 0;
        for (NodeId owner : tracker.node.slotOwners().keySet())
            if (!promoted.contains(owner)
                    || reports.getOrDefault(owner, Long.MIN_VALUE) < nanos - TOLERANCE_NANOS)
                count++;
        return count;
    }
}
