package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.World;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Checks that, some time after the last fault, all Sentinels report the same node as the master,
/// that this node is a master, and that the other nodes of its group replicate it. A managed
/// service counts as the only Sentinel.
///
/// Source: "High availability with Redis Sentinel", "Configuration propagation".
final class SentinelsAgreeOnMaster extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "one-master-in-the-end",
                    "After the last fault all replicas, and the Sentinels or the managed service, agree on one master.");

    private static final long NEVER = -1;

    private final InvariantContext context;
    private long healedNanos = NEVER;
    private long agreedNanos = NEVER;

    SentinelsAgreeOnMaster(InvariantContext context) {
        super(INVARIANT, EventKind.TIME);
        this.context = context;
    }

    @Override
    void onHealed(long nanos) {
        healedNanos = nanos;
        onTick(nanos);
    }

    @Override
    void onTick(long nanos) {
        if (healedNanos == NEVER) return;
        if (!context.disagreement().get().isEmpty()) agreedNanos = NEVER;
        else if (agreedNanos == NEVER) agreedNanos = nanos;
    }

    @Override
    long settledSinceNanos() {
        return agreedNanos == NEVER ? Long.MAX_VALUE : agreedNanos;
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        examined();
        String disagreement = context.disagreement().get();
        if (!disagreement.isEmpty()) {
            String subject = context.sentinels().isNone() ? "service" : "sentinels";
            reportViolation(context.nanos(), subject, disagreement);
            if (healedNanos != NEVER)
                addMetric(
                        MetricId.SENTINEL_CONVERGENCE.of(
                                Convergence.unfinishedAfter(context.nanos() - healedNanos)));
        } else if (healedNanos != NEVER && agreedNanos != NEVER) {
            addMetric(MetricId.SENTINEL_CONVERGENCE.of((agreedNanos - healedNanos) / 1e6));
        }
    }

    /// Describes a disagreement between the Sentinels and nodes of a world; "" if they agree or
    /// there are no Sentinels.
    static String describeDisagreement(World world) {
        var service = world.managedService();
        if (service != null) return replicationProblem(world, world.host(service.masterPort()));
        for (int group = 0; group < world.plan().masters(); group++) {
            String disagreement = describeDisagreement(world, group);
            if (!disagreement.isEmpty()) return disagreement;
        }
        return "";
    }

    private static String describeDisagreement(World world, int group) {
        Host master = null;
        for (var sentinel : world.sentinels()) {
            var reportedMaster = masterOf(world, sentinel, group);
            if (reportedMaster == null) return sentinel + " names no master";
            if (master != null && master != reportedMaster) {
                return sentinel + " names " + reportedMaster + " as the master, others " + master;
            }
            master = reportedMaster;
        }
        return master == null ? "" : replicationProblem(world, master);
    }

    private static @Nullable Host masterOf(World world, Host sentinel, int group) {
        var status = sentinel.status();
        var port =
                status == null
                        ? OptionalInt.empty()
                        : status.advertisedPort(SentinelPlan.masterName(group));
        return port.isEmpty() ? null : world.host(port.getAsInt());
    }

    private static String replicationProblem(World world, Host master) {
        for (var node : world.hosts()) {
            if (world.groupOf(node) != world.groupOf(master)) continue;
            var status = node.status();
            if (status == null) return node + " is down";
            if (node == master) {
                if (status.masterPort().isPresent())
                    return master + " is named as the master but is not one";
            } else if (!status.masterPort().equals(OptionalInt.of(master.port()))) {
                return node + " does not follow " + master;
            } else if (!status.isLinkUp()) {
                return node + " is not in sync with " + master;
            }
        }
        return "";
    }
}
