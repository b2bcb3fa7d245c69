package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.judge.history.History;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Checks that every replica has exactly its master's data and offset once the cluster is
/// quiescent. Replicas without a link to their master are reported by [Convergence].
///
/// Source: Redis documentation, "Redis replication".
final class EqualReplicas extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "replicas-equal-master",
                    "Once the cluster has settled, every replica has its master's data and offset.");

    /// Allowed offset difference: the PING that a master sends to its replicas every ten seconds
    /// may be in flight.
    private static final long PING_BYTES = 64;

    /// The length of one PING in the replication stream.
    private static final long ONE_PING_BYTES = "*1\r\n$4\r\nPING\r\n".length();

    private final InvariantContext context;
    private final Map<NodeId, Long> offsetsWhenHealed = new HashMap<>(); // never iterated
    private @Nullable InvariantResult undecided;
    private boolean mayDifferByEviction;

    EqualReplicas(InvariantContext context) {
        super(INVARIANT);
        this.context = context;
    }

    @Override
    void onHealed(long nanos) {
        offsetsWhenHealed.clear();
        for (var node : context.nodes())
            if (node.isRunning() && node.isMaster())
                offsetsWhenHealed.put(node.id(), node.offset());
    }

    /// After a partition, TCP may retransmit the replication stream long after the views agree. For
    /// as long, a replica may believe in its link to a master that has lost power and restarted.
    @Override
    long settledSinceNanos() {
        for (var node : context.nodes()) {
            if (!node.isRunning() || node.isMaster() || !node.isLinkUp()) continue;
            long expected = offsetsWhenHealed.getOrDefault(node.master(), 0L);
            if (expected - node.offset() > PING_BYTES || isAheadOfItsMaster(node))
                return Long.MAX_VALUE;
        }
        return 0;
    }

    private boolean isAheadOfItsMaster(InspectedNode replica) {
        return context.nodes().stream()
                .filter(node -> node.isRunning() && node.isMaster())
                .anyMatch(node ->
                        node.id().equals(replica.master()) && node.offset() < replica.offset());
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        mayDifferByEviction = history.evictions().canSeparateReplicas();
        Map<NodeId, InspectedNode> masters = new HashMap<>(); // never iterated
        Map<NodeId, String> digests = new HashMap<>(); // never iterated
        for (var node : context.nodes()) {
            if (node.isRunning() && node.isMaster()) masters.put(node.id(), node);
        }
        for (var node : context.nodes()) {
            if (!node.isRunning() || node.isMaster() || !node.isLinkUp()) continue;
            var id = node.master();
            var master = id == null ? null : masters.get(id);
            if (id == null || master == null) continue;
            if (!master.hasDigest())
                undecided =
                        new InvariantResult.NotObservable(
                                INVARIANT, "the nodes refuse DEBUG DIGEST");
            else compare(node, master, digests.computeIfAbsent(id, _ -> master.digest()));
        }
    }

    private void compare(InspectedNode node, InspectedNode master, String digest) {
        examined();
        long lag = master.offset() - node.offset();
        boolean hasOtherOffset = lag < 0 || lag > PING_BYTES;
        if (mayDifferByEviction) {
            if (hasOtherOffset || !node.digest().equals(digest)) reportHiddenByEviction();
        } else if (hasOtherOffset) {
            reportViolation(
                    context.nanos(),
                    node.name(),
                    "%s has read up to offset %s, but its master %s is at %s"
                            .formatted(node.name(), node.offset(), master.name(), master.offset()));
        } else if (!node.digest().equals(digest)) {
            onDifferentData(node, master, lag);
        }
    }

    /// Workers run until the end, so a short write of theirs may be in flight.
    private void onDifferentData(InspectedNode node, InspectedNode master, long lag) {
        if (lag % ONE_PING_BYTES == 0) {
            reportViolation(
                    context.nanos(),
                    node.name(),
                    "%s has different data from its master %s, at offset %s"
                            .formatted(node.name(), master.name(), node.offset()));
        } else {
            undecided =
                    new InvariantResult.Unknown(
                            INVARIANT,
                            "%s differs from its master, but a write was still on its way when the run ended. Raise settles."
                                    .formatted(node.name()));
        }
    }

    @Override
    InvariantResult verdict() {
        return undecided == null || isViolated() ? super.verdict() : undecided;
    }
}
