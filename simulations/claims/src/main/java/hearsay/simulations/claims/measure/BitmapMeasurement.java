package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures a bitmap with one bit for each user who visited on a given day.
final class BitmapMeasurement implements Measurement {

    private static final int VISIT_COUNT = 20_000;
    private static final double MB = 1_000_000;

    private final int userCount;

    BitmapMeasurement(int scalePercent) {
        userCount = 100_000 * scalePercent;
    }

    @Override
    public String title() {
        return "a bitmap for %,d users".formatted(userCount);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        node.call("SETBIT", "day", Integer.toString(userCount - 1), "1");
        node.populate(
                VISIT_COUNT, i -> List.of("SETBIT", "day", ShuffledScores.score(i) % userCount, 1));
        for (int i = 0; i < 200; i++) node.call("BITCOUNT", "day"); // warm-up
        double bytes = node.callForNumber("STRLEN", "day");
        readings.add("millions of users", userCount / 1e6);
        readings.add("MB for a day", bytes / MB);
        readings.add("MB for each million users", bytes / userCount);
        readings.add("ms to count them", Stopwatch.timeMillis(() -> node.call("BITCOUNT", "day")));
    }
}
