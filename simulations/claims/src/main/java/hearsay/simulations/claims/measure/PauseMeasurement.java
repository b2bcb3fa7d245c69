package hearsay.simulations.claims.measure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Measures the worst latency for other clients while one client works with a lot of data.
public final class PauseMeasurement implements Measurement {

    private static final int PIPELINE_DEPTH = 50;

    /// Time allowed for a command's background work, whose effect on latency shows up a little
    /// later.
    private static final int BACKGROUND_WORK_MILLIS = 2_000;

    private final int keyCount;
    private final int memberCount;

    public PauseMeasurement(int scalePercent) {
        keyCount = 100_000 * scalePercent;
        memberCount = 50_000 * scalePercent;
    }

    @Override
    public String title() {
        return "maximum PING latency in ms, with one PING per millisecond";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) throws InterruptedException {
        try (var pipeline = new CommandPipeline(node.port(), PIPELINE_DEPTH);
                var probe = new PingLatencyProbe(node.port())) {
            warmUp(pipeline);
            probe.takeLongestMillis();
            for (var step : steps(pipeline).entrySet()) {
                readings.reportStep(step.getKey());
                step.getValue().run();
                pipeline.drain();
                Thread.sleep(BACKGROUND_WORK_MILLIS);
                readings.add(step.getKey(), probe.takeLongestMillis());
            }
        }
    }

    private Map<String, Runnable> steps(CommandPipeline pipeline) {
        int half = keyCount / 2;
        Map<String, Runnable> steps = new LinkedHashMap<>();
        steps.put(keyCount + " keys are set", () -> set(pipeline, keyCount, 1));
        steps.put(
                half + " of them are read",
                () -> pipeline.sendAll(half, i -> List.of("GET", "key:" + 2 * i)));
        steps.put(half + " of them are set again", () -> set(pipeline, keyCount, 2));
        steps.put(
                "a set gets " + memberCount + " members",
                () -> pipeline.sendAll(memberCount, i -> List.of("SADD", "set", "member:" + i)));
        steps.put("UNLINK of the set", () -> pipeline.send("UNLINK", "set"));
        steps.put(
                half + " keys are deleted",
                () -> pipeline.sendAll(half, i -> List.of("DEL", "key:" + 2 * i)));
        steps.put("FLUSHALL ASYNC", () -> pipeline.send("FLUSHALL", "ASYNC"));
        steps.put("1000000 keys are set after it", () -> set(pipeline, 1_000_000, 1));
        return steps;
    }

    private static void warmUp(CommandPipeline pipeline) {
        for (int i = 0; i < 300_000; i++) {
            pipeline.send("SET", "warm", "value");
            pipeline.send("SADD", "warmset", "member:" + i % 1000);
        }
        pipeline.call("FLUSHALL");
    }

    private static void set(CommandPipeline pipeline, int count, int step) {
        for (int i = 0; i < count; i += step) pipeline.send("SET", "key:" + i, "value:" + i);
    }
}
