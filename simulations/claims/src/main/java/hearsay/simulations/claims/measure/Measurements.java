package hearsay.simulations.claims.measure;

import hearsay.node.host.HeapSize;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/// Runs a [Measurement] by name on a Hearsay node and on redis-server.
public final class Measurements {

    private static final String HEAP_SIZE = "1g";

    /// The measurements by name. Each is created with the size of its data set, in percent.
    private static final Map<String, IntFunction<Measurement>> MEASUREMENTS =
            Map.ofEntries(
                    Map.entry("append", AofThroughputMeasurement::new),
                    Map.entry("background-save", BackgroundSaveMeasurement::new),
                    Map.entry("bitmap", BitmapMeasurement::new),
                    Map.entry("client-limit", _ -> new ClientLimitMeasurement()),
                    Map.entry("encoding", _ -> new EncodingMeasurement()),
                    Map.entry("fsync", FsyncMeasurement::new),
                    Map.entry("hyper-log-log", HyperLogLogMeasurement::new),
                    Map.entry("leaderboard", LeaderboardMeasurement::new),
                    Map.entry("loading", LoadTimeMeasurement::new),
                    Map.entry("long-script", _ -> new LongScriptMeasurement()),
                    Map.entry("memory", MemoryMeasurement::new),
                    Map.entry("pause", PauseMeasurement::new),
                    Map.entry("pipeline-depth", PipelineDepthMeasurement::new),
                    Map.entry("rank", RankMeasurement::new),
                    Map.entry("rewrite", _ -> new AofRewriteMeasurement()),
                    Map.entry("script", ScriptMeasurement::new),
                    Map.entry("slow-command", KeysVersusScanMeasurement::new),
                    Map.entry("snapshot", SnapshotMeasurement::new),
                    Map.entry("throughput", ThroughputMeasurement::new),
                    Map.entry("unique-visitors", UniqueVisitorsMeasurement::new),
                    Map.entry("unlink", UnlinkMeasurement::new));

    private Measurements() {}

    /// Returns the names of all measurements, in alphabetical order.
    public static Set<String> names() {
        return new TreeSet<>(MEASUREMENTS.keySet());
    }

    /// Runs a measurement and returns two metrics for each row, such as `everysec, P=1 on hearsay`
    /// and `everysec, P=1 on redis-server`.
    ///
    /// @param scalePercent size of the data set, as a percentage of the full size
    /// @param progress receives a description of each step before it starts
    /// @throws CommandFailedException if redis-server is not installed
    public static List<Metric> of(
            String measurementName, int scalePercent, Consumer<String> progress) {
        var factory = MEASUREMENTS.get(measurementName);
        if (factory == null)
            throw new CommandFailedException(
                    "Unknown measurement '%s'; expected one of %s."
                            .formatted(measurementName, String.join(", ", names())));
        Measurement measurement = factory.apply(scalePercent);
        WorldKind.REDIS_SERVER.requirePrograms(false);
        List<Metric> metrics = new ArrayList<>();
        for (NodeKind kind : NodeKind.DATA_NODE_KINDS) {
            try (var node = MeasuredNode.start(kind, HeapSize.options(HEAP_SIZE))) {
                var readings =
                        Readings.of(measurement, node, step -> progress.accept(kind + ": " + step));
                for (int i = 0; i < readings.rows().size(); i++) {
                    var id = MetricId.count(readings.rows().get(i) + " on " + kind);
                    metrics.add(id.of(readings.values().get(i)));
                }
            }
        }
        return metrics;
    }
}
