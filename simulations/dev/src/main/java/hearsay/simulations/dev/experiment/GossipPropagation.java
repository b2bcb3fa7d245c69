package hearsay.simulations.dev.experiment;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Makes changes that are not broadcast, and measures how long each takes to reach half of the
/// nodes and all of them.
final class GossipPropagation {

    private static final int CHANGE_COUNT = 5;
    private static final long WARM_UP_NANOS = 10_000_000_000L;
    private static final long POLL_NANOS = 100_000_000;

    /// Number of node timeouts after which a change is treated as never propagated.
    private static final int TIMEOUTS_TO_WAIT = 40;

    private final List<Double> nanosToHalf = new ArrayList<>();
    private final List<Double> nanosToAll = new ArrayList<>();

    private GossipPropagation() {}

    static GossipPropagation of(WorldPlan plan, long seed) {
        var propagation = new GossipPropagation();
        // Disable replica migration, which would otherwise send another replica to the master that
        // each change leaves orphaned.
        var noMigration = plan.withDirective("cluster-allow-replica-migration", "no");
        try (var world = new World(noMigration, seed)) {
            world.runFor(WARM_UP_NANOS + plan.nodeTimeout().toNanos());
            var nemesis = SimulatedTestbed.schedulerFor(world);
            for (int i = 0; i < Math.min(CHANGE_COUNT, plan.masters() - 1); i++)
                propagation.measureChange(
                        world, nemesis, plan.masters() + i, i + 1, plan.nodeTimeout().toNanos());
        }
        return propagation;
    }

    private void measureChange(
            World world, FaultScheduler nemesis, int replica, int master, long timeoutNanos) {
        var replicaHost = world.hosts().get(replica);
        var masterHost = world.hosts().get(master);
        var replicateCommand = new Fault.Order("CLUSTER REPLICATE id-of:" + masterHost.port());
        nemesis.begin(
                List.of(
                        new ScheduledFault(
                                new When.At(Duration.ZERO),
                                replicateCommand,
                                new TargetSelector.Port(replicaHost.port()),
                                Optional.empty())));
        long startNanos = world.nanos();
        var pendingHosts = new ArrayList<>(world.hosts());
        double halfNanos = Double.POSITIVE_INFINITY;
        while (!pendingHosts.isEmpty()
                && world.nanos() < startNanos + TIMEOUTS_TO_WAIT * timeoutNanos) {
            world.runFor(POLL_NANOS);
            pendingHosts.removeIf(host -> knowsReplicaOf(host, id(replicaHost), id(masterHost)));
            if (Double.isInfinite(halfNanos) && pendingHosts.size() * 2 <= world.hosts().size())
                halfNanos = world.nanos() - startNanos;
        }
        nanosToHalf.add(halfNanos);
        nanosToAll.add(
                pendingHosts.isEmpty() ? world.nanos() - startNanos : Double.POSITIVE_INFINITY);
    }

    private static NodeId id(Host host) {
        var member = host.member();
        if (member == null) throw new IllegalStateException(host.name() + " is not running");
        return member.myId();
    }

    private static boolean knowsReplicaOf(Host host, NodeId replica, NodeId master) {
        var member = host.member();
        return member != null
                && member.replicas(master.hex(), false).stream()
                        .anyMatch(line -> line.startsWith(replica.hex()));
    }

    double medianNanosToHalf() {
        return Sample.of(nanosToHalf).median();
    }

    double medianNanosToAll() {
        return Sample.of(nanosToAll).median();
    }

    double maxNanosToAll() {
        return nanosToAll.stream().mapToDouble(nanos -> nanos).max().orElse(0);
    }
}
