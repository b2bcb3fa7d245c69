package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Suggestion;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.world.Hardware;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// Plans the trials of the numbers that a scenario leaves to Hearsay. docs/reference/second-runs.md
/// gives the source of each value.
final class Assumptions {
    private static final double MAX_FRAGMENTATION = 1.5;

    /// A slow disk splits the votes in only some of the runs.
    private static final int DISK_SEEDS = 12;

    private static final int LATENCY_SEEDS = 3;

    private final VariantResults first;
    private final WorldPlan world;
    private final List<Trial> trials = new ArrayList<>();

    private Assumptions(VariantResults first) {
        this.first = first;
        world = first.scenario().world();
    }

    static List<Trial> of(VariantResults first) {
        var assumptions = new Assumptions(first);
        assumptions.planFragmentation();

        assumptions.planHardware();
        return assumptions.trials;
    }

    /// Tries the ratio at which the fullest node would reach its limit.
    private void planFragmentation() {
        if (world.platform()
                .data()
                .filter(data -> data.shape().fragmentation().isPresent())
                .isPresent()) return;
        first.runs().getFirst().runSummary().stream()
                .flatMap(run -> run.memory().peak().stream())
                .map(peak ->
                        1.0
                                + (double) (peak.limit() - peak.use().total())
                                        / (peak.use().data() + peak.use().secondDataSet()))
                .filter(ratio -> ratio <= MAX_FRAGMENTATION)
                .map(ratio -> String.format(Locale.ROOT, "%.2f", ratio + 0.006))
                .forEach(ratio ->
                        plan(
                                "a fragmentation of " + ratio,
                                "world.data.fragmentation=" + ratio,
                                1,
                                1));
    }

    private void planHardware() {
        double failovers = worst(MetricId.FAILOVERS, first.runs());
        boolean hasRivals =
                failovers > 1 || (failovers > 0 && (world.replicas() > 1 || !world.isCluster()));
        boolean hasLimits = !first.scenario().criteria().limits().isEmpty();
        if (!hasRivals && !hasLimits) return;
        int count = first.runs().size();
        if (world.hardware().sync().equals(Hardware.DEFAULT.sync()))
            plan(
                    "an fsync of 2 to 8 ms",
                    "world.disk.sync=2ms..8ms",
                    Math.min(count, hasRivals ? DISK_SEEDS : LATENCY_SEEDS),
                    hasRivals ? count : 1);
        if (world.hardware().latency().equals(Hardware.DEFAULT.latency()))
            plan(
                    "a latency of 1 to 3 ms",
                    "world.network.latency=1ms..3ms",
                    Math.min(count, LATENCY_SEEDS),
                    1);
    }

    private void plan(String description, String setting, int minSeeds, int maxSeeds) {
        var settings = Suggestion.of(setting).settings();
        String condition = "With %s (%s), ".formatted(description, Trial.describe(settings));
        trials.add(
                new Trial(
                        Trial.Purpose.ASSUMPTION,
                        settings,
                        first.runs().subList(0, Math.max(minSeeds, maxSeeds)),
                        minSeeds,
                        1,
                        runs -> judge(condition, runs)));
    }

    private Trial.Finding judge(String condition, Comparison runs) {
        List<String> changes = new ArrayList<>(describeSlowFailovers(runs));
        changes.addAll(runs.newDamage());
        changes.addAll(
                runs.turnedLimits((_, is) ->
                        is.outcome() == Outcome.VIOLATED
                                && !Symptom.isExceeded(is.limit(), first)));
        return changes.isEmpty()
                ? new Trial.Finding(
                        false,
                        condition + "nothing new happens in seeds %s.".formatted(runs.seeds()))
                : new Trial.Finding(true, condition + Harm.join(changes) + ".");
    }

    /// A failed election is repeated only after several timeouts, which no chance adds.
    private List<String> describeSlowFailovers(Comparison runs) {
        double usual = worst(MetricId.FAILOVER, first.runs());
        double bound = usual + Math.max(1_000, world.detectionTimeout().toMillis()) * 1.5;
        List<SeedResult> slow =
                runs.after().stream()
                        .filter(run -> usual > 0 && valueOf(MetricId.FAILOVER, run) > bound)
                        .sorted(Comparator.comparingDouble(run -> valueOf(MetricId.FAILOVER, run)))
                        .toList();
        if (slow.isEmpty()) return List.of();
        SeedResult slowest = slow.getLast();
        double millis = valueOf(MetricId.FAILOVER, slowest);
        // A slow disk loses no message, so only a rival can have defeated a candidate.
        boolean wereRepeated =
                slow.stream()
                        .allMatch(run ->
                                valueOf(MetricId.ELECTIONS, run) > valueOf(MetricId.FAILOVERS, run)
                                        || Double.isInfinite(valueOf(MetricId.FAILOVER, run)));
        return List.of(
                "a failover %s%s and %s (seed %s)"
                        .formatted(
                                wereRepeated && Double.isFinite(millis)
                                        ? "needs a second election after a split vote"
                                        : "is late",
                                runs.share(slow.size()),
                                Double.isFinite(millis)
                                        ? "takes " + MetricId.FAILOVER.unit().format(millis)
                                        : "has not ended with the run",
                                slowest.seed()));
    }

    private static double worst(MetricId metric, List<SeedResult> runs) {
        return runs.stream().mapToDouble(run -> valueOf(metric, run)).max().orElse(0);
    }

    /// Returns 0 for a run that has not measured the metric.
    private static double valueOf(MetricId metric, SeedResult run) {
        Reading reading = run.toRow().reading(metric);
        return reading.hasValue() ? reading.value() : 0;
    }
}
