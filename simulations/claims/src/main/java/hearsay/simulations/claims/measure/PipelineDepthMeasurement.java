package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures one client's throughput by pipeline depth.
final class PipelineDepthMeasurement implements Measurement {

    private static final List<Integer> DEPTHS = List.of(1, 10, 100);

    private final int batchCount;

    PipelineDepthMeasurement(int scalePercent) {
        batchCount = 500 * scalePercent;
    }

    @Override
    public String title() {
        return "GETs a second of one client";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        for (int depth : DEPTHS) {
            try (var pipeline = new CommandPipeline(node.port(), depth)) {
                int count = batchCount * depth;
                get(pipeline, count / 5); // warm-up
                double millis = Stopwatch.timeMillis(() -> get(pipeline, count));
                readings.add("GETs a second, " + depth + " at once", 1000 * (count / millis));
            }
        }
        readings.add("times as many", readings.values().getLast() / readings.values().getFirst());
    }

    private static void get(CommandPipeline pipeline, int count) {
        for (int i = 0; i < count; i++) pipeline.send("GET", "key");
        pipeline.drain();
    }
}
