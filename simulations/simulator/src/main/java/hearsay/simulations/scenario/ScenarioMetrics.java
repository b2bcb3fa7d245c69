package hearsay.simulations.scenario;

import hearsay.client.routing.Trouble;
import hearsay.simulations.check.History;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;

/// The metrics computed for every run of a scenario, in any kind of world.
public final class ScenarioMetrics {

    private ScenarioMetrics() {}

    /// Returns the duration of each failover in milliseconds, in order.
    public static List<Double> failoverDurationsMillis(List<EventLogEntry> entries) {
        return FailoverTracker.durationsMillis(entries);
    }

    /// Returns the failover metrics followed by the client metrics.
    public static List<Metric> of(List<EventLogEntry> entries, History history, WorldPlan world) {
        List<Metric> metrics = new ArrayList<>(FailoverTracker.metrics(entries, history));
        metrics.addAll(ClientMetrics.of(history, key -> Outages.shardOf(key, world)));
        if (world.isCluster() && history.size() > 0) {
            metrics.add(MetricId.MOVED_REPLIES.of(history.handledErrorCount(Trouble.MOVED)));
            metrics.add(MetricId.ASK_REPLIES.of(history.handledErrorCount(Trouble.ASK)));
            metrics.add(MetricId.TRYAGAIN_REPLIES.of(history.handledErrorCount(Trouble.TRYAGAIN)));
        }
        return metrics;
    }
}
