package hearsay.simulations.simulator.judge.recovery;

import java.util.Arrays;

/// One number for each tick of world time. Ranges exclude their end, and unset ticks are 0.
public final class Series {
    public static final long TICK_NANOS = 100_000_000;
    static final int TICKS_PER_SECOND = 10;

    private long[] values = {};

    public static int tickOf(long nanos) {
        return (int) Math.min(Integer.MAX_VALUE, nanos / TICK_NANOS);
    }

    public long get(int tick) {
        return tick >= 0 && tick < values.length ? values[tick] : 0;
    }

    public long sum(int from, int until) {
        long sum = 0;
        for (int tick = from; tick < until; tick++) sum += get(tick);
        return sum;
    }

    public long max(int from, int until) {
        long max = 0;
        for (int tick = from; tick < until; tick++) max = Math.max(max, get(tick));
        return max;
    }

    public long total() {
        return sum(0, values.length);
    }

    /// Returns the tick after the last one that is not 0.
    int end() {
        int end = values.length;
        while (end > 0 && values[end - 1] == 0) end--;
        return end;
    }

    public void add(int tick, long amount) {
        if (tick >= values.length) values = Arrays.copyOf(values, 2 * tick + 1);
        values[tick] += amount;
    }

    Series times(int factor) {
        var product = new Series();
        product.values = Arrays.stream(values).map(value -> value * factor).toArray();
        return product;
    }

    void raise(int tick, long value) {
        add(tick, Math.max(0, value - get(tick)));
    }
}
