package hearsay.simulations.simulator.judge.history;

import hearsay.gossip.member.Member;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// The modelled nodes whose data counts at the end of a run. A replica's does not, and neither does
/// that of a master that has been replaced, because their next sync discards it.
final class FinalMasters {

    private final World world;
    private final List<Host> masters;

    FinalMasters(World world) {
        this.world = world;
        masters =
                world.hosts().stream()
                        .filter(FinalMasters::isMaster)
                        .filter(this::isCurrent)
                        .toList();
    }

    static boolean hasLoaded(Host host) {
        var components = host.components();
        if (components == null || components.storage().isLoading()) return false;
        var master = components.replication().master();
        return master == null || !master.isSyncing();
    }

    private static boolean isMaster(Host host) {
        return hasLoaded(host)
                && Objects.requireNonNull(host.components()).replication().isMaster();
    }

    private boolean isCurrent(Host master) {
        var service = world.managedService();
        if (service != null) return service.masterPort() == master.port();
        String name = SentinelPlan.masterName(world.groupOf(master));
        int lead = 0;
        for (Host sentinel : world.sentinels()) {
            var status = sentinel.status();
            if (status != null && status.advertisedPort(name).isPresent())
                lead += status.advertisedPort(name).getAsInt() == master.port() ? 1 : -1;
        }
        return lead >= 0;
    }

    /// Returns the masters from which a client can get a key.
    List<Host> of(String key) {
        if (!world.plan().isCluster()) return masters;
        int slot = HashSlot.of(key);
        List<Host> found = new ArrayList<>();
        masters.stream()
                .filter(host -> memberOf(host).mySlots().contains(slot))
                .max(Comparator.comparingLong(host -> memberOf(host).myConfigEpoch()))
                .ifPresent(found::add);
        // The owner of a migrating slot redirects to the target.
        if (!found.isEmpty() && memberOf(found.getFirst()).isOpen(slot))
            masters.stream().filter(host -> memberOf(host).isOpen(slot)).forEach(found::add);
        return found;
    }

    /// Returns all masters, except those whose slots have gone to a greater epoch.
    List<Host> all() {
        if (!world.plan().isCluster()) return masters;
        return masters.stream().filter(host -> !isReplaced(host)).toList();
    }

    private boolean isReplaced(Host master) {
        var slots = memberOf(master).mySlots();
        for (Host rival : masters)
            if (memberOf(rival).myConfigEpoch() > memberOf(master).myConfigEpoch())
                slots = slots.minus(memberOf(rival).mySlots());
        return slots.isEmpty() && !memberOf(master).mySlots().isEmpty();
    }

    /// Returns whether a node that is down or a replica may yet become the master of a write.
    ///
    /// @param origin the node that executed it
    /// @param key "" if it has none
    boolean isVacant(Host origin, String key) {
        if (!world.plan().isCluster())
            return masters.stream().noneMatch(host -> world.groupOf(host) == world.groupOf(origin));
        if (!key.isEmpty()) return of(key).isEmpty();
        var served = SlotSet.EMPTY;
        for (Host master : masters) served = served.union(memberOf(master).mySlots());
        return served.size() < Slot.COUNT;
    }

    private static Member memberOf(Host host) {
        return Objects.requireNonNull(host.member());
    }
}
