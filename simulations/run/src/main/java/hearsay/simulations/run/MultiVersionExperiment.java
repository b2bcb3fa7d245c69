package hearsay.simulations.run;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.command.sim.CampaignRun;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.report.ResultJson;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Runs one scenario in virtual time for each of several server versions, to show what an upgrade
/// changes.
final class MultiVersionExperiment {

    /// A metric of interest before an upgrade, and the phrase that describes it in the summary.
    private record SummaryMetric(MetricId metric, String subject) {}

    /// Candidate metrics for the summary sentence, which uses the first one that was measured.
    private static final List<SummaryMetric> SUMMARY_METRICS =
            List.of(
                    new SummaryMetric(MetricId.TIME_TO_FIRST_WRITE, "clients wait"),
                    new SummaryMetric(MetricId.FAILOVER, "a failover takes"),
                    new SummaryMetric(MetricId.OUTAGE, "an outage takes"));

    /// Differences below this many milliseconds are reported as no change, because clients would
    /// not notice them.
    private static final double TOLERANCE_MILLIS = 50;

    private final Scenario scenario;
    private final List<ServerVersion> versions;
    private final PrintWriter out;
    private final PrintWriter err;

    MultiVersionExperiment(
            Scenario scenario, List<ServerVersion> versions, PrintWriter out, PrintWriter err) {
        this.scenario = scenario;
        this.versions = versions;
        this.out = out;
        this.err = err;
    }

    /// @return the worst exit code of all versions
    int run(int runCount, long seed, Optional<Path> directory)
            throws IOException, InterruptedException {
        var metrics = new ArrayList<WorldMetrics>();
        Map<String, VariantResults> byVersion = new LinkedHashMap<>();
        for (var version : versions) {
            out.printf("%s (%s of %s)%n%n", version, metrics.size() + 1, versions.size());
            out.flush();
            var world = scenario.world().withDirective("hearsay-version", version.id());
            var results =
                    CampaignRun.ofComparison(
                            scenario.withWorld(world),
                            SeedRange.of(seed, runCount),
                            directory.map(parent -> parent.resolve(version.id())),
                            out,
                            err);
            metrics.add(new WorldMetrics(version.id(), results.metrics()));
            byVersion.put(version.id(), results);
            out.println();
        }
        var comparison = new WorldComparison(metrics);
        out.print(comparison.table());
        if (JsonReport.isRequested(out))
            JsonReport.putAll(out, comparison.toJson(scenario.name(), scenario.parameters()));
        out.println();
        for (var other : metrics.subList(1, metrics.size()))
            out.println(summary(scenario.world(), metrics.getFirst(), other));
        out.flush();
        Verdict verdict = Results.ofEach(byVersion.values()).verdict();
        JsonReport.put(out, "result", ResultJson.ofWorlds(verdict, byVersion));
        return verdict.exitCode();
    }

    /// Returns a sentence on what changes for clients from one version to the other.
    static String summary(WorldPlan world, WorldMetrics before, WorldMetrics after) {
        for (var candidate : SUMMARY_METRICS) {
            List<Double> oldValues = before.of(candidate.metric);
            List<Double> newValues = after.of(candidate.metric);
            if (oldValues.isEmpty() || newValues.isEmpty()) continue;
            double improvementMillis =
                    Sample.of(oldValues).median() - Sample.of(newValues).median();
            var change = improvementMillis > 0 ? "%.1f s less" : "%.1f s longer";
            if (Math.abs(improvementMillis) < TOLERANCE_MILLIS) change = "as long as before";
            return "With %s %s %s after an upgrade from %s to %s, by the medians of %s runs."
                    .formatted(
                            describeTimeout(world),
                            candidate.subject,
                            String.format(Locale.ROOT, change, Math.abs(improvementMillis) / 1000),
                            before.world(),
                            after.world(),
                            Math.min(oldValues.size(), newValues.size()));
        }
        return "Clients were not affected with %s or with %s."
                .formatted(before.world(), after.world());
    }

    /// Names the timeout that detects a failure, because the gain of an upgrade depends on it.
    private static String describeTimeout(WorldPlan world) {
        return world.sentinelPlan().isNone()
                ? "a node timeout of " + Quantities.of(world.nodeTimeout())
                : "a down-after time of " + Quantities.of(world.sentinelPlan().downAfter());
    }
}
