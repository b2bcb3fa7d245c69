package hearsay.simulations.check;

import hearsay.simulations.status.Durability;
import hearsay.simulations.status.InspectedNode;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.SentinelPlan;
import hearsay.simulations.world.World;
import hearsay.simulations.world.WorldPlan;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The view of a world that invariants are checked against.
///
/// @param clock virtual time in nanoseconds
/// @param nodes ordered by port
/// @param nodeTimeoutNanos the node timeout, T
/// @param maxDataAgeNanos how long beyond T a replica may have been without contact to its master
///   and still stand for election; `Long.MAX_VALUE` for no limit
/// @param convergenceTimeoutNanos time allowed for the views to converge after the last fault heals
/// @param sentinels the Sentinel configuration, if there are Sentinels
/// @param disagreement describes the current disagreement between Sentinels and nodes; "" if there
///   is none
public record InvariantContext(
        LongSupplier clock,
        List<? extends InspectedNode> nodes,
        long nodeTimeoutNanos,
        long maxDataAgeNanos,
        long convergenceTimeoutNanos,
        SentinelPlan sentinels,
        Supplier<String> disagreement) {

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    public InvariantContext {
        nodes = List.copyOf(nodes);
    }

    /// Creates a view of a world without Sentinels.
    public InvariantContext(
            LongSupplier clock,
            List<? extends InspectedNode> nodes,
            long nodeTimeoutNanos,
            long maxDataAgeNanos,
            long convergenceTimeoutNanos) {
        this(
                clock,
                nodes,
                nodeTimeoutNanos,
                maxDataAgeNanos,
                convergenceTimeoutNanos,
                SentinelPlan.NONE,
                () -> "");
    }

    public static InvariantContext of(World world, long convergenceTimeoutNanos) {
        var plan = world.plan();
        long validityFactor = directive(world, "cluster-replica-validity-factor", 10);
        long pingPeriodSeconds = directive(world, "repl-ping-replica-period", 10);
        long timeout = plan.nodeTimeout().toNanos();
        return new InvariantContext(
                world::nanos,
                world.hosts().stream().map(host -> viewOf(host, plan)).toList(),
                timeout,
                validityFactor == 0
                        ? Long.MAX_VALUE
                        : validityFactor * timeout + pingPeriodSeconds * NANOS_PER_SECOND,
                convergenceTimeoutNanos,
                plan.sentinelPlan(),
                () -> SentinelsAgreeOnMaster.describeDisagreement(world));
    }

    private static InspectedNode viewOf(Host host, WorldPlan plan) {
        var durability = plan.durabilityOf(host.port());
        return plan.programOf(host.port()).isPresent()
                ? new BinaryNodeView(host, durability)
                : new SimulatedNodeView(host, durability);
    }

    private static long directive(World world, String name, long defaultValue) {
        var value = world.plan().directives().get(name);
        return value == null ? defaultValue : Long.parseLong(value);
    }

    /// Returns the durability of the node with this name; none if there is no such node.
    Durability durabilityOf(String name) {
        for (var node : nodes) if (node.name().equals(name)) return node.durability();
        return Durability.NONE;
    }

    boolean anyDurability(Predicate<Durability> condition) {
        return nodes.stream().map(InspectedNode::durability).anyMatch(condition);
    }

    long nanos() {
        return clock.getAsLong();
    }
}
