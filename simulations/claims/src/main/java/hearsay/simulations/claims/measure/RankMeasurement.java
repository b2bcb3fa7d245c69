package hearsay.simulations.claims.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/// Measures the node's CPU time for ZADD and ZRANK, by the size of the sorted set.
public final class RankMeasurement implements Measurement {

    private static final int PIPELINE_DEPTH = 200;
    private static final int REQUEST_COUNT = 400_000;

    private final List<Integer> sizes = new ArrayList<>();

    public RankMeasurement(int scalePercent) {
        for (int size = 10_000; size <= 100_000 * scalePercent; size *= 10) sizes.add(size);
    }

    @Override
    public String title() {
        return "CPU time per command in microseconds, over all of the node's threads";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        try (var pipeline = new CommandPipeline(node.port(), PIPELINE_DEPTH)) {
            populate(pipeline, "warm", 20_000);
            warmUp(pipeline, "warm", 20_000);
            int filled = 0;
            for (int size : sizes) {
                readings.reportStep("a sorted set of " + size);
                int from = Math.max(filled, size - REQUEST_COUNT);
                for (int i = filled; i < from; i++) add(pipeline, "sorted", i);
                pipeline.drain();
                IntConsumer insert = i -> add(pipeline, "sorted", from + i);
                IntConsumer rank =
                        i ->
                                pipeline.send(
                                        "ZRANK", "sorted", member(ShuffledScores.score(i) % size));
                // A score update removes the member at one position and inserts it at another.
                IntConsumer update =
                        i -> {
                            int member = ShuffledScores.score(i) % size;
                            pipeline.send(
                                    "ZADD",
                                    "sorted",
                                    Integer.toString(ShuffledScores.score(member + i)),
                                    member(member));
                        };
                IntConsumer range =
                        i -> {
                            var index = Integer.toString(ShuffledScores.score(i) % size);
                            pipeline.send("ZRANGE", "sorted", index, index);
                        };
                readings.add(
                        "ZADD at " + size, measureCpuMicros(node, pipeline, size - from, insert));
                readings.add(
                        "ZRANK at " + size, measureCpuMicros(node, pipeline, REQUEST_COUNT, rank));
                readings.add(
                        "ZADD again at " + size,
                        measureCpuMicros(node, pipeline, REQUEST_COUNT, update));
                readings.add(
                        "ZRANGE at " + size,
                        measureCpuMicros(node, pipeline, REQUEST_COUNT, range));
                filled = size;
            }
        }
    }

    private static double measureCpuMicros(
            MeasuredNode node, CommandPipeline pipeline, int count, IntConsumer command) {
        double before = node.cpuSeconds();
        for (int i = 0; i < count; i++) command.accept(i);
        pipeline.drain();
        return (node.cpuSeconds() - before) / count * 1e6;
    }

    private static void populate(CommandPipeline pipeline, String key, int count) {
        for (int i = 0; i < count; i++) add(pipeline, key, i);
    }

    private static void warmUp(CommandPipeline pipeline, String key, int size) {
        for (int i = 0; i < 10 * size; i++) {
            pipeline.send("ZRANK", key, member(i % size));
            pipeline.send("ZADD", key, Integer.toString(ShuffledScores.score(i)), member(i % size));
            pipeline.send("ZRANGE", key, Integer.toString(i % size), Integer.toString(i % size));
        }
        pipeline.drain();
    }

    private static void add(CommandPipeline pipeline, String key, int i) {
        pipeline.send("ZADD", key, Integer.toString(ShuffledScores.score(i)), member(i));
    }

    private static String member(int i) {
        return "member:" + i;
    }
}
