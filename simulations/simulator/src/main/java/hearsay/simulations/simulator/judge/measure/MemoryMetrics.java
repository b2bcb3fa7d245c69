package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.world.memory.MemoryModel;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import hearsay.simulations.simulator.world.memory.MemoryReport.Kill;
import hearsay.simulations.simulator.world.memory.MemoryTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;

/// The metrics of a run's memory. Their ranges include the error of the model.
public final class MemoryMetrics {

    private static final double BYTES_PER_MB = 1 << 20;

    private static final String NO_SYNC = "no full sync finished, and one that does may need more";

    private static final String UNKNOWN_ELEMENTS =
            "it depends on which elements of your collections are written, so state world.data.copy-on-write";

    private MemoryMetrics() {}

    /// @param others the run's metrics of full syncs
    /// @param growth the factor by which the data would grow if it had room, or else 1
    public static List<Metric> of(MemoryReport memory, List<Metric> others, double growth) {
        if (memory.nodes().isEmpty()) return List.of();
        boolean lacksSync = hasOnlyFailedSyncs(others);
        List<Metric> metrics = new ArrayList<>();
        double copyShare = memory.certainCopyShare();
        long leastBytes =
                memory.nodes().stream()
                        .mapToLong(node -> node.peak().totalWith(copyShare))
                        .max()
                        .orElseThrow();
        metrics.add(
                MetricId.PEAK_MEMORY.of(
                        peak(
                                leastBytes / BYTES_PER_MB,
                                peakBytes(memory) / BYTES_PER_MB,
                                lacksSync)));
        metrics.add(MetricId.RISING_MEMORY.of(memory.rising().size()));
        if (memory.nodes().stream().noneMatch(node -> node.limit().isPresent())) return metrics;
        MemoryTimeline fullest = memory.fullestFirst().getFirst();
        double peakPercent = fullest.peakPercent();
        double leastPercent = fullest.peakPercentWith(copyShare);
        metrics.add(MetricId.PEAK_MEMORY_SHARE.of(peak(leastPercent, peakPercent, lacksSync)));
        double needPercent = growth * killedPercent(memory, Kill::need).orElse(peakPercent);
        double leastNeed = growth * killedPercent(memory, Kill::leastNeed).orElse(leastPercent);
        metrics.add(MetricId.OOM_KILLS.of(kills(memory, leastNeed, needPercent, lacksSync)));
        if ((growth > 1 || !memory.kills().isEmpty()) && Double.isFinite(needPercent))
            metrics.add(
                    MetricId.MEMORY_NEED.of(
                            Reading.between(
                                    needPercent, leastNeed, needPercent, UNKNOWN_ELEMENTS)));
        return metrics;
    }

    public static long peakBytes(MemoryReport memory) {
        return memory.nodes().stream().mapToLong(node -> node.peak().total()).max().orElse(0);
    }

    public static boolean hasKills(Readings run) {
        return run.valueOf(MetricId.OOM_KILLS) > 0;
    }

    /// Returns whether a node needs more than its peak, because its limit has stopped it.
    public static boolean isShort(Readings run) {
        return hasKills(run) || run.has(MetricId.MEMORY_NEED);
    }

    /// Returns the largest share of its limit that a node needs; infinite if that is not known.
    public static double needPercent(Readings run) {
        double need = run.valueOf(isShort(run) ? MetricId.MEMORY_NEED : MetricId.PEAK_MEMORY_SHARE);
        return Double.isNaN(need) ? Double.POSITIVE_INFINITY : need;
    }

    public static boolean isTooClose(double needPercent) {
        return MemoryModel.fit(needPercent / 100) == MemoryModel.Fit.TOO_CLOSE;
    }

    public static String describeNeed(double percent) {
        return Double.isInfinite(percent)
                ? "a node ran out of it"
                : "a node needs about %s %% of it".formatted((long) Math.ceil(percent));
    }

    private static OptionalDouble killedPercent(
            MemoryReport memory, Function<Kill, OptionalLong> need) {
        return memory.kills().stream()
                .mapToDouble(kill -> percent(need.apply(kill), kill.limit()))
                .max();
    }

    private static double percent(OptionalLong need, long limit) {
        return need.isPresent() ? 100.0 * need.getAsLong() / limit : Double.POSITIVE_INFINITY;
    }

    private static Reading peak(double least, double seen, boolean lacksSync) {
        double low = least < seen ? least / (1 + MemoryModel.MARGIN) : seen;
        if (lacksSync) return Reading.between(seen, low, Double.POSITIVE_INFINITY, NO_SYNC);
        return Reading.between(
                seen,
                low,
                seen / (1 - MemoryModel.MARGIN),
                least < seen ? UNKNOWN_ELEMENTS : "it is too close to tell");
    }

    /// Near its limit, a real server may be killed where the model is not, and the reverse. The
    /// range covers that first kill, and not what would follow from it.
    private static Reading kills(
            MemoryReport memory, double leastPercent, double needPercent, boolean lacksSync) {
        int count = memory.kills().size();
        String need = describeNeed(needPercent);
        String tooClose =
                "%s, which is too close to tell, because the model may be off by %s %%"
                        .formatted(need, Math.round(100 * MemoryModel.MARGIN));
        if (exceeds(needPercent) && !exceeds(leastPercent))
            return Reading.between(
                    count,
                    0,
                    Math.max(1, count),
                    "a node needs %s to %s %% of it: %s"
                            .formatted(
                                    (long) leastPercent,
                                    (long) Math.ceil(needPercent),
                                    UNKNOWN_ELEMENTS));
        if (count > 0)
            return isTooClose(needPercent) ? Reading.atMost(count, tooClose) : Reading.exact(count);
        if (lacksSync) return Reading.between(0, 0, 1, need + " so far, but " + NO_SYNC);
        if (!memory.rising().isEmpty())
            return Reading.between(
                    0, 0, 1, need + " so far, but its memory was still rising, so raise lasts");
        return switch (MemoryModel.fit(needPercent / 100)) {
            case FITS -> Reading.exact(0);
            case TOO_CLOSE -> Reading.between(0, 0, 1, tooClose);
            case EXCEEDS -> Reading.between(0, 1, Double.POSITIVE_INFINITY, need);
        };
    }

    private static boolean exceeds(double percent) {
        return MemoryModel.fit(percent / 100) == MemoryModel.Fit.EXCEEDS;
    }

    /// A single unfinished sync may only have been cut off by a fault or by the end of the run.
    private static boolean hasOnlyFailedSyncs(List<Metric> metrics) {
        double unfinished = MetricId.UNFINISHED_FULL_SYNCS.find(metrics).orElse(0);
        return unfinished > 1 && unfinished >= MetricId.FULL_SYNCS.find(metrics).orElse(0);
    }
}
