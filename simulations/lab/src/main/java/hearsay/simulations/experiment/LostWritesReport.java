package hearsay.simulations.experiment;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Operation;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.Table;
import hearsay.simulations.page.ManyRunsData;
import hearsay.simulations.page.ManyRunsData.Run;
import hearsay.simulations.page.ManyRunsData.World;
import hearsay.simulations.realtime.RealRunOutcome;
import hearsay.simulations.realtime.Recovery;
import hearsay.simulations.realtime.WorldKind;
import hearsay.simulations.run.InstalledServerVersion;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.statistics.Sample;
import hearsay.simulations.text.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Summarizes all kills of `lost-writes` as a table and as JSON.
///
/// @param settings the experiment's options, by name
record LostWritesReport(Map<String, Object> settings, List<Series> series) {

    private static final MetricId RESTART = MetricId.millis("start until it serves again");
    private static final MetricId OLDEST_LOST = MetricId.millis("age of the oldest lost write");

    /// The measurements from one kill.
    ///
    /// @param acknowledged the writes acknowledged by the process that was killed
    /// @param oldestLostSeconds time from the acknowledgement of the first lost write to the kill;
    ///   0 if nothing was lost
    /// @param restartSeconds time from the start of the new process until it has loaded its data
    record KillResult(int acknowledged, int lost, double oldestLostSeconds, double restartSeconds) {

        static KillResult of(RealRunOutcome run) {
            List<Metric> metrics = run.result().metrics();
            if (Recovery.LOST_BY_CRASHED.find(metrics).isEmpty())
                throw new CommandFailedException(
                        "The counters could not be read after the restart.");
            long crashNanos = run.recovery().orElseThrow().crashNanos();
            Recovery.Shard shard = run.recovery().orElseThrow().crashedShard();
            List<Operation> lost = shard.lostWrites();
            long acknowledged =
                    shard.writes().stream()
                            .filter(write -> write.isOk() && write.invokedNanos() < crashNanos)
                            .count();
            if (acknowledged == 0)
                throw new CommandFailedException(
                        "No write was acknowledged before the kill. Use a higher --rate, or a machine with less load.");
            return new KillResult(
                    (int) acknowledged,
                    lost.size(),
                    lost.isEmpty() ? 0 : (crashNanos - lost.getFirst().completedNanos()) / 1e9,
                    Recovery.FIRST_REPLY.require(metrics) / 1000);
        }
    }

    /// The kills for one combination of world and `appendfsync` policy.
    record Series(String policy, WorldKind world, List<KillResult> kills) {

        private String nodeKindName() {
            return world.nodeKind().toString();
        }

        private int acknowledged() {
            return kills.stream().mapToInt(KillResult::acknowledged).sum();
        }

        private int lost() {
            return kills.stream().mapToInt(KillResult::lost).sum();
        }

        private double oldestLostSeconds() {
            return kills.stream().mapToDouble(KillResult::oldestLostSeconds).max().orElse(0);
        }

        private double medianRestartSeconds() {
            return Sample.of(kills, KillResult::restartSeconds).median();
        }
    }

    Table table() {
        var table =
                new Table(
                        "appendfsync",
                        "node",
                        "kills",
                        "acknowledged",
                        "lost",
                        "oldest lost, s",
                        "restart, s");
        for (var entry : series) {
            if (entry.kills().isEmpty()) continue;
            table.addRow(
                    entry.policy(),
                    entry.nodeKindName(),
                    Integer.toString(entry.kills().size()),
                    Integer.toString(entry.acknowledged()),
                    Integer.toString(entry.lost()),
                    entry.lost() == 0 ? "-" : Durations.formatDecimal(entry.oldestLostSeconds(), 3),
                    Durations.formatDecimal(entry.medianRestartSeconds(), 3));
        }
        return table;
    }

    /// Returns the HTML report, with one curve per series.
    ManyRunsData toPage(Scenario scenario, String command) {
        var page = new ManyRunsData(scenario.name(), scenario.description(), command, List.of());
        for (var entry : series) {
            List<Run> runs = new ArrayList<>();
            for (KillResult kill : entry.kills())
                runs.add(new Run(runs.size() + 1, toMetrics(kill)));
            String setting = "appendfsync " + entry.policy();
            Sample lost = Sample.of(entry.kills(), KillResult::lost);
            String summaryLine =
                    String.format(
                            Locale.ROOT,
                            "Lost acknowledged writes: median %,.0f, maximum %,.0f.",
                            lost.median(),
                            lost.max());
            page.add(
                    new World(
                            entry.world() + " " + setting,
                            entry.world().displayName() + ", " + setting,
                            InstalledServerVersion.of(entry.world()),
                            "run",
                            "",
                            List.of(summaryLine),
                            runs));
        }
        page.setVerdict(summary());
        return page;
    }

    private static List<Metric> toMetrics(KillResult kill) {
        List<Metric> metrics = new ArrayList<>();
        metrics.add(MetricId.LOST_WRITES.of(kill.lost()));
        metrics.add(RESTART.of(1000 * kill.restartSeconds()));
        if (kill.lost() > 0) metrics.add(OLDEST_LOST.of(1000 * kill.oldestLostSeconds()));
        return metrics;
    }

    /// Returns a sentence with the worst loss in a single kill for each policy.
    private String summary() {
        Map<String, Integer> maxLostByPolicy = new LinkedHashMap<>();
        for (var entry : series)
            for (KillResult kill : entry.kills())
                maxLostByPolicy.merge(entry.policy(), kill.lost(), Math::max);
        if (maxLostByPolicy.values().stream().allMatch(lost -> lost == 0))
            return "kill -9 lost no acknowledged write, with any appendfsync policy.";
        List<String> parts = new ArrayList<>();
        maxLostByPolicy.forEach((policy, lost) ->
                parts.add(
                        "appendfsync %s: %s"
                                .formatted(
                                        policy,
                                        lost == 0
                                                ? "none"
                                                : String.format(Locale.ROOT, "up to %,d", lost))));
        return "Acknowledged writes lost by kill -9, with %s.".formatted(String.join("; ", parts));
    }

    Map<String, Object> toJson() {
        List<Object> seriesJson = new ArrayList<>();
        for (var entry : series) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("appendfsync", entry.policy());
            json.put("on", entry.nodeKindName());
            json.put("acknowledged", entry.acknowledged());
            json.put("lost", entry.lost());
            json.put("oldestLostSeconds", entry.oldestLostSeconds());
            json.put("kills", entry.kills().stream().map(LostWritesReport::toJson).toList());
            seriesJson.add(json);
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("experiment", "lost-writes");
        json.put("settings", settings);
        json.put("series", seriesJson);
        return json;
    }

    private static Map<String, Object> toJson(KillResult kill) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("acknowledged", kill.acknowledged());
        json.put("lost", kill.lost());
        json.put("oldestLostSeconds", kill.oldestLostSeconds());
        json.put("backSeconds", kill.restartSeconds());
        return json;
    }
}
