package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import hearsay.simulations.simulator.world.memory.MemoryTimeline;
import hearsay.simulations.simulator.world.memory.MemoryUse;
import java.util.ArrayList;
import java.util.List;

/// The memory of the fullest nodes in kilobytes, by cause and time bucket.
final class MemoryRows {

    /// Enough for a master and two replicas.
    private static final int MAX_NODES = 3;

    private MemoryRows() {}

    static List<JsonObject> of(Buckets buckets, MemoryReport memory, PodNames pods) {
        return memory.fullestFirst().stream()
                .limit(MAX_NODES)
                .map(node -> toJson(buckets, node).put("node", pods.replacePorts(node.node())))
                .toList();
    }

    private static JsonObject toJson(Buckets buckets, MemoryTimeline node) {
        List<MemoryUse> uses = new ArrayList<>();
        for (int i = 0; i < buckets.count(); i++) {
            long from = buckets.fromNanos() + i * buckets.intervalNanos();
            uses.add(node.peakBetween(from, from + buckets.intervalNanos()));
        }
        List<JsonObject> causes = new ArrayList<>();
        for (var cause : MemoryUse.Cause.values()) {
            List<Long> values = uses.stream().map(use -> use.of(cause) >> 10).toList();
            boolean isUsed = values.stream().anyMatch(value -> value > 0);
            causes.add(
                    new JsonObject()
                            .put("label", cause.label())
                            .put("values", isUsed ? values : List.of()));
        }
        var json = new JsonObject().put("causes", causes).put("peak", node.peak().total() >> 10);
        node.limit().ifPresent(limit -> json.put("limit", limit >> 10));
        return json;
    }
}
