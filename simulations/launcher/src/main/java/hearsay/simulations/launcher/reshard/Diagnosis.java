package hearsay.simulations.launcher.reshard;

import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// The problems found with a cluster's slots, and the steps that repair them.
///
/// @param findings one sentence per problem
/// @param steps in execution order
/// @param strayKeys upper bound on the number of keys to move
public record Diagnosis(List<String> findings, List<RepairStep> steps, long strayKeys) {

    private static final int MAX_SHOWN = 20;

    /// @param keys the key count of each slot, by master ID
    /// @throws InvalidPlanException if a master that serves slots does not answer, because its
    ///   slots would appear unassigned
    public static Diagnosis of(MergedTopology topology, Map<String, int[]> keys) {
        for (ClusterNodesLine unresponsive : topology.unresponsiveMasters())
            throw new InvalidPlanException(
                    "The master %s serves %s slots and does not answer, so nothing can be repaired now. Wait"
                                    .formatted(unresponsive.address(), unresponsive.slots().size())
                            + " for its replica to take over, or start it again.");
        if (topology.masters().isEmpty()) throw new InvalidPlanException("No master answers.");
        List<String> findings = new ArrayList<>();
        List<RepairStep> steps = new ArrayList<>();
        Map<String, SlotSet.Builder> grouped = new LinkedHashMap<>();
        SequencedMap<String, Integer> sizes = new LinkedHashMap<>();
        for (String id : RepairPlanner.mastersBySlotCount(topology))
            sizes.put(id, topology.byId(id).orElseThrow().slots().size());
        long strayKeyCount = 0;
        for (SlotState slotState : SlotState.needingRepair(topology, keys)) {
            String smallest = smallestMaster(sizes);
            if (slotState.claimants().isEmpty()) sizes.merge(smallest, 1, Integer::sum);
            grouped.computeIfAbsent(describe(slotState, topology), _ -> new SlotSet.Builder())
                    .add(slotState.slot());
            List<RepairStep> repair = RepairPlanner.of(slotState, topology, smallest);
            steps.addAll(repair);
            strayKeyCount += countStrayKeys(slotState, repair);
        }
        grouped.forEach(
                (description, slots) -> findings.add(formatFinding(slots.build(), description)));
        for (var staleView : topology.staleViews().entrySet())
            addAnnouncements(staleView, topology, findings, steps);
        return new Diagnosis(List.copyOf(findings), List.copyOf(steps), strayKeyCount);
    }

    public boolean isHealthy() {
        return findings.isEmpty();
    }

    private static String smallestMaster(SequencedMap<String, Integer> sizes) {
        String smallest = sizes.firstEntry().getKey();
        for (var entry : sizes.entrySet())
            if (entry.getValue() < sizes.getOrDefault(smallest, 0)) smallest = entry.getKey();
        return smallest;
    }

    private static void addAnnouncements(
            Map.Entry<String, SlotSet> staleView,
            MergedTopology topology,
            List<String> findings,
            List<RepairStep> steps) {
        String observer = topology.addressOf(staleView.getKey());
        SlotSet slots = staleView.getValue();
        findings.add(
                observer
                        + " does not know the owner of "
                        + ReshardPreconditions.formatRanges(slots));
        var covered = new SlotSet.Builder();
        for (RepairStep step : steps) covered.add(step.slot());
        for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
            int subject = slot;
            if (!covered.contains(slot))
                topology.owner(slot)
                        .ifPresent(
                                owner -> steps.add(new RepairStep.Announce(subject, owner.id())));
        }
    }

    private static long countStrayKeys(SlotState slotState, List<RepairStep> repair) {
        long keys = 0;
        for (RepairStep step : repair)
            keys +=
                    switch (step) {
                        case RepairStep.MoveKeys moveKeys -> slotState.keyCountOn(moveKeys.from());
                        case RepairStep.Finish finish -> slotState.keyCountOn(finish.from());
                        default -> 0;
                    };
        return keys;
    }

    private static String formatFinding(SlotSet slots, String description) {
        String subject = ReshardPreconditions.formatRanges(slots);
        return slots.size() == 1
                ? "Slot " + subject + description
                : "%s slots (%s)%s".formatted(slots.size(), subject, description);
    }

    private static String describe(SlotState slotState, MergedTopology topology) {
        List<String> description = new ArrayList<>();
        if (slotState.claimants().isEmpty()) description.add("served by no master");
        else if (slotState.claimants().size() == 1)
            description.add("of " + address(topology, slotState.claimants().getFirst()));
        else
            description.add(
                    "claimed by "
                            + String.join(
                                    " and by ",
                                    slotState.claimants().stream()
                                            .map(id -> address(topology, id))
                                            .toList()));
        new TreeMap<>(slotState.migrating())
                .forEach((id, to) ->
                        description.add(
                                "migrating from %s to %s"
                                        .formatted(address(topology, id), address(topology, to))));
        slotState
                .importing()
                .forEach((id, from) ->
                        description.add(
                                "importing at %s from %s"
                                        .formatted(
                                                address(topology, id), address(topology, from))));
        for (String stray : slotState.strayKeyHolders())
            description.add("with keys at " + address(topology, stray));
        return ": "
                + String.join(
                        ", ", description.subList(0, Math.min(MAX_SHOWN, description.size())));
    }

    private static String address(MergedTopology topology, String id) {
        return topology.byId(id)
                .map(ClusterNodesLine::address)
                .orElse("the unknown node " + id.substring(0, Math.min(8, id.length())));
    }
}
