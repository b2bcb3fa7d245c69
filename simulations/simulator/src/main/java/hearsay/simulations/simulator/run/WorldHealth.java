package hearsay.simulations.simulator.run;

import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Tests the state of a simulated group from what its processes report.
final class WorldHealth {
    private WorldHealth() {}

    /// Returns whether a scenario can start: all nodes are serving, all replicas are in sync, and
    /// any Sentinels have discovered each other and the replicas.
    static boolean isReady(World world) {
        var sentinelPlan = world.plan().sentinelPlan();
        if (!world.hosts().stream().allMatch(WorldHealth::isServing)) return false;
        var service = world.managedService();
        if (service != null) return service.isHealthy();
        return world.sentinels().stream()
                .allMatch(sentinel -> {
                    var status = sentinel.status();
                    return status != null
                            && status.monitoredMasters().stream()
                                    .allMatch(master ->
                                            master.replicaCount() == world.plan().replicas()
                                                    && master.sentinelCount()
                                                            == sentinelPlan.sentinels());
                });
    }

    private static boolean isServing(Host host) {
        var status = host.status();
        if (status == null) return false;
        var cluster = status.cluster();
        return (cluster == null || cluster.isOk()) && status.isInSync();
    }

    /// Returns whether the group is ready, no node is suspected or loading, and all nodes of a
    /// cluster know the same members, roles and slots.
    static boolean isHealthy(World world) {
        if (!isReady(world)) return false;
        Set<Map<NodeId, Membership>> views = new LinkedHashSet<>();
        for (Host host : world.hosts()) {
            var status = Objects.requireNonNull(host.status());
            if (status.isLoading()) return false;
            var cluster = status.cluster();
            if (cluster == null) continue;
            Map<NodeId, Membership> view = new TreeMap<>();
            for (var node : cluster.conf().nodes()) {
                if ((node.flags() & NodeFlags.FAILING) != 0 || !node.openSlots().isEmpty())
                    return false;
                view.put(node.id(), new Membership(node.master(), node.slots()));
            }
            views.add(view);
        }
        return views.size() <= 1;
    }

    private record Membership(@Nullable NodeId master, SlotSet slots) {}

    /// Returns a test of whether all replicas have what their masters have now. A link that is up
    /// may still wait for TCP to retransmit.
    static BooleanSupplier replicationBarrier(World world) {
        Map<Integer, Long> offsets = new TreeMap<>();
        for (Host host : world.hosts()) {
            var status = host.status();
            if (status != null) offsets.put(host.port(), status.offset());
        }
        return () ->
                world.hosts().stream()
                        .map(Host::status)
                        .allMatch(status ->
                                status != null
                                        && status.offset()
                                                >= offsets.getOrDefault(
                                                        status.masterPort().orElse(0), 0L));
    }
}
