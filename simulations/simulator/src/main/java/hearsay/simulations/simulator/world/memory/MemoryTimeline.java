package hearsay.simulations.simulator.world.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// The highest memory use of one node in each interval of a run. The intervals widen as the run
/// goes on, so that a long run needs no more space than a short one.
public final class MemoryTimeline {

    private static final int MAX_INTERVALS = 2000;

    private final String node;
    private final OptionalLong limit;
    private final long startNanos;
    private final List<MemoryUse> peaks = new ArrayList<>();
    private long intervalNanos = 100_000_000;
    private MemoryUse peak = MemoryUse.NONE;

    public MemoryTimeline(String node, OptionalLong limit, long startNanos) {
        this.node = node;
        this.limit = limit;
        this.startNanos = startNanos;
    }

    public String node() {
        return node;
    }

    public OptionalLong limit() {
        return limit;
    }

    public MemoryUse peak() {
        return peak;
    }

    /// Returns the peak in percent of the limit, or 0 without a limit.
    public double peakPercent() {
        return peakPercentWith(1);
    }

    /// Returns [#peakPercent()] with only a share of the copy-on-write.
    public double peakPercentWith(double copyShare) {
        return limit.isPresent() ? 100.0 * peak.totalWith(copyShare) / limit.getAsLong() : 0;
    }

    /// Adds a sample that is not older than the previous one.
    public void add(long nanos, MemoryUse use) {
        while (indexOf(nanos) >= MAX_INTERVALS) widenIntervals();
        while (peaks.size() <= indexOf(nanos)) peaks.add(use);
        peaks.add(larger(peaks.removeLast(), use));
        peak = larger(peak, use);
    }

    /// Returns the highest use in the intervals that overlap this time.
    public MemoryUse peakBetween(long fromNanos, long untilNanos) {
        int last = peaks.size() - 1;
        int from = Math.clamp(indexOf(fromNanos), 0, last);
        int to = Math.clamp(indexOf(untilNanos - 1), from, last);
        return peaks.subList(from, to + 1).stream().reduce(MemoryUse.NONE, MemoryTimeline::larger);
    }

    private long indexOf(long nanos) {
        return (nanos - startNanos) / intervalNanos;
    }

    private void widenIntervals() {
        List<MemoryUse> old = List.copyOf(peaks);
        peaks.clear();
        for (int i = 0; i < old.size(); i += 2)
            peaks.add(larger(old.get(i), old.get(Math.min(i + 1, old.size() - 1))));
        intervalNanos *= 2;
    }

    private static MemoryUse larger(MemoryUse first, MemoryUse second) {
        return second.total() > first.total() ? second : first;
    }
}
