package hearsay.simulations.console.statistics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The values of one quantity over many seeds.
public final class Distribution {

    /// The value for one seed.
    public record Point(double value, long seed) {}

    private final List<Point> points = new ArrayList<>();

    public void add(double value, long seed) {
        points.add(new Point(value, seed));
    }

    /// @throws IllegalArgumentException if there are no values
    public Sample sample() {
        return Sample.of(points, Point::value);
    }

    /// Returns the points in ascending order, with ties ordered by seed.
    public List<Point> sorted() {
        points.sort(Comparator.comparingDouble(Point::value).thenComparingLong(Point::seed));
        return List.copyOf(points);
    }

    /// Returns the largest value, with the lowest seed that has it.
    public Point max() {
        return Collections.min(
                points,
                Comparator.comparingDouble(Point::value).reversed().thenComparingLong(Point::seed));
    }

    public boolean isConstant() {
        return points.stream().allMatch(point -> point.value == points.getFirst().value);
    }
}
