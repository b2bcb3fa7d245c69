package hearsay.simulations.simulator.world.memory;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/// The memory of the nodes in one run.
///
/// @param nodes in port order; empty if the run has not computed memory
/// @param kills in the order in which they happened
/// @param hasForked whether any node had a child
/// @param rising the nodes that had not reached their peak when the run ended
/// @param certainCopyShare the share of the copy-on-write that does not depend on which elements of
///   a collection are written
public record MemoryReport(
        List<MemoryTimeline> nodes,
        List<Kill> kills,
        boolean hasForked,
        List<String> rising,
        double certainCopyShare) {

    public static final MemoryReport NONE =
            new MemoryReport(List.of(), List.of(), false, List.of(), 1);

    /// A kill at the memory limit.
    ///
    /// @param work such as `a full sync`; "" if the node only served clients
    /// @param need the estimated peak of that work without a limit, if its end was foreseeable
    /// @param leastNeed the same with only the copies that are certain
    public record Kill(
            long nanos,
            String node,
            MemoryPlan.Victim victim,
            String work,
            MemoryUse use,
            long limit,
            OptionalLong need,
            OptionalLong leastNeed) {}

    /// Returns the nodes by their share of the limit, and then by their peak.
    public List<MemoryTimeline> fullestFirst() {
        var order =
                Comparator.comparingDouble(MemoryTimeline::peakPercent)
                        .thenComparingLong(node -> node.peak().total());
        return nodes.stream().sorted(order.reversed()).toList();
    }

    public JsonObject toJson(ScenarioClock clock) {
        return new JsonObject()
                .put("nodes", nodes.stream().map(MemoryReport::toJson).toList())
                .put("kills", kills.stream().map(kill -> toJson(kill, clock)).toList());
    }

    private static JsonObject toJson(MemoryTimeline node) {
        var json = new JsonObject().put("node", node.node()).put("peak", toJson(node.peak()));
        node.limit().ifPresent(limit -> json.put("limit", limit));
        return json;
    }

    private static JsonObject toJson(Kill kill, ScenarioClock clock) {
        var json =
                new JsonObject()
                        .put("nanos", clock.nanos(kill.nanos))
                        .put("node", kill.node)
                        .put("victim", ScenarioSection.keyword(kill.victim))
                        .put("use", toJson(kill.use));
        kill.need.ifPresent(need -> json.put("need", need));
        return json;
    }

    private static JsonObject toJson(MemoryUse use) {
        return new JsonObject()
                .put("total", use.total())
                .put("data", use.data())
                .put("secondDataSet", use.secondDataSet())
                .put("fragmentation", use.fragmentation())
                .put("buffers", use.buffers())
                .put("copyOnWrite", use.copyOnWrite());
    }
}
