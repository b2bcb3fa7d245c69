package hearsay.simulations.launcher.process;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.reshard.ReshardPreconditions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Slots that are half moved between two nodes of a launched cluster.
///
/// @param from the source's port; 0 if the node is unknown, as for `to`
/// @param isOpenOnBoth false if only one of the two reports the migration
public record OpenSlots(SlotSet slots, int from, int to, boolean isOpenOnBoth) {
    private record Move(int slot, int from, int to) {}

    private record Group(int from, int to, boolean isOpenOnBoth) {}

    public static List<OpenSlots> of(ClusterOverview overview) {
        Map<String, Integer> ports = new HashMap<>();
        for (Row row : overview.rows()) ports.put(row.id(), row.member().port());
        Map<Move, Integer> reports = new LinkedHashMap<>();
        for (Row row : overview.rows()) {
            if (!row.isMaster() || row.report().isEmpty() || row.line().isEmpty()) continue;
            int port = row.member().port();
            row.line()
                    .get()
                    .migrating()
                    .forEach((slot, id) ->
                            reports.merge(
                                    new Move(slot, port, ports.getOrDefault(id, 0)),
                                    1,
                                    Integer::sum));
            row.line()
                    .get()
                    .importing()
                    .forEach((slot, id) ->
                            reports.merge(
                                    new Move(slot, ports.getOrDefault(id, 0), port),
                                    1,
                                    Integer::sum));
        }
        Map<Group, SlotSet.Builder> groups = new LinkedHashMap<>();
        reports.forEach((move, count) ->
                groups.computeIfAbsent(
                                new Group(move.from, move.to, count == 2),
                                _ -> new SlotSet.Builder())
                        .add(move.slot));
        List<OpenSlots> open = new ArrayList<>();
        groups.forEach((group, slots) ->
                open.add(new OpenSlots(slots.build(), group.from, group.to, group.isOpenOnBoth)));
        return open;
    }

    public String describe() {
        return "%s half moved from %s to %s%s."
                .formatted(
                        ReshardPreconditions.describeSlots(slots, "is", "are"),
                        nameOf(from),
                        nameOf(to),
                        isOpenOnBoth ? "" : ", but only one of them reports that");
    }

    private static String nameOf(int port) {
        return port == 0 ? "an unknown node" : Integer.toString(port);
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put(
                        "slots",
                        slots.ranges().stream()
                                .map(range -> List.of(range.first(), range.last()))
                                .toList())
                .put("from", from == 0 ? null : from)
                .put("to", to == 0 ? null : to)
                .put("openOnBoth", isOpenOnBoth);
    }
}
