package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// The view of a world that invariants are checked against.
///
/// @param timer the runtime's timer, in nanoseconds
/// @param clock converts its readings for violations
/// @param nodes ordered by port
/// @param nodeTimeoutNanos the node timeout, T
/// @param maxDataAgeNanos how long beyond T a replica may have been without contact to its master
///   and still stand for election; `Long.MAX_VALUE` for no limit
/// @param convergenceTimeoutNanos time allowed for the views to converge after the last fault heals
/// @param sentinels the Sentinel configuration, if there are Sentinels
/// @param disagreement describes the current disagreement between Sentinels and nodes; "" if there
///   is none
public record InvariantContext(
        LongSupplier timer,
        ScenarioClock clock,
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

    public static InvariantContext of(World world, long convergenceTimeoutNanos) {
        return of(world, convergenceTimeoutNanos, List.of());
    }

    /// @param faults may change settings with CONFIG SET or a restart; the checks then allow the
    ///   longest times
    public static InvariantContext of(
            World world, long convergenceTimeoutNanos, List<Fault> faults) {
        var plan = world.plan();
        var factors = valuesOf(world, faults, "cluster-replica-validity-factor", 10);
        long validityFactor = factors.getMin() == 0 ? 0 : factors.getMax();
        long pingPeriodSeconds = valuesOf(world, faults, "repl-ping-replica-period", 10).getMax();
        long timeout =
                TimeUnit.MILLISECONDS.toNanos(
                        valuesOf(
                                        world,
                                        faults,
                                        "cluster-node-timeout",
                                        plan.nodeTimeout().toMillis())
                                .getMax());
        return new InvariantContext(
                world::nanos,
                world.eventLog().clock(),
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

    private static LongSummaryStatistics valuesOf(
            World world, List<Fault> faults, String name, long defaultValue) {
        var values = new LongSummaryStatistics();
        var initial = world.plan().directives().get(name);
        values.accept(initial == null ? defaultValue : Long.parseLong(initial));
        var change = Pattern.compile("(?i)CONFIG\\s+SET\\s.*" + name + "\\s+(\\d{1,9})");
        for (Fault fault : faults)
            for (String line : fault.directives())
                if (line.matches(name + " \\d{1,9}"))
                    values.accept(Long.parseLong(line.substring(name.length() + 1)));
        for (Fault fault : faults)
            if (fault instanceof Fault.Order order)
                change.matcher(order.command())
                        .results()
                        .forEach(match -> values.accept(Long.parseLong(match.group(1))));
        return values;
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
        return timer.getAsLong();
    }
}
