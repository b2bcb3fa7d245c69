package hearsay.client.routing;

import hearsay.client.connection.Reply;
import hearsay.gossip.routing.HashSlot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Splits a multi-slot request into one request per slot, sends them together, and merges the
/// replies: values in key order, counts summed.
final class ScatterGather {

    /// The merge strategy for a command's replies, which also determines the number of arguments
    /// per key.
    private enum MergeStrategy {
        MERGE_VALUES,
        SUM_COUNTS,
        OK;

        int argsPerKey() {
            return this == OK ? 2 : 1;
        }
    }

    private final byte[][] args;
    private final MergeStrategy strategy;

    /// The argument indexes of the keys, grouped by slot.
    private final Map<Integer, List<Integer>> keyIndexesBySlot = new TreeMap<>();

    private ScatterGather(byte[][] args, MergeStrategy strategy) {
        this.args = args;
        this.strategy = strategy;
        for (int i = 1; i < args.length; i += strategy.argsPerKey())
            keyIndexesBySlot.computeIfAbsent(HashSlot.of(args[i]), _ -> new ArrayList<>()).add(i);
    }

    /// @param pipeline an empty pipeline
    /// @throws IllegalArgumentException if the request cannot be split
    static CompletionStage<Reply> send(Pipeline pipeline, RequestOptions options, byte[]... args) {
        var strategy = strategyOf(args);
        if (args.length < 2 || (args.length - 1) % strategy.argsPerKey() != 0)
            throw new IllegalArgumentException(
                    "wrong number of arguments for " + toUpperCase(args[0]));
        return new ScatterGather(args, strategy).send(pipeline, options);
    }

    private static MergeStrategy strategyOf(byte[][] args) {
        var command = args.length == 0 ? "" : toUpperCase(args[0]);
        return switch (command) {
            case "MGET" -> MergeStrategy.MERGE_VALUES;
            case "MSET" -> MergeStrategy.OK;
            case "DEL", "UNLINK", "EXISTS", "TOUCH" -> MergeStrategy.SUM_COUNTS;
            default -> throw new IllegalArgumentException(command + " cannot be split by slot");
        };
    }

    private CompletionStage<Reply> send(Pipeline pipeline, RequestOptions options) {
        keyIndexesBySlot.forEach(
                (slot, keyIndexes) -> pipeline.add(options.inSlot(slot), subRequest(keyIndexes)));
        return pipeline.send().thenApply(this::gather);
    }

    private byte[][] subRequest(List<Integer> keyIndexes) {
        var part = new byte[1 + keyIndexes.size() * strategy.argsPerKey()][];
        int next = 0;
        part[next++] = args[0];
        for (int keyIndex : keyIndexes)
            for (int i = 0; i < strategy.argsPerKey(); i++) part[next++] = args[keyIndex + i];
        return part;
    }

    private Reply gather(List<Pipeline.Result> results) {
        var failure = combinedFailure(results);
        if (failure != null) throw failure;
        for (var result : results) if (result.reply() instanceof Reply.Failure error) return error;
        return switch (strategy) {
            case OK -> new Reply.Status("OK");
            case SUM_COUNTS ->
                    new Reply.Int(results.stream().mapToLong(ScatterGather::parseCount).sum());
            case MERGE_VALUES -> mergeValues(results);
        };
    }

    private static long parseCount(Pipeline.Result result) {
        return ((Reply.Int) result.reply()).value();
    }

    private Reply mergeValues(List<Pipeline.Result> results) {
        var values = new Reply[args.length - 1];
        int part = 0;
        for (var keyIndexes : keyIndexesBySlot.values()) {
            var items = results.get(part++).reply().items();
            for (int i = 0; i < keyIndexes.size(); i++)
                values[keyIndexes.get(i) - 1] = items.get(i);
        }
        return new Reply.Array(Arrays.asList(values));
    }

    /// Returns the combined failure, or null. It reports partial execution, such as a DEL that
    /// removed only one of two keys.
    private @Nullable RequestFailed combinedFailure(List<Pipeline.Result> results) {
        RequestFailed first = null;
        boolean maybeExecuted = false;
        int executed = 0;
        int attempts = 0;
        for (var result : results) {
            if (result instanceof Pipeline.Result.Failed(RequestFailed failure)) {
                if (first == null) first = failure;
                maybeExecuted |= failure.maybeExecuted();
                attempts += failure.attempts();
            } else {
                executed++;
            }
        }
        if (first == null) return null;
        var summary =
                executed
                        + " of "
                        + results.size()
                        + " parts were executed; the first that was not: ";
        return new RequestFailed(
                summary + first.getMessage(), maybeExecuted || executed > 0, attempts);
    }

    private static String toUpperCase(byte[] arg) {
        return new String(arg, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }
}
