package hearsay.simulations.testkit.group;

import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.testkit.hosting.CountedFaults;
import hearsay.simulations.testkit.hosting.FaultWatch;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/// Fails over, and loses the writes since the fault was injected.
///
/// ```
/// master:   ── synced ──┬── writes ── writes ──┬ crashes
/// replicas: ── synced ──┴──── cut off ─────────┴ one is promoted
///                   constructor            failover()
/// ```
///
/// Only the master's own replicas are cut off, so nothing starts a failover early. A write is lost
/// if its replication offset is beyond that of the promoted replica, which also holds for writes
/// that race with the injection.
final class HostedWriteLoss implements CountedFaults.WriteLoss, FaultWatch.Watched {

    private enum State {
        HOLDING,
        FAILING_OVER,
        FAILED_OVER,
        CANCELLED
    }

    private final Group group;
    private final GroupNode master;
    private final LiveTargetResolver.Node<GroupNode> formerRole;
    private final MasterWrites writes;
    private final NodeFaultWatch watch;
    private final Runnable reconnect;

    /// The offset at which each replica that was running has stopped, by port.
    private final Map<Integer, Long> replicaOffsets = new TreeMap<>();

    private final AtomicReference<State> state = new AtomicReference<>(State.HOLDING);
    private volatile long lost;

    HostedWriteLoss(Group group, GroupNode master) {
        this.group = group;
        this.master = master;
        formerRole = group.snapshot(master);
        List<GroupNode> running = group.replicas(master.port());
        requireShard(master, running);
        var backend = group.backend();
        group.awaitReplicated(master.port(), Group.TIMEOUT);
        writes =
                backend.isRealServer(master.port())
                        ? ReplicationTap.record(
                                group.backend(), group.operator(), group::await, master)
                        : WriteOffsets.record(group.backend(), master);
        // A write from before the recording would be lost without being counted.
        group.awaitReplicated(master.port(), Group.TIMEOUT);
        List<Integer> replicas =
                group.nodes().stream()
                        .filter(node -> group.snapshot(node).master().equals(Optional.of(master)))
                        .map(GroupNode::port)
                        .toList();
        reconnect = backend.holdReplication(master.port(), replicas);
        watch =
                group.watches()
                        .start("lose-writes", FaultWatch.Scope.WRITES, List.of(master.port()));
        for (var replica : running)
            replicaOffsets.put(replica.port(), backend.currentOffset(replica.port()));
        group.log(master.name(), "--- writes no longer reach its replicas");
    }

    private static void requireShard(GroupNode master, List<GroupNode> replicas) {
        if (!master.isResponsive() || !master.isMaster())
            throw new IllegalStateException(
                    "cannot lose writes: " + master + " is not a running master");
        if (replicas.isEmpty())
            throw new IllegalStateException(
                    "cannot lose writes: " + master + " has no running replica to fail over to");
        for (var replica : replicas)
            if (replica.isPaused())
                throw new IllegalStateException(
                        "cannot lose writes: the replica "
                                + replica
                                + " is paused; resume it first");
    }

    @Override
    public void failover() {
        if (state.get() == State.CANCELLED)
            throw new IllegalStateException("cannot lose the writes: " + whyNoneLost());
        if (!state.compareAndSet(State.HOLDING, State.FAILING_OVER)) return;
        if (master.isResponsive()) writes.catchUp();
        GroupNode successor = group.replaceMaster(formerRole, this::crashMaster);
        group.recordOrderedFailover(successor.port());
        lost = writes.countAfter(replicaOffsets.getOrDefault(successor.port(), 0L));
        state.set(State.FAILED_OVER);
        watch.end();
        group.log(
                successor.name(),
                "--- has replaced %s; writes lost: %s".formatted(master.name(), lost));
    }

    private void crashMaster() {
        if (master.isUp()) group.kill(master.port());
        // The network still holds the writes, and would deliver them when the partition ends.
        for (var replica : group.replicas(master.port()))
            if (replica.isResponsive())
                group.operator().callIdempotent(replica, "CLIENT", "KILL", "TYPE", "master");
        reconnect.run();
    }

    @Override
    public void cancel() {
        if (!state.compareAndSet(State.HOLDING, State.CANCELLED)) return;
        reconnect.run();
        writes.stop();
        watch.end();
    }

    @Override
    public FaultWatch watch() {
        return watch;
    }

    @Override
    public long lost() {
        return lost;
    }

    @Override
    public String whyNoneLost() {
        return switch (Objects.requireNonNull(state.get())) {
            case HOLDING -> "the test never ended it, which is what causes the failover";
            case FAILING_OVER -> "the failover did not complete";
            case FAILED_OVER ->
                    "no write reached the master %s between the injection and the failover"
                            .formatted(master.name());
            case CANCELLED -> "it was healed before the failover, so the writes were replicated";
        };
    }
}
