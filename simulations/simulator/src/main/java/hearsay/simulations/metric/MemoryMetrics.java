package hearsay.simulations.metric;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.check.Readings;
import hearsay.simulations.memory.MemoryModel;
import hearsay.simulations.memory.MemoryReport;
import java.util.ArrayList;
import java.util.List;

/// The metrics of a run's memory. Their ranges include the error of the model.
public final class MemoryMetrics {

    private static final double BYTES_PER_MB = 1 << 20;

    private static final String NO_SYNC = "no full sync finished, and one that does may need more";

    private MemoryMetrics() {}

    /// @param others the run's metrics of full syncs
    /// @param growth the factor by which the data would grow if it had room, or else 1
    public static List<Metric> of(MemoryReport memory, List<Metric> others, double growth) {
        if (memory.nodes().isEmpty()) return List.of();
        boolean lacksSync = hasOnlyFailedSyncs(others);
        List<Metric> metrics = new ArrayList<>();
        metrics.add(MetricId.PEAK_MEMORY.of(peak(peakBytes(memory) / BYTES_PER_MB, lacksSync)));
        metrics.add(MetricId.RISING_MEMORY.of(memory.rising().size()));
        if (memory.nodes().stream().noneMatch(node -> node.limit().isPresent())) return metrics;
        double peakPercent = memory.fullestFirst().getFirst().peakPercent();
        metrics.add(MetricId.PEAK_MEMORY_SHARE.of(peak(peakPercent, lacksSync)));
        double needPercent =
                memory.kills().stream()
                                .mapToDouble(kill ->
                                        kill.need().isPresent()
                                                ? 100.0 * kill.need().orElseThrow() / kill.limit()
                                                : Double.POSITIVE_INFINITY)
                                .max()
                                .orElse(peakPercent)
                        * growth;
        metrics.add(MetricId.OOM_KILLS.of(kills(memory, needPercent, lacksSync)));
        if ((growth > 1 || !memory.kills().isEmpty()) && Double.isFinite(needPercent))
            metrics.add(MetricId.MEMORY_NEED.of(needPercent));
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

    private static Reading peak(double seen, boolean lacksSync) {
        return lacksSync
                ? Reading.atLeast(seen, NO_SYNC)
                : Reading.between(
                        seen, seen, seen / (1 - MemoryModel.MARGIN), "it is too close to tell");
    }

    /// Near its limit, a real server may be killed where the model is not, and the reverse. The
    /// range covers that first kill, and not what would follow from it.
    private static Reading kills(MemoryReport memory, double needPercent, boolean lacksSync) {
        int count = memory.kills().size();
        String need = describeNeed(needPercent);
        String tooClose =
                "%s, which is too close to tell, because the model may be off by %s %%"
                        .formatted(need, Math.round(100 * MemoryModel.MARGIN));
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

    /// A single unfinished sync may only have been cut off by a fault or by the end of the run.
    private static boolean hasOnlyFailedSyncs(List<Metric> metrics) {
        double unfinished = MetricId.UNFINISHED_FULL_SYNCS.find(metrics).orElse(0);
        return unfinished > 1 && unfinished >= MetricId.FULL_SYNCS.find(metrics).orElse(0);
    }
}
