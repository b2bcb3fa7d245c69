package hearsay.simulations.launcher.reshard;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The state of one slot across all masters, used to diagnose and repair it.
///
/// @param claimants IDs of the masters that claim it, highest epoch first
/// @param migrating the migration target, by master
/// @param importing the import source, by master
/// @param keys the slot's key count, by master; masters without keys are omitted
public record SlotState(
        int slot,
        List<String> claimants,
        SortedMap<String, String> migrating,
        SortedMap<String, String> importing,
        SortedMap<String, Integer> keys) {

    public SlotState {
        claimants = List.copyOf(claimants);
        migrating = Collections.unmodifiableSortedMap(new TreeMap<>(migrating));
        importing = Collections.unmodifiableSortedMap(new TreeMap<>(importing));
        keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
    }

    /// Returns the state of every slot that needs repair, in ascending order.
    ///
    /// @param keys the key count of each slot, by master ID
    public static List<SlotState> needingRepair(MergedTopology topology, Map<String, int[]> keys) {
        List<SlotState> states = new ArrayList<>();
        for (int slot = 0; slot < hearsay.gossip.model.Slot.COUNT; slot++) {
            SlotState state = of(slot, topology, keys);
            if (state.needsRepair()) states.add(state);
        }
        return states;
    }

    static SlotState of(int slot, MergedTopology topology, Map<String, int[]> keys) {
        List<ClusterNodesLine> claimants = new ArrayList<>();
        var migrating = new TreeMap<String, String>();
        var importing = new TreeMap<String, String>();
        var keyCounts = new TreeMap<String, Integer>();
        for (ClusterNodesLine node : topology.masters()) {
            if (node.slots().contains(slot)) claimants.add(node);
            String to = node.migrating().get(slot);
            if (to != null) migrating.put(node.id(), to);
            String from = node.importing().get(slot);
            if (from != null) importing.put(node.id(), from);
            int[] counts = keys.get(node.id());
            if (counts != null && counts[slot] > 0) keyCounts.put(node.id(), counts[slot]);
        }
        claimants.sort(
                java.util.Comparator.comparingLong((ClusterNodesLine n) -> -n.configEpoch())
                        .thenComparing(ClusterNodesLine::id));
        return new SlotState(
                slot,
                claimants.stream().map(ClusterNodesLine::id).toList(),
                migrating,
                importing,
                keyCounts);
    }

    public boolean needsRepair() {
        return isOpen() || claimants.size() != 1 || !strayKeyHolders().isEmpty();
    }

    public boolean isOpen() {
        return !migrating.isEmpty() || !importing.isEmpty();
    }

    /// Returns the masters that hold keys of the slot without claiming it.
    public List<String> strayKeyHolders() {
        return keys.keySet().stream().filter(id -> !claimants.contains(id)).toList();
    }

    boolean isOpenOn(String id) {
        return migrating.containsKey(id) || importing.containsKey(id);
    }

    int keyCountOn(String id) {
        return keys.getOrDefault(id, 0);
    }
}
