package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures SETs per second by `appendfsync` policy, with 50 clients and no pipelining.
final class FsyncMeasurement implements Measurement {

    private static final int CLIENT_COUNT = 50;

    private final int requestCount;

    FsyncMeasurement(int scalePercent) {
        requestCount = 2_000 * scalePercent;
    }

    @Override
    public String title() {
        return "SETs per second";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        var args = List.of("set", "key:__rand_int__", "x".repeat(64));
        var benchmark = new RedisBenchmark(node.port(), requestCount, CLIENT_COUNT, 1, args);
        readings.add("no file", benchmark.run());
        for (String policy : List.of("everysec", "always")) {
            readings.reportStep(policy);
            node.enableAof(policy);
            readings.add(policy, benchmark.run());
        }
    }
}
