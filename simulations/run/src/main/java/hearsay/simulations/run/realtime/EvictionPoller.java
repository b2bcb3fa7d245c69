package hearsay.simulations.run.realtime;

import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.simulator.judge.history.Evictions;
import hearsay.simulations.simulator.run.EvictionCounters;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/// Asks real processes how many keys they have evicted, if their scenario lets them evict.
final class EvictionPoller {

    private static final int TIMEOUT_MILLIS = 1000;

    private final ProcessGroup group;
    private final EvictionCounters counters;
    private final LongSupplier nanoClock;

    EvictionPoller(
            ProcessGroup group, Scenario scenario, Evictions evictions, LongSupplier nanoClock) {
        this.group = group;
        this.nanoClock = nanoClock;
        counters = new EvictionCounters(scenario, evictions);
    }

    /// Reads the counters before the run, because a group may serve several runs.
    void begin() {
        if (!counters.isNeeded()) return;
        for (NodeStatus node : group.probe())
            counters.setBaseline(node.member().port(), statsOf(node));
    }

    /// Samples the nodes of a poll. Calls must not overlap.
    void sample(List<NodeStatus> nodes) {
        if (!counters.isNeeded()) return;
        for (NodeStatus node : nodes)
            counters.onSample(node.member().port(), statsOf(node), nanoClock.getAsLong());
    }

    private Map<String, String> statsOf(NodeStatus node) {
        if (node.report().isEmpty() || node.member().kind().isSentinel()) return Map.of();
        try (var connection = node.member().connect(group.access(), TIMEOUT_MILLIS)) {
            return connection.callForFields("INFO", "stats");
        } catch (IOException _) {
            return Map.of();
        }
    }
}
