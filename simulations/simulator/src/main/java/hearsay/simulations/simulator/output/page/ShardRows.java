package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.time;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.text.SlotText;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.shard.Downtime;
import hearsay.simulations.simulator.judge.shard.RangeHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.run.RunResult;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Writes the availability of each shard as seen by clients. Slots that change their owner get a
/// row of their own.
///
/// Each bucket holds the number of operations that succeeded and the number that were stuck:
/// failed, or pending for longer than [#SLOW_THRESHOLD_NANOS].
final class ShardRows {

    /// Latency threshold above which a client is waiting for a failover rather than for the
    /// network.
    private static final long SLOW_THRESHOLD_NANOS = 200_000_000;

    /// Minimum length of a gap that counts as an outage.
    private static final long MIN_OUTAGE_NANOS = 500_000_000;

    private static final class Shard {
        final String name;
        final int[] succeeded;
        final int[] stuck;
        final Set<Downtime.Period> outages = new LinkedHashSet<>();

        Shard(String name, int buckets) {
            this.name = name;
            succeeded = new int[buckets];
            stuck = new int[buckets];
        }
    }

    private final Buckets buckets;
    private final Map<SlotSet, Shard> shards = new LinkedHashMap<>();
    private final Shard[] bySlot = new Shard[Slot.COUNT];

    private ShardRows(Buckets buckets, List<ShardHistory.Range> ranges) {
        this.buckets = buckets;
        ranges.forEach(range -> add(range.slots()));
        if (shards.isEmpty()) add(SlotSet.ALL);
    }

    static List<JsonObject> of(Buckets buckets, RunResult run) {
        var rows = new ShardRows(buckets, run.shards().ranges());
        rows.count(run.service().requests());
        for (RangeHistory range : run.service().ranges()) {
            Shard shard = rows.bySlot[range.slots().next(0)];
            if (shard != null) shard.outages.addAll(range.downtime().atLeast(MIN_OUTAGE_NANOS));
        }
        return rows.shards.values().stream().map(shard -> toJson(shard, run.clock())).toList();
    }

    private void add(SlotSet slots) {
        String name = SlotText.of(slots);
        var shard = new Shard(name, buckets.count());
        shards.put(slots, shard);
        for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) bySlot[slot] = shard;
    }

    /// Counts operations per shard. Reads count only if the workload has no writes: for a workload
    /// that writes, a shard that serves only reads is not available.
    private void count(List<Request> requests) {
        boolean hasWrites = requests.stream().anyMatch(Request::writes);
        Map<String, Shard> byKey = new HashMap<>(); // never iterated
        for (Request request : requests) {
            if (!request.wasSent() || (hasWrites && !request.writes())) continue;
            Operation operation = request.operation();
            Shard shard = byKey.computeIfAbsent(operation.key(), key -> bySlot[HashSlot.of(key)]);
            if (shard != null) count(operation, shard);
        }
    }

    private void count(Operation operation, Shard shard) {
        long endNanos = Buckets.lastEventNanos(operation);
        if (operation.isOk()) shard.succeeded[buckets.indexOf(endNanos)]++;
        boolean isSlow = endNanos - operation.invokedNanos() > SLOW_THRESHOLD_NANOS;
        if (operation.isOk() && !isSlow) return;
        int from = buckets.indexOf(operation.invokedNanos() + (isSlow ? SLOW_THRESHOLD_NANOS : 0));
        for (int bucket = from; bucket <= buckets.indexOf(endNanos); bucket++)
            shard.stuck[bucket]++;
    }

    private static JsonObject toJson(Shard shard, ScenarioClock clock) {
        var outages =
                shard.outages.stream()
                        .map(outage ->
                                List.of(
                                        time(clock, outage.fromNanos()),
                                        time(clock, outage.untilNanos())));
        return new JsonObject()
                .put("name", shard.name)
                .put("done", shard.succeeded)
                .put("stuck", shard.stuck)
                .put("outages", outages.toList());
    }
}
