package hearsay.simulations.claims.measure;

import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.util.List;

/// Measures how long other clients wait while one client lists all keys, with KEYS or with SCAN.
final class KeysVersusScanMeasurement implements Measurement {

    private static final int ROUNDS = 3;

    /// Minimum number of keys. With fewer, the delay from KEYS is barely above the noise of a busy
    /// machine.
    private static final int MIN_KEYS = 200_000;

    private final int keyCount;

    KeysVersusScanMeasurement(int scalePercent) {
        keyCount = Math.max(MIN_KEYS, 5_000 * scalePercent);
    }

    @Override
    public String title() {
        return "the longest wait of another client in ms, with %,d keys".formatted(keyCount);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) throws IOException {
        node.populate(keyCount, i -> List.of("SET", "key:" + i, "value:" + i));
        try (var client = node.connect();
                var probe = new PingLatencyProbe(node.port())) {
            scan(client); // warm-up
            client.callForList("KEYS", "*");
            double keysMillis = Double.POSITIVE_INFINITY;
            double scanMillis = Double.POSITIVE_INFINITY;
            // Take the minimum, because other activity on the machine only adds time.
            for (int i = 0; i < ROUNDS; i++) {
                probe.takeLongestMillis();
                client.callForList("KEYS", "*");
                keysMillis = Math.min(keysMillis, probe.takeLongestMillis());
                scan(client);
                scanMillis = Math.min(scanMillis, probe.takeLongestMillis());
            }
            readings.add("ms to wait for KEYS", keysMillis);
            readings.add("ms to wait for SCAN", scanMillis);
            readings.add("times as long", keysMillis / scanMillis);
        }
    }

    /// Scans all keys. SCAN returns a cursor and an array, so a script extracts the cursor.
    private static void scan(RespConnection client) throws IOException {
        String cursor = "0";
        do {
            cursor =
                    client.call(
                            "EVAL",
                            "return redis.call('SCAN', ARGV[1], 'COUNT', 100)[1]",
                            "0",
                            cursor);
        } while (!cursor.equals("0"));
    }
}
