package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.judge.measure.MemoryMetrics;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.DataRates;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.memory.MemoryModel;
import hearsay.simulations.simulator.world.memory.MemoryPlan;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Derives the doubts about a run from its memory.
public final class MemoryResults {

    private MemoryResults() {}

    /// Declared writes do not grow the AOF, so a run lacks the rewrites that they would cause.
    /// Returns a sentence if the run had no other fork, and a rewrite may not fit.
    private static Optional<String> findMissingRewrite(WorldPlan world, MemoryReport memory) {
        DataPlan data = world.platform().data().orElse(DataPlan.EMPTY);
        if (data.writes() == 0 || memory.hasForked() || !memory.kills().isEmpty())
            return Optional.empty();
        long copies = data.memoryAfter(data.snapshotTime(), 0).copyOnWrite();
        long need = copies + MemoryMetrics.peakBytes(memory);
        return IntStream.range(world.firstPort(), world.firstPort() + world.nodeCount())
                .filter(port -> rewritesAof(world.directivesOf(port)))
                .filter(port ->
                        MemoryModel.fit(need, world.memoryLimitOf(port).orElse(Long.MAX_VALUE))
                                != MemoryModel.Fit.FITS)
                .mapToObj(port ->
                        "The run had no AOF rewrite, which would need about %s and may not fit. Add the fault { at = 1s, send = %s, command = BGREWRITEAOF }."
                                .formatted(ByteSizes.format(need), port))
                .findFirst();
    }

    /// A master that is full from the start refuses the writes that would make a fork expensive.
    /// Returns a sentence if the scenario has no clients, whose errors would show that.
    private static Optional<String> findRefusedWrites(Scenario scenario) {
        WorldPlan world = scenario.world();
        DataPlan data = world.platform().data().orElse(DataPlan.EMPTY);
        if (!world.limitsMemory() || data.writes() == 0 || !scenario.workloads().isEmpty())
            return Optional.empty();
        return IntStream.range(world.firstPort(), world.firstPort() + world.nodeCount())
                        .allMatch(port -> refusesWrites(world.directivesOf(port), data.size()))
                ? Optional.of(
                        "A master at its maxmemory takes none of the declared writes, so their memory is not shown. Raise maxmemory, or set a policy that evicts.")
                : Optional.empty();
    }

    /// Declared writes do not grow the data. Returns a sentence if a node would pass its memory
    /// limit before `maxmemory` stops its growth.
    private static Optional<String> findMissingGrowth(WorldPlan world) {
        DataPlan data = world.platform().data().orElse(DataPlan.EMPTY);
        if (data.writes() == 0) return Optional.empty();
        for (int port = world.firstPort(); port <= world.lastPort(); port++) {
            long max =
                    Quantities.parseBytes(world.directivesOf(port).getOrDefault("maxmemory", "0"));
            double need = max * data.fragmentation();
            if (max > data.size() && need > world.memoryLimitOf(port).orElse(Long.MAX_VALUE))
                return Optional.of(
                        "The data does not grow in a run, and at its maxmemory %s would need %s, which is above its limit. Lower maxmemory."
                                .formatted(port, ByteSizes.format(need)));
        }
        return Optional.empty();
    }

    private static boolean refusesWrites(Map<String, String> directives, long size) {
        long limit = Quantities.parseBytes(directives.getOrDefault("maxmemory", "0"));
        long backlog = Quantities.parseBytes(directives.getOrDefault("repl-backlog-size", "1mb"));
        return limit > 0
                && size + backlog >= limit
                && directives
                        .getOrDefault("maxmemory-policy", "noeviction")
                        .equalsIgnoreCase("noeviction");
    }

    private static boolean rewritesAof(Map<String, String> directives) {
        return "yes".equalsIgnoreCase(directives.get("appendonly"))
                && !"0".equals(directives.get("auto-aof-rewrite-percentage"));
    }

    /// Returns what the run has not shown, followed by the [#assumptions].
    static List<Doubt> doubts(Scenario scenario, MemoryReport memory) {
        WorldPlan world = scenario.world();
        List<Doubt> doubts = new ArrayList<>();
        findMissingRewrite(world, memory).map(Kind.MISSING_FAULT::of).ifPresent(doubts::add);
        findRefusedWrites(scenario).map(Kind.MISSING_LOAD::of).ifPresent(doubts::add);
        findMissingGrowth(world).map(Kind.MISSED_PEAK::of).ifPresent(doubts::add);
        if (world.limitsMemory() && !memory.hasForked() && memory.kills().isEmpty())
            doubts.add(
                    Kind.MISSED_PEAK.of(
                            "A run had no snapshot that took time, so it does not show the memory that a save or a full sync needs. Add a fault that sends BGSAVE."));
        // Without a limit on the memory, its peak decides nothing.
        if (world.limitsMemory() && !memory.rising().isEmpty())
            doubts.add(
                    Kind.MISSED_PEAK.of(
                            "A run ended while memory was still rising, so its peak would be higher. Raise lasts."));
        doubts.addAll(Kind.MEMORY_MODEL.ofEach(assumptions(world)));
        return doubts;
    }

    /// Returns sentences about the inputs on which the figures for memory depend.
    public static List<String> assumptions(WorldPlan world) {
        if (!world.computesMemory()) return List.of();
        DataPlan data = world.platform().data().orElse(DataPlan.EMPTY);
        List<String> facts = new ArrayList<>(describeData(data));
        facts.add(
                "a fragmentation of "
                        + Durations.formatDecimal(data.fragmentation(), 2)
                        + mark(data.shape().fragmentation().isEmpty()));
        var rates = data.rates();
        var defaults = DataRates.DEFAULT;
        facts.add(describeRate("snapshots", rates.snapshot(), defaults.snapshot()));
        facts.add(describeRate("transfers", rates.transfer(), defaults.transfer()));
        facts.add(describeRate("loads", rates.load(), defaults.load()));

        if (world.limitsMemory())
            facts.add(
                    world.platform().memory().victim() == MemoryPlan.Victim.CHILD
                            ? "the limit kills the child first"
                            : "the limit kills the whole container");
        return List.of(
                "Assumed: " + String.join("; ", facts) + ".",
                "Assumed to take no memory: the empty process, huge pages, the page cache, and rehashing. The host's overcommit is not modelled.");
    }

    private static List<String> describeData(DataPlan data) {
        if (data.size() == 0) return List.of("only the keys that clients store");
        var shape = data.shape();
        List<String> facts = new ArrayList<>();
        facts.add(
                "%s per shard in %s keys%s"
                        .formatted(
                                ByteSizes.format(data.size()),
                                count(data.keys()),
                                mark(shape.keys().isEmpty())));
        if (data.writes() == 0) facts.add("no writes besides those of the clients");
        else
            facts.add(
                    "%s a second in %s writes%s, spread evenly over %s keys%s"
                            .formatted(
                                    ByteSizes.format(data.writes()),
                                    count((long) Math.ceil(data.writeRate())),
                                    mark(shape.writeRate().isEmpty()),
                                    shape.writtenKeys().isEmpty()
                                            ? "all"
                                            : count(data.writtenKeys()),
                                    mark(shape.writtenKeys().isEmpty())));
        shape.pagesPerWrite()
                .ifPresent(pages ->
                        facts.add(
                                Durations.formatDecimal(pages, 1)
                                        + " scattered pages changed by each write"));
        shape.copyOnWrite()
                .ifPresent(bytes ->
                        facts.add(
                                ByteSizes.format(bytes)
                                        + " of copy-on-write per save, and more for a slower sync"));
        return facts;
    }

    private static String describeRate(String work, long rate, long defaultRate) {
        return "%s at %s/s%s".formatted(work, ByteSizes.format(rate), mark(rate == defaultRate));
    }

    private static String mark(boolean isDefault) {
        return isDefault ? " (default)" : "";
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
