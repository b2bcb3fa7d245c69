package hearsay.simulations.run;

import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import java.util.List;

/// The metrics of a scenario in one world.
///
/// @param world the world's name, as in `--on`, or a server version
/// @param runs the metrics of each run
public record WorldMetrics(String world, List<List<Metric>> runs) {

    public static WorldMetrics of(WorldKind world, List<RunResult> results) {
        return new WorldMetrics(
                world.toString(), results.stream().map(RunResult::metrics).toList());
    }

    /// Returns the metrics that any run reports, in order of first appearance.
    List<MetricId> ids() {
        return runs.stream()
                .flatMap(List::stream)
                .filter(Metric::wasSeen)
                .map(Metric::id)
                .distinct()
                .toList();
    }

    /// Returns a metric's values from all runs that report it, in run order.
    public List<Double> of(MetricId id) {
        return runs.stream().flatMapToDouble(run -> id.find(run).stream()).boxed().toList();
    }

    boolean isWorld(WorldKind kind) {
        return world.equals(kind.toString());
    }

    /// Returns the world's name as used in sentences.
    String displayName() {
        return WorldKind.parse(world).map(WorldKind::displayName).orElse(world);
    }
}
