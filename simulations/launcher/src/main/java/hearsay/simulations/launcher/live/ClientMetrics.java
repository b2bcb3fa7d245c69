package hearsay.simulations.launcher.live;

import hearsay.simulations.console.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Client-side metrics of a live cluster, in half-second buckets: each shard's availability, each
/// master's operation count and latency, and lost acknowledged writes.
///
/// All times are in nanoseconds since the cluster started. This class is thread-safe.
final class ClientMetrics {

    static final long BUCKET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// Replies slower than this count as a sign of an unhealthy cluster.
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// Interruptions shorter than this do not count as outages.
    private static final long MIN_OUTAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// Number of recent buckets that are sent again, because a late reply may fall into a bucket
    /// that was already sent.
    private static final int RESENT_BUCKETS = 4;

    /// The availability seen by one shard's clients.
    private static final class ShardMetrics {
        String name;
        int[] completed = new int[64];
        int[] stalled = new int[64];
        final List<long[]> outages = new ArrayList<>();
        long failingSinceNanos = -1;

        /// Whether the last write has shown nothing about other clients.
        boolean isUnknown;

        ShardMetrics(String name) {
            this.name = name;
        }
    }

    /// A node's operation count and worst latency in each bucket.
    private static final class NodeMetrics {
        int[] completed = new int[64];
        long[] maxLatencyNanos = new long[64];
    }

    /// A lost acknowledged write.
    private record LostWrite(long nanos, String node, String text) {}

    private final LongSupplier nanos;
    private final long startNanos;
    private final List<ShardMetrics> shards = new ArrayList<>();
    private final Map<String, NodeMetrics> nodes = new LinkedHashMap<>();
    private final List<LostWrite> lostWrites = new ArrayList<>();
    private boolean isLockedOut;

    ClientMetrics(LongSupplier nanos) {
        this.nanos = nanos;
        startNanos = nanos.getAsLong();
    }

    /// @param name the shard's slots, such as `0-5460`
    /// @return the shard's index
    synchronized int addShard(String name) {
        shards.add(new ShardMetrics(name));
        return shards.size() - 1;
    }

    /// @param name the slots that the shard has now; "" if it has none left
    synchronized void rename(int shard, String name) {
        shards.get(shard).name = name;
        if (name.isEmpty()) shards.get(shard).failingSinceNanos = -1;
    }

    private int bucketOf(long time) {
        return (int) Math.max(0, (time - startNanos) / BUCKET_NANOS);
    }

    /// Records an acknowledged write.
    synchronized void recordSuccess(int shard, String node, long from, long until) {
        ShardMetrics shardState = shards.get(shard);
        shardState.completed = ensureCapacity(bucketOf(until), shardState.completed);
        shardState.completed[bucketOf(until)]++;
        if (until - from > SLOW_NANOS) recordStall(shardState, from, until);
        if (shardState.failingSinceNanos >= 0
                && until - shardState.failingSinceNanos >= MIN_OUTAGE_NANOS)
            shardState.outages.add(new long[] {shardState.failingSinceNanos, until});
        shardState.failingSinceNanos = -1;
        shardState.isUnknown = false;
        NodeMetrics nodeState = nodes.computeIfAbsent(node, _ -> new NodeMetrics());
        if (bucketOf(until) >= nodeState.maxLatencyNanos.length)
            nodeState.maxLatencyNanos =
                    Arrays.copyOf(nodeState.maxLatencyNanos, 2 * (bucketOf(until) + 1));
        nodeState.maxLatencyNanos[bucketOf(until)] =
                Math.max(nodeState.maxLatencyNanos[bucketOf(until)], until - from);
    }

    /// While a node refuses the login, the page may not know the master, so its failures are no
    /// outage.
    synchronized void setLockedOut(boolean isRefused) {
        isLockedOut = isRefused;
    }

    /// Forgets the failures that have led up to it, because the end of their outage is not seen.
    synchronized void recordRefusedLogin(int shard) {
        shards.get(shard).failingSinceNanos = -1;
        shards.get(shard).isUnknown = true;
    }

    /// Records a write that was rejected or got no reply.
    synchronized void recordFailure(int shard, long from, long until) {
        if (isLockedOut) {
            recordRefusedLogin(shard);
            return;
        }
        ShardMetrics shardState = shards.get(shard);
        shardState.isUnknown = false;
        recordStall(shardState, from, until);
        if (shardState.failingSinceNanos < 0) shardState.failingSinceNanos = from;
    }

    private void recordStall(ShardMetrics shard, long from, long until) {
        shard.stalled = ensureCapacity(bucketOf(until), shard.stalled);
        for (int i = bucketOf(from); i <= bucketOf(until); i++) shard.stalled[i]++;
    }

    /// Records the number of client operations that a node has executed since it was last polled.
    synchronized void recordOperations(String node, long count) {
        NodeMetrics nodeState = nodes.computeIfAbsent(node, _ -> new NodeMetrics());
        int now = bucketOf(nanos.getAsLong());
        nodeState.completed = ensureCapacity(now, nodeState.completed);
        nodeState.completed[now] += (int) Math.min(count, Integer.MAX_VALUE / 2);
    }

    /// @param time when the lost write was acknowledged
    synchronized void recordLostWrite(long time, String node, String text) {
        lostWrites.add(new LostWrite(time, node, text));
    }

    private static int[] ensureCapacity(int bucket, int[] counts) {
        return bucket < counts.length ? counts : Arrays.copyOf(counts, 2 * (bucket + 1));
    }

    /// Tracks which data one browser page has already received.
    final class MetricsCursor {
        private int until;
        private int sentLostWriteCount;

        /// Returns the buckets that are new or may have changed, as JSON for `probe.js`.
        String nextUpdate() {
            synchronized (ClientMetrics.this) {
                int firstBucket = Math.max(0, until - RESENT_BUCKETS);
                until = bucketOf(nanos.getAsLong());
                String text = toJson(firstBucket, until, sentLostWriteCount).toString();
                sentLostWriteCount = lostWrites.size();
                return text;
            }
        }
    }

    private JsonObject toJson(int firstBucket, int until, int firstLostWrite) {
        var byNode = new JsonObject();
        nodes.forEach((name, node) -> byNode.put(name, toJson(node, firstBucket, until)));
        var lostRows =
                lostWrites.stream()
                        .skip(firstLostWrite)
                        .map(w -> List.of(millis(w.nanos), w.node, w.text));
        return new JsonObject()
                .put("every", millis(BUCKET_NANOS))
                .put("from", millis(startNanos))
                .put("first", firstBucket)
                .put(
                        "shards",
                        shards.stream().map(shard -> toJson(shard, firstBucket, until)).toList())
                .put("nodes", byNode)
                .put("lost", lostRows.toList());
    }

    private static JsonObject toJson(NodeMetrics node, int firstBucket, int until) {
        List<@Nullable Double> maxLatencies = new ArrayList<>();
        for (int i = firstBucket; i < until; i++) {
            long latency = i < node.maxLatencyNanos.length ? node.maxLatencyNanos[i] : 0;
            maxLatencies.add(latency == 0 ? null : TimeUnit.NANOSECONDS.toMicros(latency) / 1000.0);
        }
        return new JsonObject()
                .put("done", slice(node.completed, firstBucket, until))
                .put("longest", maxLatencies);
    }

    private JsonObject toJson(ShardMetrics shard, int firstBucket, int until) {
        List<List<Long>> outages = new ArrayList<>();
        for (long[] outage : shard.outages)
            outages.add(List.of(millis(outage[0]), millis(outage[1])));
        long now = nanos.getAsLong();
        boolean isOut =
                shard.failingSinceNanos >= 0 && now - shard.failingSinceNanos >= MIN_OUTAGE_NANOS;
        if (isOut) outages.add(List.of(millis(shard.failingSinceNanos), millis(now)));
        return new JsonObject()
                .put("name", shard.name)
                .put("done", slice(shard.completed, firstBucket, until))
                .put("stuck", slice(shard.stalled, firstBucket, until))
                .put("outages", outages)
                .put("isOut", isOut)
                .put("isUnknown", shard.isUnknown);
    }

    private static int[] slice(int[] counts, int firstBucket, int until) {
        return IntStream.range(firstBucket, until)
                .map(i -> i < counts.length ? counts[i] : 0)
                .toArray();
    }

    private static long millis(long time) {
        return TimeUnit.NANOSECONDS.toMillis(time);
    }
}
