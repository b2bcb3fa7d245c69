package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures the throughput of 50 clients without pipelining.
final class ThroughputMeasurement implements Measurement {

    private static final int CLIENT_COUNT = 50;

    private final int requestCount;

    ThroughputMeasurement(int scalePercent) {
        requestCount = 5_000 * scalePercent;
    }

    @Override
    public String title() {
        return "requests a second of %d clients, by redis-benchmark".formatted(CLIENT_COUNT);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        readings.add(
                "SETs a second", measureRate(node, List.of("SET", "key:__rand_int__", "value")));
        readings.add("GETs a second", measureRate(node, List.of("GET", "key:__rand_int__")));
    }

    private double measureRate(MeasuredNode node, List<String> args) {
        new RedisBenchmark(node.port(), requestCount, CLIENT_COUNT, 1, args).run(); // warm-up
        return new RedisBenchmark(node.port(), requestCount, CLIENT_COUNT, 1, args).run();
    }
}
