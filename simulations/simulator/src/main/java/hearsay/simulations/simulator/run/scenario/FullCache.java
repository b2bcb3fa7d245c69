package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.memory.MemoryModel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Grows the data of the memory study to the `maxmemory` at which a cache starts to evict.
///
/// A node cannot start with more data than its memory holds. Such a cache grows only until it is
/// close to that limit, and its need is then scaled by the [#remainingGrowth].
public record FullCache(WorldPlan world, DataPlan data) {

    private static final List<String> SIZE_SETTINGS =
            List.of("data", "world.data", "world.data.size");

    /// @param settings the names of the user's settings, whose size of the data is kept
    public static WorldPlan grow(WorldPlan world, Set<String> settings) {
        if (SIZE_SETTINGS.stream().anyMatch(settings::contains)) return world;
        return withRoom(world.withoutNotesAbout("maxmemory")).map(FullCache::grow).orElse(world);
    }

    /// Returns the factor by which the cache would still grow if its nodes had the memory.
    public static double remainingGrowth(Scenario scenario) {
        return Study.of(scenario)
                .filter(Study.MEMORY::equals)
                .flatMap(_ -> withRoom(scenario.world()))
                .filter(cache -> cache.evicts() && cache.data.size() >= cache.largestSize())
                .map(cache -> (double) cache.fullSize() / cache.data.size())
                .orElse(1.0);
    }

    private static Optional<FullCache> withRoom(WorldPlan world) {
        return world.platform()
                .data()
                .map(data -> new FullCache(world, data))
                .filter(cache -> cache.data.size() > 0 && cache.data.size() < cache.fullSize());
    }

    private WorldPlan grow() {
        String today = ByteSizes.format(data.size());
        String full = ByteSizes.format(highest("maxmemory", "0"));
        if (!evicts())
            return world.withNotes(
                    List.of(
                            Kind.MISSED_PEAK.of(
                                    "The data has %s, but maxmemory lets it grow to %s. Give the size that you expect with --set data."
                                            .formatted(today, full))));
        return world.withData(data.scaledTo(Math.clamp(largestSize(), data.size(), fullSize())))
                .withNotes(
                        List.of(
                                Kind.MEMORY_MODEL.of(
                                        "The cache has grown from %s towards its maxmemory of %s. To test another size, set data."
                                                .formatted(today, full))));
    }

    private boolean evicts() {
        return ports().anyMatch(port ->
                !world.directivesOf(port)
                        .getOrDefault("maxmemory-policy", "noeviction")
                        .equalsIgnoreCase("noeviction"));
    }

    private long fullSize() {
        return highest("maxmemory", "0") - backlog();
    }

    /// Returns a size with which a node starts, but is too close to its limit to pass.
    private long largestSize() {
        long limit =
                ports().mapToLong(port -> world.memoryLimitOf(port).orElse(Long.MAX_VALUE))
                        .min()
                        .orElseThrow();
        return Math.min(
                DataPlan.MAX_BYTES,
                (long) ((limit * (1 - MemoryModel.MARGIN / 2) - backlog()) / data.fragmentation()));
    }

    private long backlog() {
        return highest("repl-backlog-size", world.stock().get("repl-backlog-size").orElseThrow());
    }

    private long highest(String directive, String stock) {
        return ports().mapToLong(port ->
                        Quantities.parseBytes(
                                world.directivesOf(port).getOrDefault(directive, stock)))
                .max()
                .orElseThrow();
    }

    private IntStream ports() {
        return IntStream.rangeClosed(world.firstPort(), world.lastPort());
    }
}
