package hearsay.simulations.nemesis;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.node.parts.NodeComponents;
import hearsay.simulations.fault.TargetResolver;
import hearsay.simulations.fault.TargetSelector;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The actual current roles of the nodes: a slot belongs to the master that claims it with the
/// highest epoch, whatever other nodes believe. A node that is down keeps its last observed role.
final class CurrentRoles implements TargetResolver.Roles<Host> {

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

    /// Returns the selected nodes without duplicates; empty if none matches.
    ///
    /// @param subject the nodes that [TargetSelector.It] selects
    /// @param winner the node that [TargetSelector.Winner] selects
    List<Host> resolve(
            TargetSelector target, List<Host> subject, @Nullable Host winner, RandomGenerator rng) {
        refresh();
        var winners = winner == null ? List.<Host>of() : List.of(winner);
        return new TargetResolver<>(this, subject, winners, rng).resolve(target);
    }

    /// Records every node's role. Must be called before a node goes down.
    void refresh() {
        for (var host : world.hosts()) {
            var member = host.member();
            var components = host.components();
            if (components == null) {
                if (!world.plan().isCluster())
                    snapshots.computeIfPresent(host, this::withCurrentVotes);
                continue;
            }
            if (member == null) {
                snapshots.put(host, nonClusterSnapshot(host, components));
                continue;
            }
            snapshots.put(
                    host,
                    new RoleSnapshot(
                            member.myId(),
                            member.isMaster(),
                            member.master(),
                            member.mySlots(),
                            member.myConfigEpoch(),
                            components.replication().offset()));
        }
    }

    /// Without cluster mode, a master is assigned the slots that it would have in a cluster. Among
    /// several claimants, the one that the most Sentinels name, or the managed service, wins.
    private RoleSnapshot nonClusterSnapshot(Host host, NodeComponents components) {
        var replication = components.replication();
        var masterAddress = replication.masterAddress();
        return new RoleSnapshot(
                idOf(host.port()),
                masterAddress.isEmpty(),
                masterAddress.map(master -> idOf(master.port())).orElse(null),
                slotsOf(host),
                votesFor(host),
                replication.offset());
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

    private static NodeId idOf(int port) {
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
            var core = sentinel.sentinel();
            var address = core == null ? null : core.masterAddress(name);
            if (address != null && address.port() == host.port()) votes++;
        }
        return votes;
    }

    /// Returns the master that currently owns a slot, or null.
    @Nullable Host ownerOf(int slot) {
        refresh();
        return masterOf(slot).orElse(null);
    }

    /// Returns the master of a node's shard: the node itself, or the master that it now replicates.
    @Nullable Host masterFor(Host host) {
        refresh();
        var snapshot = snapshots.get(host);
        if (snapshot == null || snapshot.master()) return host;
        for (var entry : snapshots.entrySet()) {
            if (entry.getValue().id().equals(snapshot.masterId())) return entry.getKey();
        }
        return null;
    }

    /// Returns whether the node was a master at the last [#refresh].
    boolean isMaster(Host host) {
        var snapshot = snapshots.get(host);
        return snapshot != null && snapshot.master();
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
