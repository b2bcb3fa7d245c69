package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.judge.recovery.LoadReport;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.judge.recovery.Series;
import hearsay.simulations.simulator.judge.recovery.ShardLoad;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/// The offered, served and useful operations and the backlog of the worst shards, by time bucket.
final class LoadRows {
    private static final int MAX_SHARDS = 3;

    private LoadRows() {}

    static List<JsonObject> of(Buckets buckets, LoadReport load) {
        List<Recovery> findings = load.summary().shards();
        return IntStream.range(0, findings.size())
                .boxed()
                .sorted(Comparator.comparing(findings::get, Recovery.BY_SEVERITY.reversed()))
                .limit(MAX_SHARDS)
                .map(i -> toJson(buckets, load.shards().get(i)))
                .toList();
    }

    private static JsonObject toJson(Buckets buckets, ShardLoad shard) {
        return new JsonObject()
                .put("slot", shard.slot())
                .put("offered", collect(buckets, shard.offered()::sum))
                .put("served", collect(buckets, shard.served()::sum))
                .put("useful", collect(buckets, shard.useful()::sum))
                .put("backlog", collect(buckets, shard.backlog()::max));
    }

    private static List<Long> collect(Buckets buckets, BiFunction<Integer, Integer, Long> ofTicks) {
        int first = Series.tickOf(buckets.fromNanos());
        int width = Series.tickOf(buckets.intervalNanos());
        return IntStream.range(0, buckets.count())
                .mapToObj(i -> ofTicks.apply(first + i * width, first + (i + 1) * width))
                .toList();
    }
}
