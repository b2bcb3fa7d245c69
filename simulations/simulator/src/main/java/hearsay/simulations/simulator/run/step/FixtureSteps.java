package hearsay.simulations.simulator.run.step;

import hearsay.simulations.simulator.run.data.DataException;
import hearsay.simulations.simulator.run.data.Dataset;
import hearsay.simulations.simulator.run.data.Dataset.Kind;
import hearsay.simulations.simulator.run.data.DatasetReader;
import hearsay.simulations.simulator.run.data.FixtureWriter;
import hearsay.simulations.simulator.run.step.StepReport.Result;
import hearsay.simulations.simulator.run.step.StepReport.Status;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Runs the steps that write the fixture, and that compare a node's data with what was written.
final class FixtureSteps {
    private static final long MIN_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final StepContext context;
    private final Consumer<Result> onEnd;
    private final Dataset written = new Dataset();
    private int copyCount;
    private long firstWriteNanos;

    FixtureSteps(StepContext context, Consumer<Result> onEnd) {
        this.context = context;
        this.onEnd = onEnd;
    }

    void write(Step step, Step.WriteFixture write, int port) {
        if (copyCount == 0) firstWriteNanos = context.testbed.nanos();
        context.log.hideAll(context.testbed.nanos());
        var writer = new FixtureWriter(context.testbed, port, ++copyCount, write.tag());
        var _ =
                writer.write(write.without())
                        .thenAccept(written::addAll)
                        .thenApply(
                                _ -> result(step, Status.PASSED, describeSkipped(writer.skipped())))
                        .exceptionally(failure ->
                                result(step, Status.FAILED, DataException.describe(failure)))
                        .thenAccept(onEnd);
    }

    private static String describeSkipped(List<String> commands) {
        return commands.isEmpty()
                ? ""
                : "Skipped the parts that begin with " + String.join(", ", commands) + ".";
    }

    void expect(Step step, Step.ExpectFixture expect, int port) {
        attempt(step, expect, port, context.testbed.nanos());
    }

    /// Reading everything is dear, so the pauses between attempts double.
    private void attempt(Step step, Step.ExpectFixture expect, int port, long startNanos) {
        var _ =
                DatasetReader.read(context.testbed, port, FixtureWriter.PREFIX)
                        .thenApply(data -> compare(step, expect, port, data))
                        .exceptionally(failure ->
                                result(step, Status.UNDECIDED, DataException.describe(failure)))
                        .thenAccept(result -> {
                            long takenNanos = result.nanos() - startNanos;
                            long remainingNanos = expect.within().toNanos() - takenNanos;
                            if (result.status() == Status.PASSED || remainingNanos <= 0) {
                                context.log.hideBefore(result.nanos());
                                onEnd.accept(result);
                            } else {
                                context.after(
                                        Math.min(
                                                remainingNanos,
                                                Math.max(MIN_RETRY_NANOS, takenNanos)),
                                        () -> attempt(step, expect, port, startNanos));
                            }
                        });
    }

    private Result compare(Step step, Step.ExpectFixture expect, int port, Dataset data) {
        Map<Kind, Long> delaysMillis = new EnumMap<>(Kind.class);
        delaysMillis.put(Kind.TYPE, 0L);
        delaysMillis.put(Kind.CONTENT, 0L);
        delaysMillis.put(Kind.KEY_EXPIRY, expect.ttlDrift().toMillis());
        delaysMillis.put(
                Kind.CONSUMER_TIME,
                TimeUnit.NANOSECONDS.toMillis(context.testbed.nanos() - firstWriteNanos));
        if (expect.hasFunctions()) delaysMillis.put(Kind.FUNCTION, 0L);
        return data.describeDifferences(written, delaysMillis)
                .map(text ->
                        result(
                                step,
                                Status.FAILED,
                                "%s has other data than was written:\n%s".formatted(port, text)))
                .orElseGet(() -> result(step, Status.PASSED, ""));
    }

    private Result result(Step step, Status status, String detail) {
        return new Result(step, status, context.testbed.nanos(), detail);
    }
}
