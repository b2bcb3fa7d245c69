package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures how long a node takes to load the same data from each kind of file.
final class LoadTimeMeasurement implements Measurement {

    private final int keyCount;

    LoadTimeMeasurement(int scalePercent) {
        keyCount = 5_000 * scalePercent;
    }

    @Override
    public String title() {
        return "milliseconds to load %,d counters".formatted(keyCount);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) throws InterruptedException {
        node.enableAof("everysec");
        node.call("CONFIG", "REWRITE");
        node.populate(3 * keyCount, i -> List.of("INCR", "visits:" + i % keyCount));
        readings.reportStep("restarting");
        double commandFileMillis = node.restartAndGetLoadSeconds() * 1000;
        node.rewriteAof();
        readings.reportStep("restarting after BGREWRITEAOF");
        double snapshotFileMillis = node.restartAndGetLoadSeconds() * 1000;
        readings.add("ms from a file of commands", commandFileMillis);
        readings.add("ms from a file that begins with a snapshot", snapshotFileMillis);
        readings.add("times as long", commandFileMillis / snapshotFileMillis);
    }
}
