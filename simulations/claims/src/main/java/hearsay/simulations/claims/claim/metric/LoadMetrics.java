package hearsay.simulations.claims.claim.metric;

import hearsay.gossip.model.Slot;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.load.pattern.SessionLine;
import hearsay.simulations.simulator.run.RunResult;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/// Metrics of how keys and requests are distributed and served.
public final class LoadMetrics {

    /// The counters from which the redirect rate is computed.
    public static final MetricId REQUESTS = MetricId.count("requests");

    public static final MetricId REDIRECTS = MetricId.count("redirects");

    static final MetricId FULLEST_MASTER = MetricId.percent("fullest master above its share");
    static final MetricId FULLEST_SLOT = MetricId.count("most keys of a slot");
    static final MetricId MASTER_THROUGHPUT = MetricId.count("operations a second for each master");
    static final MetricId FAILED_OPERATIONS = MetricId.count("failed operations");
    static final MetricId REDIRECT_RATE = MetricId.count("redirects in 1,000 requests");
    static final MetricId ROUND_TRIPS = MetricId.count("round trips");

    private static final int KEY_COUNT = 1_000_000;

    private LoadMetrics() {}

    /// Measures how evenly a million keys are distributed over a world's slots and masters.
    static List<Metric> slotSpread(RunResult run) {
        int[] keysPerSlot = new int[Slot.COUNT];
        for (int i = 0; i < KEY_COUNT; i++) keysPerSlot[HashSlot.of("user:" + i)]++;
        var world = run.scenario().world();
        var keysPerMaster = new TreeMap<Integer, Integer>();
        for (int slot = 0; slot < keysPerSlot.length; slot++)
            keysPerMaster.merge(world.shardOf(slot), keysPerSlot[slot], Integer::sum);
        int maxKeys = keysPerMaster.values().stream().mapToInt(count -> count).max().orElse(0);
        double meanKeys = (double) KEY_COUNT / keysPerMaster.size();
        return List.of(
                FULLEST_MASTER.of(100 * (maxKeys / meanKeys - 1)),
                FULLEST_SLOT.of(Arrays.stream(keysPerSlot).max().orElse(0)));
    }

    /// Reports the mean number of completed operations per second and master.
    static List<Metric> masterThroughput(RunResult run) {
        long completed = 0;
        for (int i = 0; i < run.history().size(); i++)
            if (run.history().reply(i) != null) completed++;
        double seconds = run.scenario().duration().toMillis() / 1000.0;
        return List.of(
                MASTER_THROUGHPUT.of(completed / seconds / run.scenario().world().masters()));
    }

    /// Counts the operations that were rejected or got no reply.
    static List<Metric> failedOperations(RunResult run) {
        int failed = 0;
        for (int i = 0; i < run.history().size(); i++)
            if (run.history().reply(i) == null && run.history().client(i) != Operation.READ_BACK)
                failed++;
        return List.of(FAILED_OPERATIONS.of(failed));
    }

    /// Reports redirects per 1,000 requests. A redirect occurs when a client asks the wrong node.
    static List<Metric> redirects(RunResult run) {
        List<Metric> counters = RunMetrics.counters(run);
        double requests = REQUESTS.find(counters).orElse(0);
        if (requests == 0) return List.of();
        double redirects = REDIRECTS.require(counters);
        return List.of(REDIRECT_RATE.of(1000 * redirects / requests));
    }

    /// Counts the round trips from the PING of a scripted client session to the end of that
    /// session. Assumes that the one-way delay between any two machines is the `latency` parameter.
    static List<Metric> roundTrips(RunResult run) {
        long pingNanos = 0;
        long endNanos = 0;
        for (var entry : run.history().workerRecords().entries()) {
            var line = SessionLine.of(entry);
            if (line.isEmpty()) continue;
            if (line.get().input().endsWith("PING")) pingNanos = entry.untilNanos();
            endNanos = entry.untilNanos();
        }
        String latency = Objects.requireNonNull(run.scenario().parameters().get("latency"));
        double roundTripNanos = 2.0 * Quantities.parseDuration(latency).toNanos();
        return List.of(ROUND_TRIPS.of(Math.round((endNanos - pingNanos) / roundTripNanos)));
    }
}
