package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Finds the reasons why a sweep may not have compared its settings.
final class SweepDoubts {
    private SweepDoubts() {}

    static List<Doubt> of(List<Candidate> points) {
        return findIdenticalRuns(points).toList();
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
}
