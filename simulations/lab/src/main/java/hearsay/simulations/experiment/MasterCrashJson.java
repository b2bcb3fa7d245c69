package hearsay.simulations.experiment;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Operation;
import hearsay.simulations.check.Unit;
import hearsay.simulations.realtime.RealRunOutcome;
import hearsay.simulations.realtime.Recovery;
import hearsay.simulations.statistics.Sample;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;

/// Builds the JSON that `kill-master` and `sentinel-failover` write. Its field names are a released
/// format and must not change.
final class MasterCrashJson {

    /// A JSON field whose value may be absent in some runs.
    record Field(String name, Function<RealRunOutcome, OptionalDouble> value) {

        /// Creates a field for a metric. Times are converted to seconds.
        static Field of(String name, MetricId metric) {
            double divisor = metric.unit() == Unit.MILLIS ? 1000 : 1;
            return new Field(
                    name,
                    outcome ->
                            metric.find(outcome.result().metrics()).stream()
                                    .map(value -> value / divisor)
                                    .findFirst());
        }
    }

    private MasterCrashJson() {}

    /// Returns the statistics of each field that at least one run has.
    static Map<String, Object> statistics(List<Field> fields, List<RealRunOutcome> runs) {
        Map<String, Object> json = new LinkedHashMap<>();
        for (Field field : fields) {
            double[] values =
                    runs.stream().flatMapToDouble(run -> field.value.apply(run).stream()).toArray();
            if (values.length == 0) continue;
            Sample sample = Sample.of(values);
            Map<String, Object> statistics = new LinkedHashMap<>();
            statistics.put("min", sample.min());
            statistics.put("median", sample.median());
            statistics.put("p90", sample.p90());
            statistics.put("max", sample.max());
            json.put(field.name, statistics);
        }
        return json;
    }

    /// Converts a run to JSON: the ports of the crashed and the promoted node, and each field that
    /// has a value.
    static Map<String, Object> run(List<Field> fields, RealRunOutcome run) {
        Recovery recovery = run.recovery().orElseThrow();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("victimPort", recovery.crashedPort());
        json.put("promotedPort", recovery.promotedPort().orElseThrow());
        for (Field field : fields)
            field.value.apply(run).ifPresent(value -> json.put(field.name, value));
        return json;
    }

    static Map<String, Object> shardToJson(Recovery.Shard shard, long crashNanos) {
        List<Operation> lost = shard.lostWrites();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("masterPort", shard.masterPort());
        json.put("victims", shard.hasCrashed());
        json.put("acknowledged", shard.writes().stream().filter(Operation::isOk).count());
        json.put("lost", lost.size());
        if (!lost.isEmpty()) {
            json.put(
                    "oldestLostMillisBeforeKill",
                    (crashNanos - lost.getFirst().completedNanos()) / 1e6);
            json.put(
                    "newestLostMillisBeforeKill",
                    (crashNanos - lost.getLast().completedNanos()) / 1e6);
        }
        json.put("firstToLastErrorSeconds", shard.outageMillis() / 1000);
        json.put("errors", errorCounts(shard));
        json.put(
                "errorsBeforeKill",
                shard.writes().stream()
                        .filter(write -> !write.isOk() && write.completedNanos() < crashNanos)
                        .count());
        return json;
    }

    static Map<String, Integer> errorCounts(Recovery.Shard shard) {
        Map<String, Integer> counts = new TreeMap<>();
        for (Recovery.ProbeError error : shard.errors())
            counts.merge(error.kind(), 1, Integer::sum);
        return counts;
    }

    /// Adds a description of this machine to an experiment's settings.
    static Map<String, Object> addMachineInfo(Map<String, Object> settings) {
        settings.put("processors", Runtime.getRuntime().availableProcessors());
        settings.put("launcherJava", Runtime.version().toString());
        return settings;
    }
}
