package hearsay.simulations.simulator.world.disk;

import java.util.ArrayDeque;

/// A file's size over time, used to model the operating system's writeback of old dirty data.
final class FileSizeHistory {

    /// Samples within this interval are merged, so that a long run needs no more memory than a
    /// short one.
    private static final long RESOLUTION_NANOS = 100_000_000;

    private record Point(long nanos, int size) {}

    private final ArrayDeque<Point> points = new ArrayDeque<>(2);

    void recordGrowth(long nanos, int size) {
        var last = points.peekLast();
        if (last != null && last.nanos() / RESOLUTION_NANOS == nanos / RESOLUTION_NANOS)
            points.removeLast();
        points.addLast(new Point(nanos, size));
    }

    /// Records a truncation.
    void recordTruncation(int size) {
        Point first = null;
        while (!points.isEmpty() && points.getLast().size() > size) first = points.removeLast();
        if (first != null) points.addLast(new Point(first.nanos(), size));
    }

    /// Returns the size that the file had definitely reached at that time, and discards the samples
    /// up to then.
    int pollSizeAt(long nanos) {
        int size = 0;
        while (!points.isEmpty() && points.getFirst().nanos() <= nanos) {
            size = points.removeFirst().size();
        }
        return size;
    }
}
