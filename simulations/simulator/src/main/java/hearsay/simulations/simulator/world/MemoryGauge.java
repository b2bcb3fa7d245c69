package hearsay.simulations.simulator.world;

import hearsay.gossip.version.Difference;
import hearsay.node.parts.Footprint;
import hearsay.node.parts.NodeComponents;
import hearsay.node.server.Dataset;
import hearsay.simulations.simulator.world.memory.MemoryModel;
import hearsay.simulations.simulator.world.memory.MemoryUse;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Applies the [MemoryModel] to one modelled process.
final class MemoryGauge {

    /// A node does its background work in ticks, so a child may end this much before its time.
    private static final long TICK_NANOS = 100_000_000;

    /// jemalloc keeps freed pages resident for up to this long (`dirty_decay_ms`).
    private static final long DECAY_NANOS = 10_000_000_000L;

    /// The state in which a child was first seen.
    ///
    /// @param freedBuffers were freed just before the fork, as in a sync loop. The child holds
    ///   their pages, so the parent cannot reuse them without a copy
    private record Start(
            int forkNumber, long nanos, long storedKeys, long buffers, long freedBuffers) {}

    private final NodeComponents node;
    private final DataPlan plan;
    private final long bandwidth;
    private Footprint footprint;
    private long nowNanos;
    private MemoryUse use = MemoryUse.NONE;
    private Start start = new Start(0, 0, 0, 0, 0);
    private long recentPeakBuffers;
    private long recentPeakNanos;
    private Dataset.@Nullable Fork child;
    private int killedForkNumber = -1;

    /// @param bandwidth of the machine in bytes per second; 0 for no limit
    MemoryGauge(NodeComponents node, DataPlan plan, long bandwidth) {
        this.node = node;
        this.plan = plan;
        this.bandwidth = bandwidth == 0 ? Long.MAX_VALUE : bandwidth;
        footprint = Footprint.of(node);
    }

    /// Takes a sample, to which the other methods refer.
    MemoryUse read(long nanos) {
        boolean wasSwapping = isSwapping();
        nowNanos = nanos;
        footprint = Footprint.of(node);
        child = footprint.child().filter(fork -> fork.number() != killedForkNumber).orElse(null);
        if (buffers() >= recentPeakBuffers || nanos - recentPeakNanos > DECAY_NANOS) {
            recentPeakBuffers = buffers();
            recentPeakNanos = nanos;
        }
        if (child != null && child.number() != start.forkNumber) {
            long freed = recentPeakBuffers - buffers();
            start = new Start(child.number(), nanos, footprint.storedKeys(), buffers(), freed);
            recentPeakBuffers = buffers();
        }
        long second = isSwapping() ? footprint.loadingBytes() : 0;
        long data = footprint.dataBytes() - second;
        var master = node.replication().master();
        // Both data sets were complete for a moment, which lay between two samples.
        if (wasSwapping && !isSwapping() && master != null && master.isUp()) {
            second = data;
            data = use.data();
        }
        long copies = child == null ? 0 : copies(child, 1);
        use = MemoryModel.use(data, second, plan.fragmentation(), buffers(), copies);
        return use;
    }

    /// Returns whether memory may still rise because of a snapshot, a load or a replica that lags.
    boolean isWorking() {
        return child != null || isSwapping() || waitingBytes() > 0;
    }

    /// Returns the bytes of the replication stream that wait for a replica.
    long waitingBytes() {
        return footprint.replicaBufferBytes() + footprint.syncBufferBytes();
    }

    boolean hasChild() {
        return child != null;
    }

    /// Frees the child's pages at once, although a stalled node learns of its death only later.
    void onChildKilled() {
        killedForkNumber = start.forkNumber;
    }

    /// See [hearsay.simulations.simulator.world.memory.MemoryReport.Kill#work].
    String work() {
        if (child == null)
            return use.secondDataSet() > 0 || node.storage().isLoading() ? "a load" : "";
        if (isSyncing()) return "a full sync";
        return node.storage().isSaving() ? "a background save" : "an AOF rewrite";
    }

    /// Estimates the peak of the current work, if memory goes on growing as it has so far.
    OptionalLong estimateNeed() {
        return estimateNeed(1);
    }

    /// Returns [#estimateNeed()] with only the copies that are certain.
    OptionalLong estimateLeastNeed() {
        return estimateNeed(plan.certainCopyShare());
    }

    private OptionalLong estimateNeed(double copyShare) {
        if (use.secondDataSet() > 0) {
            long both = use.data() + Math.max(use.data(), use.secondDataSet());
            return OptionalLong.of(total(both, buffersAfterLoad(), use.copyOnWrite()));
        }
        if (child == null && footprint.syncBufferBytes() > 0)
            return OptionalLong.of(total(Math.max(plan.size(), use.data()), buffersAfterLoad(), 0));
        if (child == null) return OptionalLong.empty();
        var rates = plan.rates();
        long size = child.dataBytes();
        long rate = isSyncing() ? Math.min(rates.transfer(), bandwidth) : Long.MAX_VALUE;
        Duration life = DataPlan.time(size, Math.min(rates.snapshot(), rate));
        long elapsed = nowNanos - start.nanos - DataPlan.time(size, rates.fork()).toNanos();
        if (elapsed <= 0 || elapsed > life.toNanos() + TICK_NANOS) return OptionalLong.empty();
        double scale = Math.max(1, (double) life.toNanos() / elapsed);
        long atExit = extrapolate(size, scale, Math.round(copyShare * copies(child, scale)));
        if (!isSyncing()) return OptionalLong.of(atExit);
        // The output buffer keeps growing while the replica loads.
        double loadScale = (double) DataPlan.time(size, rates.load()).toNanos() / elapsed;
        return OptionalLong.of(Math.max(atExit, extrapolate(size, scale + loadScale, 0)));
    }

    /// A replica that buffers the stream does so until it has loaded the snapshot.
    private long buffersAfterLoad() {
        long buffered = footprint.syncBufferBytes();
        if (buffered == 0) return use.buffers();
        long stream = Math.round(plan.fullSyncTime().toMillis() / 1e3 * plan.writes());
        long atEnd = Math.min(stream, node.replication().syncBufferLimit());
        return use.buffers() + Math.max(0, atEnd - buffered);
    }

    private long extrapolate(long sizeAtFork, double scale, long copies) {
        return total(
                grow(sizeAtFork, use.data(), scale),
                grow(start.buffers, use.buffers(), scale),
                copies);
    }

    private static long grow(long first, long current, double scale) {
        return Math.max(current, first + Math.round((current - first) * scale));
    }

    private long total(long data, long buffers, long copies) {
        return MemoryModel.use(data, 0, plan.fragmentation(), buffers, copies).total();
    }

    private boolean isSyncing() {
        // With a sync through a file, the stream is buffered during an ordinary save.
        return node.replication().replicas().isSyncing()
                || (node.storage().isSaving() && footprint.replicaBufferBytes() > 0);
    }

    private boolean isSwapping() {
        return footprint.loadingBytes() > 0
                && (footprint.declaredBytes() > 0 || footprint.storedKeys() > 0);
    }

    /// Declared writes are older than the scenario, so they have already filled the backlog.
    private long buffers() {
        long backlog = footprint.backlogBytes();
        if (backlog > 0 && plan.writes() > 0)
            backlog = Math.max(backlog, node.server().settings().replication().backlogSize());
        return backlog
                + footprint.replicaBufferBytes()
                + footprint.syncBufferBytes()
                + otherBuffers();
    }

    private long otherBuffers() {
        var memory = node.server().memory();
        return memory.clientBytes() + memory.aofBufferBytes();
    }

    /// @param scale multiplies the time and the writes since the fork
    private long copies(Dataset.Fork fork, double scale) {
        return start.freedBuffers + copiedData(fork, scale);
    }

    private long copiedData(Dataset.Fork fork, double scale) {
        double heldShare = plan.size() == 0 ? 0 : (double) footprint.declaredBytes() / plan.size();
        OptionalLong measured = plan.shape().copyOnWrite();
        if (measured.isPresent()) {
            long life = DataPlan.time(fork.dataBytes(), plan.rates().snapshot()).toNanos();
            double progress = scale * (nowNanos - start.nanos + TICK_NANOS) / Math.max(1, life);
            double perSave = measured.getAsLong() * heldShare;
            double most = Math.max(perSave, fork.dataBytes() * plan.fragmentation());
            return Math.round(Math.min(perSave * progress, most));
        }
        double declaredWrites = plan.writeRate() * fork.declaredWriteMillis() / 1e3;
        double storedKeys = (double) start.storedKeys;
        double touched =
                plan.touchedKeys(heldShare, scale * declaredWrites)
                        + MemoryModel.touchedKeys(storedKeys, scale * fork.storedWrites());
        double keys = heldShare * plan.keys() + storedKeys;
        return node.server()
                        .settings()
                        .server()
                        .version()
                        .has(Difference.SMALL_KEY_IS_ONE_ALLOCATION)
                ? MemoryModel.copyOnWriteWithEmbedding(fork.dataBytes(), keys, touched)
                : MemoryModel.copyOnWrite(fork.dataBytes(), keys, touched);
    }
}
