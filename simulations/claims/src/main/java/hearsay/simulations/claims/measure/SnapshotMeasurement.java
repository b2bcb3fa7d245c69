package hearsay.simulations.claims.measure;

import java.util.List;
import java.util.Locale;

/// Measures saving and loading many keys, and the effect of background saves on clients that write
/// at full speed.
public final class SnapshotMeasurement implements Measurement {

    private static final double MB = 1024 * 1024;

    private final int keyCount;

    public SnapshotMeasurement(int scalePercent) {
        keyCount = 50_000 * scalePercent;
    }

    @Override
    public String title() {
        return String.format(
                Locale.ROOT,
                "%,d keys of all types; a client sets keys at full speed while they are written in the background",
                keyCount);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) throws InterruptedException {
        node.populate(keyCount, i -> List.of(createCommand(i)));
        readings.reportStep("SAVE");
        readings.add(
                "SAVE: keys per second",
                1000 * (keyCount / Stopwatch.timeMillis(() -> node.call("SAVE"))));
        readings.reportStep("restarting and loading");
        readings.add("start: keys loaded per second", keyCount / node.restartAndGetLoadSeconds());
        measureUnderLoad(
                node,
                readings,
                "BGSAVE after the start",
                node::backgroundSave,
                "rdb_last_cow_size");
        node.enableAof("everysec");
        measureUnderLoad(node, readings, "BGREWRITEAOF", node::rewriteAof, "aof_last_cow_size");
        node.call("CONFIG", "SET", "appendonly", "no");
        measureUnderLoad(node, readings, "BGSAVE later", node::backgroundSave, "rdb_last_cow_size");
    }

    /// Returns the command that creates key `i`, cycling through short strings, integers with a
    /// TTL, and small hashes, lists, sets and sorted sets.
    private static String[] createCommand(int i) {
        var key = "key:" + i;
        return switch (i % 6) {
            case 0 -> new String[] {"SET", key, "value:" + i};
            case 1 -> new String[] {"SET", key, "" + i, "EX", "86400"};
            case 2 -> new String[] {"HSET", key, "name", "user:" + i, "age", "" + i % 100};
            case 3 -> new String[] {"RPUSH", key, "first:" + i, "second", "" + i};
            case 4 -> new String[] {"SADD", key, "red", "green", "member:" + i};
            default -> new String[] {"ZADD", key, "1", "one", "2.5", "member:" + i};
        };
    }

    /// Runs `work` while one client writes continuously and another measures PING latency.
    ///
    /// @param memoryField the INFO field with the extra memory that the work needed
    private void measureUnderLoad(
            MeasuredNode node, Readings readings, String name, Runnable work, String memoryField)
            throws InterruptedException {
        readings.reportStep(name);
        try (var load = new OverwriteLoad(node.port(), keyCount);
                var probe = new PingLatencyProbe(node.port());
                var stallDetector = new StallDetector()) {
            load.awaitWarmUp();
            probe.takeLongestMillis();
            stallDetector.takeMaxDelayMillis();
            long writesBefore = load.writeCount();
            double seconds = Stopwatch.timeMillis(work) / 1000;
            readings.add(name + ": seconds", seconds);
            readings.add(
                    "  SETs per second meanwhile", (load.writeCount() - writesBefore) / seconds);
            readings.add("  longest wait of another client, ms", probe.takeLongestMillis());
            readings.add(
                    "  longest wait of a thread that only sleeps, ms",
                    stallDetector.takeMaxDelayMillis());
        }
        readings.add("  extra memory, MB", node.infoNumber("persistence", memoryField) / MB);
    }
}
