package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures SETs per second with 50 clients, by `appendfsync` policy.
public final class AofThroughputMeasurement implements Measurement {

    private static final int CLIENT_COUNT = 50;

    /// Number of measured runs per row, after one warm-up run. The median is reported.
    private static final int ROUNDS = 3;

    /// @param policy the value of `appendfsync`; empty to disable the AOF
    private record Row(String policy, int pipelineDepth) {

        @Override
        public String toString() {
            return (policy.isEmpty() ? "appendonly no" : policy) + ", P=" + pipelineDepth;
        }

        private int requestCount() {
            return switch (pipelineDepth) {
                // Enough requests for the JIT compiler to compile the code they use.
                case 1 -> 200_000;
                case 16 -> 600_000;
                default -> 1_500_000;
            };
        }
    }

    private static final List<Row> ROWS =
            List.of(
                    new Row("", 1),
                    new Row("", 16),
                    new Row("", 64),
                    new Row("everysec", 1),
                    new Row("everysec", 16),
                    new Row("everysec", 64),
                    new Row("always", 1),
                    new Row("always", 16));

    private final int scalePercent;

    public AofThroughputMeasurement(int scalePercent) {
        this.scalePercent = scalePercent;
    }

    @Override
    public String title() {
        return "SETs per second; P: pipeline depth of the 50 clients";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        // Disable automatic rewrites, which would distort some runs and not others.
        node.call("CONFIG", "SET", "auto-aof-rewrite-percentage", "0");
        benchmark(node, 1_000_000, 64).run();
        for (var row : ROWS) {
            readings.reportStep(row.toString());
            if (!row.policy().isEmpty()) node.enableAof(row.policy());
            var benchmark = benchmark(node, row.requestCount(), row.pipelineDepth());
            benchmark.run();
            readings.add(row.toString(), benchmark.medianRate(ROUNDS));
        }
    }

    private RedisBenchmark benchmark(MeasuredNode node, int requestCount, int pipelineDepth) {
        var args = List.of("set", "key:__rand_int__", "x".repeat(64));
        return new RedisBenchmark(
                node.port(), requestCount * scalePercent / 100, CLIENT_COUNT, pipelineDepth, args);
    }
}
