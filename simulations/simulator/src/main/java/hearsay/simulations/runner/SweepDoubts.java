package hearsay.simulations.runner;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Finds the reasons why a sweep may not have compared its settings.
final class SweepDoubts {
    private SweepDoubts() {}

    static List<Doubt> of(List<Candidate> points) {
        return points.size() < 2
                ? List.of()
                : Stream.concat(findIdenticalRuns(points), findReplacedSettings(points)).toList();
    }

    private static Stream<Doubt> findIdenticalRuns(List<Candidate> points) {
        Map<List<Long>, List<String>> labelsByHashes = new LinkedHashMap<>();
        for (Candidate point : points) {
            List<Long> hashes =
                    point.cases().stream()
                            .filter(each -> each.variant().isInVirtualTime())
                            .flatMap(each -> each.runs().stream())
                            .map(SweepDoubts::fingerprint)
                            .filter(hash -> hash != 0)
                            .toList();
            if (!hashes.isEmpty())
                labelsByHashes.computeIfAbsent(hashes, _ -> new ArrayList<>()).add(point.label());
        }
        return labelsByHashes.values().stream()
                .filter(labels -> labels.size() > 1)
                .map(labels -> String.join(" and ", labels))
                .map(labels ->
                        Kind.IDENTICAL_RUNS.about(
                                labels,
                                labels
                                        + " give identical runs. To test their difference, add a fault or load for which it matters."));
    }

    /// Memory below its limit does not change the history, but it is a result all the same.
    private static long fingerprint(SeedResult run) {
        double peak = MetricId.PEAK_MEMORY.find(run.metrics()).orElse(0);
        double share = MetricId.PEAK_MEMORY_SHARE.find(run.metrics()).orElse(0);
        return run.hash() ^ Double.doubleToLongBits(peak + share);
    }

    /// Finds the settings that differ between the points, until a command gives all of them one
    /// value.
    private static Stream<Doubt> findReplacedSettings(List<Candidate> points) {
        List<Scenario> scenarios =
                points.stream().map(point -> point.cases().getFirst().scenario()).toList();
        List<String> shared = settingCommandsOf(scenarios.getFirst());
        scenarios.forEach(scenario -> shared.retainAll(settingCommandsOf(scenario)));
        return shared.stream()
                .flatMap(command -> Stream.of(command.split("\\s+")))
                .filter(word ->
                        scenarios.stream()
                                        .map(each -> valueOf(word, each.world()))
                                        .distinct()
                                        .count()
                                > 1)
                .map(name ->
                        Kind.REPLACED_SETTING.about(
                                name,
                                "The scenario sets %s while it runs, which replaces the swept value. Use a parameter in that command."
                                        .formatted(name)));
    }

    private static List<String> settingCommandsOf(Scenario scenario) {
        List<String> commands = new ArrayList<>();
        for (var scheduled : scenario.allFaults().toList())
            if (scheduled.fault() instanceof Fault.Order order
                    && order.command().matches("(?is)\\s*(config|sentinel)\\s+set\\s.*"))
                commands.add(order.command().toLowerCase(Locale.ROOT));
        return commands;
    }

    private static Object valueOf(String setting, WorldPlan world) {
        return switch (setting) {
            case "cluster-node-timeout", "down-after-milliseconds" -> world.detectionTimeout();
            case "quorum", "failover-timeout", "parallel-syncs" -> world.sentinelPlan();
            default ->
                    world.directives().entrySet().stream()
                            .filter(entry -> SweptSetting.isSameDirective(setting, entry.getKey()))
                            .map(Map.Entry::getValue)
                            .toList();
        };
    }
}
