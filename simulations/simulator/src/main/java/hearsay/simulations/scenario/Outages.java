package hearsay.simulations.scenario;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.check.ClientCall;
import hearsay.simulations.check.History;
import hearsay.simulations.check.Operation;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Computes outages: periods in which clients sent requests to a shard and none was served.
///
/// ```
///   done   asked                                    done
///   ──●──────○─────────○────────○─────────────────────●──
///            |←──────────────── outage ──────────────→|
/// ```
///
/// If clients write, a shard that serves only reads counts as unavailable, so reads are ignored.
public final class Outages {

    /// @param isOngoing true if no client was served afterwards
    /// @param servedNanos the last success before it; -1 if none is known
    /// @param idleNanos the time before its last requests, in which no request tested the shard
    /// @param hasFailures whether a request failed in it
    public record Outage(
            long fromNanos,
            long untilNanos,
            boolean isOngoing,
            long servedNanos,
            long idleNanos,
            boolean hasFailures) {

        Outage(long fromNanos, long untilNanos, boolean isOngoing) {
            this(fromNanos, untilNanos, isOngoing, -1, 0, false);
        }

        public long nanos() {
            return untilNanos - fromNanos;
        }
    }

    /// The invocation, completion and success times of a shard's operations.
    private static final class OperationTimes {
        final LongList invoked = new LongList();
        final LongList ended = new LongList();
        final LongList succeeded = new LongList();

        /// The index in [History#keys] of the shard's first counted key.
        int firstKeyIndex = Integer.MAX_VALUE;

        Outage describe(long served, long from, long until, boolean isOngoing) {
            int next = invoked.countBelow(until);
            if (!isOngoing) next--;
            while (next > 0 && next < invoked.size && ended.values[next - 1] > invoked.values[next])
                next--;
            long lastEnd = next <= 0 ? -1 : ended.values[next - 1];
            long idle =
                    lastEnd < from
                            ? 0
                            : (next < invoked.size ? invoked.values[next] : until) - lastEnd;
            return new Outage(
                    from,
                    until,
                    isOngoing,
                    served,
                    idle,
                    ended.countBelow(until) > ended.countBelow(served + 1));
        }
    }

    private static final class LongList {
        long[] values = new long[64];
        int size;
        int cursor;

        void add(long number) {
            if (size == values.length) values = Arrays.copyOf(values, size * 2);
            values[size++] = number;
        }

        void sort() {
            Arrays.sort(values, 0, size);
        }

        int countBelow(long number) {
            int index = Arrays.binarySearch(values, 0, size, number);
            if (index < 0) return -index - 1;
            while (index > 0 && values[index - 1] == number) index--;
            return index;
        }

        /// Returns how many values are at most the given one. Arguments must be ascending across
        /// calls.
        int countUpTo(long number) {
            while (cursor < size && values[cursor] <= number) cursor++;
            return cursor;
        }
    }

    static final long MIN_ONGOING_NANOS = 500_000_000;

    private Outages() {}

    /// @param shardOf maps a key to its shard, or to null to ignore the key
    /// @return the outages of each shard that received requests, in time order; shards are ordered
    ///   by their first key
    public static <S> Map<S, List<Outage>> of(
            History history, Function<String, @Nullable S> shardOf, long minNanos) {
        Map<S, List<Outage>> outages = new LinkedHashMap<>();
        forEachShard(
                history,
                shardOf,
                (shard, times, end) -> {
                    List<Outage> shardOutages = new ArrayList<>();
                    forEachOutage(
                            times,
                            end,
                            (served, from, until, isOngoing) -> {
                                if (until - from >= minNanos)
                                    shardOutages.add(
                                            times.describe(served, from, until, isOngoing));
                            });
                    outages.put(shard, shardOutages);
                });
        return outages;
    }

    /// Returns the longest outage of any shard, or 0. One that never ended counts up to the end of
    /// the history, unless it is so short that the shard's clients merely stopped first.
    static <S> long longestNanos(History history, Function<String, @Nullable S> shardOf) {
        var longest = new long[1];
        forEachShard(
                history,
                shardOf,
                (shard, times, end) ->
                        forEachOutage(
                                times,
                                end,
                                (served, from, until, isOngoing) -> {
                                    if (!isOngoing || until - from >= MIN_ONGOING_NANOS)
                                        longest[0] = Math.max(longest[0], until - from);
                                }));
        return longest[0];
    }

    @FunctionalInterface
    private interface ShardVisitor<S> {
        /// @param endNanos the completion time of the last operation
        void visit(S shard, OperationTimes times, long endNanos);
    }

    @FunctionalInterface
    private interface OutageVisitor {
        void visit(long servedNanos, long fromNanos, long untilNanos, boolean isOngoing);
    }

    private static <S> void forEachShard(
            History history, Function<String, @Nullable S> shardOf, ShardVisitor<S> visitor) {
        boolean hasWrites = false;
        for (int i = 0; i < history.size() && !hasWrites; i++) hasWrites = history.call(i).writes();
        Map<S, OperationTimes> shards = new LinkedHashMap<>();
        List<@Nullable OperationTimes> timesByKey = new ArrayList<>();
        for (String key : history.keys()) {
            S shard = shardOf.apply(key);
            timesByKey.add(
                    shard == null
                            ? null
                            : shards.computeIfAbsent(shard, ignored -> new OperationTimes()));
        }
        long end = 0;
        for (int i = 0; i < history.size(); i++) {
            OperationTimes times = timesByKey.get(history.keyIndex(i));
            if (times == null || !isCounted(history, i, hasWrites)) continue;
            times.firstKeyIndex = Math.min(times.firstKeyIndex, history.keyIndex(i));
            end = Math.max(end, add(history, i, times));
        }
        long last = end;
        shards.entrySet().stream()
                .filter(shard -> shard.getValue().invoked.size > 0)
                .sorted(Comparator.comparingInt(shard -> shard.getValue().firstKeyIndex))
                .forEach(shard -> visitor.visit(shard.getKey(), shard.getValue(), last));
    }

    private static boolean isCounted(History history, int i, boolean hasWrites) {
        ClientCall call = history.call(i);
        if (hasWrites && !call.writes()) return false;
        return call != ClientCall.MESSAGE && history.client(i) != Operation.READ_BACK;
    }

    /// @return the completion time of the operation, or its invocation time if it never completed
    private static long add(History history, int i, OperationTimes times) {
        long invoked = history.invokedNanos(i);
        long completed = history.completedNanos(i);
        long ended = completed == Operation.NEVER ? invoked : completed;
        times.invoked.add(invoked);
        times.ended.add(ended);
        if (history.reply(i) != null) times.succeeded.add(ended);
        return ended;
    }

    private static void forEachOutage(OperationTimes times, long end, OutageVisitor visitor) {
        times.invoked.sort();
        times.ended.sort();
        times.succeeded.sort();
        long last = -1;
        for (int i = 0; i <= times.succeeded.size; i++) {
            boolean isOngoing = i == times.succeeded.size;
            long next = isOngoing ? end : times.succeeded.values[i];
            int invoked = times.invoked.countUpTo(last);
            boolean hasPending = invoked > times.ended.countUpTo(last);
            long first = invoked < times.invoked.size ? times.invoked.values[invoked] : next;
            long from = hasPending ? last : Math.min(first, next);
            if (next > from) visitor.visit(last, from, next, isOngoing);
            last = next;
        }
    }

    /// Returns the first slot of the key's shard at cluster start, or 0 if the world is not
    /// sharded.
    public static int shardOf(String key, WorldPlan world) {
        if (world.masters() == 1 || !world.isCluster()) return 0;
        return world.shardOf(HashSlot.of(key));
    }
}
