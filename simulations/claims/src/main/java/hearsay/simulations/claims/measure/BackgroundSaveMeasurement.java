package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures the duration, client latency and extra memory of a BGSAVE while a client writes at full
/// speed.
final class BackgroundSaveMeasurement implements Measurement {

    private static final double MB = 1024 * 1024;

    private final int keyCount;

    BackgroundSaveMeasurement(int scalePercent) {
        keyCount = 10_000 * scalePercent;
    }

    @Override
    public String title() {
        return "BGSAVE of %,d keys while a client sets them at full speed".formatted(keyCount);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) throws InterruptedException {
        node.populate(keyCount, i -> List.of("SET", "key:" + i, "value:" + i));
        try (var load = new OverwriteLoad(node.port(), keyCount);
                var probe = new PingLatencyProbe(node.port())) {
            load.awaitWarmUp();
            probe.takeLongestMillis();
            readings.add("ms to save", Stopwatch.timeMillis(node::backgroundSave));
            readings.add("ms that a client waited at most", probe.takeLongestMillis());
            readings.add("MB more", node.infoNumber("persistence", "rdb_last_cow_size") / MB);
        }
    }
}
