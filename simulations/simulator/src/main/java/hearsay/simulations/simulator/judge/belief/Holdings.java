package hearsay.simulations.simulator.judge.belief;

import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The keys and the open slots of a node.
///
/// @param keyCount the keys of all databases
public record Holdings(long keyCount, List<OpenSlots> openSlots) {
    /// The slots that a node migrates to a peer, or imports from it.
    public record OpenSlots(SlotSet slots, String peer, boolean isImport) {}

    /// @param migrating the name of the target of each slot
    /// @param importing the name of the source of each slot
    public static Holdings of(
            long keyCount, Map<Integer, String> migrating, Map<Integer, String> importing) {
        List<OpenSlots> open = new ArrayList<>(byPeer(migrating, false));
        open.addAll(byPeer(importing, true));
        return new Holdings(keyCount, List.copyOf(open));
    }

    private static List<OpenSlots> byPeer(Map<Integer, String> peers, boolean isImport) {
        SortedMap<String, SlotSet.Builder> slots = new TreeMap<>();
        peers.forEach(
                (slot, peer) -> slots.computeIfAbsent(peer, _ -> new SlotSet.Builder()).add(slot));
        return slots.entrySet().stream()
                .map(entry -> new OpenSlots(entry.getValue().build(), entry.getKey(), isImport))
                .toList();
    }
}
