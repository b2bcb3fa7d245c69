package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// Checks that a node's epochs never decrease.
///
/// Across a crash, this holds for the epoch of its last vote and for its config epoch while it is a
/// master (a replica reports its master's, and may change masters). It also holds for the current
/// epoch, as far as the node voted in it, stood for election in it, or serves under it. These
/// values are persisted before they are sent. Redis does not persist a current epoch that a node
/// has only heard of, so a crash may undo it; such cases are counted.
///
/// Source: Redis Cluster specification, "Cluster current epoch", "Configuration epoch".
final class MonotonicEpochs extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "epochs-never-go-back",
                    "No node's current epoch, config epoch or last vote epoch ever decreases.");

    /// A high-water mark and the time at which it was reached.
    private static final class HighWaterMark {
        long value = Long.MIN_VALUE;
        long nanos;

        /// Records a value and returns whether it is lower than one seen at an earlier time.
        boolean updateAndCheckRegression(long newValue, long atNanos) {
            if (newValue < value) return atNanos > nanos;
            if (newValue > value || atNanos < nanos) nanos = atNanos;
            value = newValue;
            return false;
        }

        void reset() {
            value = Long.MIN_VALUE;
        }
    }

    private static final class EpochMarks {
        int startCount;
        final HighWaterMark current = new HighWaterMark();

        // These survive a restart.
        final HighWaterMark durable = new HighWaterMark();
        final HighWaterMark config = new HighWaterMark();
        final HighWaterMark lastVote = new HighWaterMark();
    }

    private final InvariantContext context;
    private final Map<NodeId, EpochMarks> marks = new HashMap<>(); // never iterated
    private int forgottenEpochCount;

    MonotonicEpochs(InvariantContext context) {
        super(INVARIANT, EventKind.BUS, EventKind.EVENT_LOG, EventKind.TIME);
        this.context = context;
    }

    private EpochMarks of(NodeId id) {
        var existing = marks.get(id);
        if (existing != null) return existing;
        var created = new EpochMarks();
        marks.put(id, created);
        return created;
    }

    /// A message may be older than its sender's state, because it can wait for its link to open.
    /// But a node that votes or requests votes has persisted the epoch.
    @Override
    void onBusMessage(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        boolean isElectionMessage =
                message instanceof BusMessage.Vote || message instanceof BusMessage.VoteRequest;
        if (!isElectionMessage) return;
        var existing = of(message.header().sender());
        long epoch = message.header().currentEpoch();
        if (epoch > existing.durable.value)
            existing.durable.updateAndCheckRegression(epoch, sentNanos);
        boolean isVote = message instanceof BusMessage.Vote;
        if (isVote && epoch > existing.lastVote.value)
            existing.lastVote.updateAndCheckRegression(epoch, sentNanos);
    }

    /// Records a vote immediately, because the voter may crash before the next sample.
    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!(entry.content() instanceof MemberEvent(ClusterLogEvent.VoteGranted(_, long epoch)))) {
            return;
        }
        for (var node : context.nodes()) {
            if (!node.name().equals(entry.source()) || !node.isRunning()) continue;
            var lastVote = of(node.id()).lastVote;
            if (lastVote.updateAndCheckRegression(epoch, entry.nanos())) {
                reportRegression(entry.nanos(), node.id(), "votes in epoch", lastVote, epoch);
            }
        }
    }

    @Override
    void onTick(long nanos) {
        for (var node : context.nodes()) if (node.isRunning()) checkNode(node, nanos);
    }

    private void checkNode(InspectedNode node, long nanos) {
        examined();
        var id = node.id();
        var nodeMarks = of(id);
        long current = node.currentEpoch();
        if (nodeMarks.startCount != node.startCount()) {
            if (current < nodeMarks.current.value) forgottenEpochCount++;
            nodeMarks.current.reset();
            nodeMarks.startCount = node.startCount();
        }
        if (nodeMarks.current.updateAndCheckRegression(current, nanos)) {
            reportRegression(nanos, id, "has current epoch", nodeMarks.current, current);
        }
        if (current < nodeMarks.durable.value && nanos > nodeMarks.durable.nanos) {
            reportRegression(nanos, id, "has current epoch", nodeMarks.durable, current);
        }
        // A vote counts from when it is sent: before that, it may not be on disk.
        if (node.lastVoteEpoch() < nodeMarks.lastVote.value && nanos > nodeMarks.lastVote.nanos) {
            reportRegression(
                    nanos,
                    id,
                    "remembers a last vote in",
                    nodeMarks.lastVote,
                    node.lastVoteEpoch());
        }
        if (node.isMaster()
                && nodeMarks.config.updateAndCheckRegression(node.configEpoch(), nanos)) {
            reportRegression(nanos, id, "has config epoch", nodeMarks.config, node.configEpoch());
        }
    }

    private void reportRegression(
            long nanos, NodeId nodeId, String description, HighWaterMark mark, long actual) {
        reportViolation(
                nanos,
                nodeId.toString(),
                String.format(
                        Locale.ROOT,
                        "%s %s %s, but at %s s it was %s",
                        nodeId,
                        description,
                        actual,
                        clock().format(mark.nanos),
                        mark.value));
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        onTick(context.nanos());
        addMetric(MetricId.FORGOTTEN_EPOCHS.of(forgottenEpochCount));
    }
}
