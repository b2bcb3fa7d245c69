package hearsay.simulations.live;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.process.ClusterOverview;
import hearsay.simulations.process.ClusterOverview.Row;
import hearsay.simulations.process.LaunchedMember;
import hearsay.simulations.reshard.HashSlotKeys;
import hearsay.simulations.text.SlotText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Runs one [ShardProbe] per shard, where a shard is the slots that a master had when it was first
/// seen. Without cluster mode, a single probe covers all keys.
final class ShardProbes implements AutoCloseable {

    /// The probe key's format. The hash tag in braces selects the slot.
    private static final String KEY_FORMAT = "hearsay:watch:{%s}";

    private static final int CLOSE_TIMEOUT_MILLIS = 300;
    private static final long LAUNCH_GRACE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Path directory;
    private final boolean isClusterMode;
    private final ClientMetrics metrics;
    private final OperationCounter operationCounter;
    private final LongSupplier nanos;
    private final List<ShardProbe> probes = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private SlotSet coveredSlots = SlotSet.EMPTY;
    private volatile boolean isHighLoad;
    private volatile ClusterOverview overview = new ClusterOverview(List.of());

    ShardProbes(Path directory, boolean isClusterMode, ClientMetrics metrics, LongSupplier nanos) {
        this.directory = directory;
        this.isClusterMode = isClusterMode;
        this.metrics = metrics;
        this.nanos = nanos;
        operationCounter = new OperationCounter(metrics, nanos);
    }

    /// Updates the probes with the cluster's current state. Probing does not start while the
    /// cluster is still launching and need not serve yet.
    void update(ClusterOverview current) {
        overview = current;
        if (nanos.getAsLong() < LAUNCH_GRACE_NANOS && !current.isHealthy()) return;
        if (!isClusterMode) {
            if (probes.isEmpty()) begin("0-16383", KEY_FORMAT.formatted(0), this::standaloneMaster);
            return;
        }
        for (Row row : current.rows()) {
            if (!row.isMaster() || row.report().isEmpty()) continue;
            SlotSet uncovered = row.slots().minus(coveredSlots);
            if (uncovered.isEmpty()) continue;
            coveredSlots = coveredSlots.union(uncovered);
            int slot = lastSlot(uncovered);
            String name = SlotText.of(uncovered);
            begin(
                    name,
                    HashSlotKeys.find(KEY_FORMAT, slot),
                    () -> overview.masterOf(slot).map(Row::member));
        }
    }

    private synchronized void begin(String name, String key, ShardProbe.MasterLookup lookup) {
        var probe =
                new ShardProbe(
                        directory,
                        key,
                        metrics.addShard(name),
                        lookup,
                        metrics,
                        operationCounter,
                        nanos);
        probe.setHighLoad(isHighLoad);
        probes.add(probe);
        threads.add(Thread.ofVirtual().name("probe " + name).start(probe));
    }

    /// Switches the higher write rate on or off, so that the user can see a fault's effect on a
    /// busy cluster.
    synchronized void setHighLoad(boolean enabled) {
        isHighLoad = enabled;
        probes.forEach(probe -> probe.setHighLoad(enabled));
    }

    boolean isHighLoad() {
        return isHighLoad;
    }

    /// Returns the last slot, because a reshard takes the first slots away.
    private static int lastSlot(SlotSet slots) {
        for (int slot = Slot.COUNT - 1; ; slot--) if (slots.contains(slot)) return slot;
    }

    /// Returns the master according to the Sentinels or, without any, the node that reports itself
    /// as master.
    private Optional<LaunchedMember> standaloneMaster() {
        Optional<Integer> reportedPort =
                overview.sentinels().stream()
                        .map(Row::masterPort)
                        .filter(port -> port != 0)
                        .findFirst();
        return overview.rows().stream()
                .filter(row ->
                        reportedPort
                                .map(port -> row.member().port() == port)
                                .orElse(row.isMaster()))
                .map(Row::member)
                .findFirst();
    }

    /// Stops the probes and waits briefly for them to delete their keys.
    @Override
    public void close() {
        probes.forEach(ShardProbe::stop);
        try {
            for (Thread thread : threads) thread.join(Duration.ofMillis(CLOSE_TIMEOUT_MILLIS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
