package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Estimates the memory that a scenario's worlds need, so that an oversized one is rejected before
/// it starts rather than minutes later.
///
/// Each node knows every other node and has two links with it, so the memory of a large world is
/// quadratic in its node count. The rest is the [WorkloadFootprint]s.
///
/// Only what a run is sure to need can reject it. A [HeapWatch] ends one that needs more, as in a
/// long outage or without a rate.
public final class MemoryEstimate {

    /// The steady-state footprint, plus half as much for failure reports when many nodes fail, and
    /// as much again for garbage.
    private static final long BYTES_PER_NODE = 270_000;

    private static final long BYTES_PER_PAIR = 1_500;

    /// The classes' own data, and a small world.
    private static final double BASE_BYTES = 24 << 20;

    /// Failed requests, retries and backlogs can take several times the estimate.
    private static final int PARALLEL_FACTOR = 4;

    /// A suggested heap has room for the young generation, and for an estimate that is too low.
    private static final double HEADROOM = 2;

    /// The rate that extrapolations assume for clients without one. Only ratios matter.
    private static final double NOMINAL_RATE = 10_000;

    /// It is read once, because it varies with the survivor spaces, and admission must not.
    private static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory();

    private static final double MEGABYTE = 1L << 20;
    private static final double GIGABYTE = 1L << 30;

    private final long availableBytes;

    public MemoryEstimate(long availableBytes) {
        this.availableBytes = availableBytes;
    }

    public static MemoryEstimate forCurrentJvm() {
        return new MemoryEstimate(MAX_HEAP_BYTES);
    }

    /// Returns how many worlds of a scenario fit in memory at once.
    ///
    /// @throws InvalidScenarioException if not even one fits
    public int maxWorlds(Scenario scenario) {
        int byNodes = maxWorlds(scenario.name(), scenario.world().nodeCount());
        Scenario simulated = ScaledScenario.of(scenario).simulated();
        // Steps may end a run at any time.
        Duration end =
                scenario.hasSteps()
                        ? Duration.ZERO
                        : scenario.schedule().healthyTime().orElse(scenario.duration());
        double likelyBytes = bytesUntil(simulated, end, end);
        double leastBytes = BASE_BYTES + bytesUntil(simulated, end, servedTime(scenario, end));
        if (leastBytes <= availableBytes || likelyBytes < MEGABYTE)
            return Math.clamp(
                    (long) (availableBytes / (likelyBytes * PARALLEL_FACTOR)), 1, byNodes);

        String text =
                String.format(
                        Locale.ROOT,
                        "its clients, keys and %,.0f simulated requests need about %s, and this JVM has %s. %s Change that, reduce the workloads or lasts, or give it more memory: %s",
                        simulated.workloads().stream()
                                .mapToDouble(load -> load.countUntil(end))
                                .sum(),
                        ByteSizes.format(BASE_BYTES + likelyBytes),
                        ByteSizes.format(availableBytes),
                        explainScale(scenario),
                        heapOption(HEADROOM * (BASE_BYTES + likelyBytes)));
        throw new InvalidScenarioException(
                List.of(new InvalidScenarioException.Problem(scenario.name(), 0, text)));
    }

    /// Describes a run that has filled the heap after some time, and extrapolates its need.
    String describeExhaustion(ScaledScenario scaled, Duration elapsed) {
        Scenario scenario = scaled.simulated();
        Duration end = scenario.duration();
        boolean isRunning = elapsed.isPositive() && elapsed.compareTo(end) < 0;
        double bytes = availableBytes * (isRunning ? growth(scenario, elapsed) : 1);
        String moment =
                isRunning
                        ? "after %s of its %s"
                                .formatted(
                                        Durations.formatNanos(elapsed.toNanos()),
                                        Durations.formatNanos(end.toNanos()))
                        : elapsed.isPositive() ? "in its final checks" : "while its nodes started";
        double neededBytes =
                HEADROOM * Math.max(bytes, BASE_BYTES + bytesUntil(scenario, end, end));
        return "%s: the run filled the heap of %s %s, and needs about %s. Shorten lasts, lower the load, or give it more memory: %s"
                .formatted(
                        scenario.name(),
                        ByteSizes.format(availableBytes),
                        moment,
                        ByteSizes.format(neededBytes),
                        heapOption(neededBytes));
    }

    /// Describes an experiment whose results have filled the heap.
    public String describeExhaustion(String name, long finishedCount, long runCount) {
        double neededBytes = HEADROOM * availableBytes * runCount / finishedCount;
        return String.format(
                Locale.ROOT,
                "%s: the results of %,d of its %,d runs filled the heap of %s, and all need about %s. Use fewer seeds, or give it more memory: %s",
                name,
                finishedCount,
                runCount,
                ByteSizes.format(availableBytes),
                ByteSizes.format(neededBytes),
                heapOption(neededBytes));
    }

    /// Returns the factor by which a run's memory grows from some time until its end.
    private static double growth(Scenario scenario, Duration elapsed) {
        double byTime = (double) scenario.duration().toNanos() / elapsed.toNanos();
        double bytesSoFar = nominalBytesUntil(scenario, elapsed);
        if (bytesSoFar == 0) return byTime;
        return Math.max(byTime, nominalBytesUntil(scenario, scenario.duration()) / bytesSoFar);
    }

    private static double nominalBytesUntil(Scenario scenario, Duration time) {
        double bytes = 0;
        for (Workload load : scenario.workloads()) {
            Workload timed =
                    load.rate() > 0
                            ? load
                            : load.withSize(load.clients(), NOMINAL_RATE, load.keys());
            var footprint = new WorkloadFootprint(timed, scenario.world());
            double requests = timed.countUntil(time);
            bytes += footprint.historyBytes(requests) + footprint.dataBytes(requests);
        }
        return bytes;
    }

    /// @param servedTime the time until which the requests succeed and their data stays
    private static double bytesUntil(Scenario scenario, Duration end, Duration servedTime) {
        return footprintsOf(scenario)
                .mapToDouble(each ->
                        each.fixedBytes()
                                + each.historyBytes(each.recordedUntil(end))
                                + each.dataBytes(each.requestsUntil(servedTime)))
                .sum();
    }

    private static Stream<WorkloadFootprint> footprintsOf(Scenario scenario) {
        return scenario.workloads().stream()
                .map(load -> new WorkloadFootprint(load, scenario.world()));
    }

    /// Returns the part of a run in which its data is sure to grow. Any fault may stop the service
    /// while it lasts, and a node with limited memory may evict.
    private static Duration servedTime(Scenario scenario, Duration end) {
        if (scenario.world().limitsMemory() || ScaleFactor.hasMaxmemory(scenario.world()))
            return Duration.ZERO;
        Duration served = end;
        for (ScheduledFault fault : scenario.faults()) {
            if (!(fault.when() instanceof When.At(Duration start))) return Duration.ZERO;
            if (start.compareTo(end) < 0)
                served = served.minus(fault.duration().orElse(end.minus(start)));
            if (served.isNegative()) return Duration.ZERO;
        }
        return served;
    }

    /// Returns the setting for a heap of at least this size.
    private static String heapOption(double bytes) {
        return bytes < GIGABYTE
                ? String.format(
                        Locale.ROOT,
                        "HEARSAY_JAVA_OPTS=-Xmx%.0fm",
                        64 * Math.ceil(bytes / MEGABYTE / 64))
                : String.format(
                        Locale.ROOT, "HEARSAY_JAVA_OPTS=-Xmx%.0fg", Math.ceil(bytes / GIGABYTE));
    }

    private static String explainScale(Scenario scenario) {
        return ScaleFactor.findObstacle(scenario)
                .map("The load cannot be scaled, because %s."::formatted)
                .orElseGet(() ->
                        "world.capacity.scale is %s; short timeouts and small pools or queues limit it."
                                .formatted(ScaleFactor.of(scenario)));
    }

    /// Returns how many worlds of the given size fit in memory at once.
    ///
    /// @param name the name to use in the error message
    /// @param nodeCount the number of nodes per world
    public int maxWorlds(String name, long nodeCount) {
        long requiredBytes = estimateBytes(nodeCount);
        if (requiredBytes <= availableBytes)
            return (int) Math.min(availableBytes / requiredBytes, 1 << 16);
        String text =
                String.format(
                        Locale.ROOT,
                        "%s nodes need about %s, and this JVM has %s; expected at most %s"
                                + " nodes, or more memory: HEARSAY_JAVA_OPTS=-Xmx%.0fg",
                        nodeCount,
                        ByteSizes.format(requiredBytes),
                        ByteSizes.format(availableBytes),
                        maxNodes(),
                        Math.ceil(requiredBytes / GIGABYTE));
        throw new InvalidScenarioException(
                List.of(new InvalidScenarioException.Problem(name, 0, text)));
    }

    /// Returns the node count of the largest world that fits.
    private long maxNodes() {
        long nodeCount = 1;
        while (estimateBytes(nodeCount + 1) <= availableBytes) nodeCount++;
        return nodeCount;
    }

    private static long estimateBytes(long nodeCount) {
        return nodeCount * BYTES_PER_NODE + nodeCount * nodeCount * BYTES_PER_PAIR;
    }
}
