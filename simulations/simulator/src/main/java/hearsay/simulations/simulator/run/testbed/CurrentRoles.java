package hearsay.simulations.simulator.run.testbed;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.testbed.Roles;
import hearsay.simulations.observer.status.ServerStatus;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The actual current roles of the nodes: a slot belongs to the master that claims it with the
/// highest epoch, whatever other nodes believe. A node that is down keeps its last observed role.
final class CurrentRoles implements TargetResolver.Roles<Host>, Roles {

    /// A node's role according to its own state.
    private record RoleSnapshot(
            NodeId id,
            boolean master,
            @Nullable NodeId masterId,
            SlotSet slots,
            long epoch,
            long offset) {}

    private final World world;
    private final Map<Host, RoleSnapshot> snapshots = new LinkedHashMap<>();

    CurrentRoles(World world) {
        this.world = world;
    }

    @Override
    public List<Integer> resolve(
            TargetSelector target, List<Integer> it, List<Integer> winner, RandomGenerator rng) {
        refresh();
        return new TargetResolver<>(this, hostsAt(it), hostsAt(winner), rng)
                .resolve(target).stream().map(Host::port).toList();
    }

    private List<Host> hostsAt(List<Integer> ports) {
        return ports.stream().map(world::host).toList();
    }

    @Override
    public void refresh() {
        for (var host : world.hosts()) {
            var status = host.status();
            if (status == null) {
                if (!world.plan().isCluster())
                    snapshots.computeIfPresent(host, this::withCurrentVotes);
                continue;
            }
            var cluster = status.cluster();
            if (cluster == null) {
                if (!world.plan().isCluster())
                    snapshots.put(host, nonClusterSnapshot(host, status));
                continue;
            }
            snapshots.put(
                    host,
                    new RoleSnapshot(
                            cluster.id(),
                            cluster.isMaster(),
                            cluster.master(),
                            cluster.slots(),
                            cluster.configEpoch(),
                            status.offset()));
        }
    }

    /// Without cluster mode, a master is assigned the slots that it would have in a cluster. Among
    /// several claimants, the one that the most Sentinels name, or the managed service, wins.
    private RoleSnapshot nonClusterSnapshot(Host host, ServerStatus status) {
        var masterPort = status.masterPort();
        return new RoleSnapshot(
                standInId(host.port()),
                masterPort.isEmpty(),
                masterPort.isEmpty() ? null : standInId(masterPort.getAsInt()),
                slotsOf(host),
                votesFor(host),
                status.offset());
    }

    /// Recounts the Sentinels that name a node that is down, because it may have been replaced.
    private RoleSnapshot withCurrentVotes(Host host, RoleSnapshot last) {
        return new RoleSnapshot(
                last.id(),
                last.master(),
                last.masterId(),
                last.slots(),
                votesFor(host),
                last.offset());
    }

    private static NodeId standInId(int port) {
        return new NodeId("%040x".formatted(port));
    }

    private SlotSet slotsOf(Host host) {
        var slotRange = ClusterPlan.splitSlots(world.plan().masters()).get(world.groupOf(host));
        return SlotSet.range(slotRange.first(), slotRange.last());
    }

    private int votesFor(Host host) {
        var service = world.managedService();
        if (service != null) return service.masterPort() == host.port() ? 1 : 0;
        String name = world.plan().masterName(world.groupOf(host));
        int votes = 0;
        for (var sentinel : world.sentinels()) {
            var status = sentinel.status();
            if (status != null && status.advertisedPort(name).equals(OptionalInt.of(host.port())))
                votes++;
        }
        return votes;
    }

    @Override
    public List<LiveTargetResolver.Node<Integer>> snapshot() {
        refresh();
        var portsById = new HashMap<NodeId, Integer>(); // never iterated
        snapshots.forEach((host, role) -> portsById.putIfAbsent(role.id(), host.port()));
        var nodes = new ArrayList<LiveTargetResolver.Node<Integer>>();
        snapshots.forEach((host, role) ->
                nodes.add(
                        new LiveTargetResolver.Node<>(
                                host.port(),
                                host.ip(),
                                host.port(),
                                role.id().hex(),
                                role.master()
                                        ? TargetSelector.Role.MASTER
                                        : TargetSelector.Role.REPLICA,
                                Optional.ofNullable(role.masterId()).map(portsById::get),
                                role.slots(),
                                role.epoch(),
                                role.offset(),
                                host.isUp(),
                                "")));
        for (var host : world.sentinels())
            nodes.add(
                    new LiveTargetResolver.Node<>(
                            host.port(),
                            host.ip(),
                            host.port(),
                            "",
                            TargetSelector.Role.SENTINEL,
                            Optional.empty(),
                            SlotSet.EMPTY,
                            0,
                            0,
                            host.isUp(),
                            ""));
        return nodes;
    }

    @Override
    public Optional<String> idOf(int port) {
        return world.hosts().stream()
                .filter(host -> host.port() == port)
                .findFirst()
                .map(Host::status)
                .map(ServerStatus::cluster)
                .map(cluster -> cluster.id().hex())
                .or(() -> world.plan().isCluster() ? Roles.super.idOf(port) : Optional.empty());
    }

    @Override
    public boolean isSentinel(int port) {
        return world.sentinels().contains(world.host(port));
    }

    @Override
    public String placeOf(int port, TargetSelector.Area area) {
        return placeOf(world.host(port), area);
    }

    @Override
    public List<Host> findByPort(int port) {
        return List.of(world.host(port));
    }

    @Override
    public List<Host> all(TargetSelector.Role role) {
        return switch (role) {
            case MASTER -> voters();
            case REPLICA -> replicas();
            case NODE -> world.hosts();
            case SENTINEL -> world.sentinels();
        };
    }

    @Override
    public boolean isUp(Host host) {
        return host.isUp();
    }

    @Override
    public String placeOf(Host host, TargetSelector.Area area) {
        return world.locationOf(host).name(area);
    }

    @Override
    public Comparator<Host> bestFirst() {
        return Comparator.comparingLong((Host host) -> -snapshot(host).offset())
                .thenComparing(host -> snapshot(host).id());
    }

    private RoleSnapshot snapshot(Host host) {
        var snapshot = snapshots.get(host);
        if (snapshot == null) throw new IllegalStateException(host + " has never been up");
        return snapshot;
    }

    @Override
    public Optional<Host> masterOf(int slot) {
        Host best = null;
        for (var host : snapshots.keySet()) {
            var snapshot = snapshot(host);
            if (!snapshot.master() || !snapshot.slots().contains(slot)) continue;
            if (best == null || snapshot.epoch() > snapshot(best).epoch()) best = host;
        }
        return Optional.ofNullable(best);
    }

    @Override
    public List<Host> voters() {
        var owners = new @Nullable Host[Slot.COUNT];
        for (var host : snapshots.keySet()) {
            var snapshot = snapshot(host);
            if (!snapshot.master()) continue;
            var slots = snapshot.slots();
            for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
                var currentOwner = owners[slot];
                if (currentOwner == null || snapshot.epoch() > snapshot(currentOwner).epoch())
                    owners[slot] = host;
            }
        }
        var slotOwners = new LinkedHashSet<Host>();
        for (var owner : owners) if (owner != null) slotOwners.add(owner);
        return inWorldOrder(slotOwners);
    }

    private List<Host> replicas() {
        return world.hosts().stream()
                .filter(host -> snapshots.containsKey(host) && !snapshot(host).master())
                .toList();
    }

    @Override
    public List<Host> replicasOf(List<Host> masters) {
        var ids = masters.stream().map(host -> snapshot(host).id()).toList();
        return replicas().stream()
                .filter(host -> {
                    var master = snapshot(host).masterId();
                    return master != null && ids.contains(master);
                })
                .toList();
    }

    private List<Host> inWorldOrder(LinkedHashSet<Host> hosts) {
        return world.hosts().stream().filter(hosts::contains).toList();
    }
}
