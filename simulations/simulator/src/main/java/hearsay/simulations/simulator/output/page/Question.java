package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/// The metrics that a scenario asks about, which a page plots first, and the limits to draw.
public record Question(Scenario scenario) {

    private static final double BYTES_PER_MB = 1 << 20;

    /// Returns the metrics of the limits that the world implies, and then those of the written
    /// ones.
    public List<MetricId> metrics() {
        List<MetricId> metrics = new ArrayList<>();
        if (scenario.world().limitsMemory())
            metrics.add(
                    memoryLimitMegabytes().isPresent()
                            ? MetricId.PEAK_MEMORY
                            : MetricId.PEAK_MEMORY_SHARE);
        if (scenario.world().hasCapacity()) metrics.add(MetricId.RECOVERY_TIME);
        scenario.criteria().limits().forEach(limit -> metrics.add(limit.metric()));
        return metrics.stream().distinct().toList();
    }

    /// Returns the text and the bound of each limit with which a single run can be compared.
    public List<JsonObject> limitsOn(MetricId metric) {
        List<JsonObject> lines = new ArrayList<>();
        for (var limit : scenario.criteria().limits())
            if (limit.metric().equals(metric) && limit.appliesToEachRun())
                lines.add(line(limit.text(), limit.bound().limit()));
        if (metric.equals(MetricId.PEAK_MEMORY))
            memoryLimitMegabytes()
                    .ifPresent(limit -> lines.add(line(Unit.MEGABYTES.format(limit), limit)));
        if (metric.equals(MetricId.PEAK_MEMORY_SHARE)) lines.add(line("100 %", 100));
        return lines;
    }

    /// Returns empty unless all nodes have the same limit.
    public OptionalDouble memoryLimitMegabytes() {
        var world = scenario.world();
        List<OptionalLong> limits =
                IntStream.rangeClosed(world.firstPort(), world.lastPort())
                        .mapToObj(world::memoryLimitOf)
                        .distinct()
                        .toList();
        if (limits.size() != 1) return OptionalDouble.empty();
        return limits.getFirst().stream().mapToDouble(bytes -> bytes / BYTES_PER_MB).findFirst();
    }

    private static JsonObject line(String text, double bound) {
        return new JsonObject().put("text", text).put("bound", bound);
    }
}
