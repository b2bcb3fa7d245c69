package hearsay.simulations.launcher.live;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.text.SlotText;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.reshard.HashSlotKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Runs one [ShardProbe] per shard, where a shard is the slots that a master has now. Without
/// cluster mode, a single probe covers all keys.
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

    /// @param row its index in the metrics
    private record Running(ShardProbe probe, Thread thread, int slot, int row) {}

    private final List<Running> probes = new CopyOnWriteArrayList<>();

    /// The rows of the metrics whose probe was stopped, because its slot has joined another's.
    private final Deque<Integer> freeRows = new ArrayDeque<>();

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
        metrics.setLockedOut(
                current.rows().stream()
                        .anyMatch(row -> row.condition() == NodeStatus.Condition.LOCKED));
        if (nanos.getAsLong() < LAUNCH_GRACE_NANOS && !current.isHealthy()) return;
        if (!isClusterMode) {
            if (probes.isEmpty())
                begin("0-16383", 0, KEY_FORMAT.formatted(0), this::standaloneMaster);
            return;
        }
        List<Row> owners =
                current.rows().stream()
                        .filter(row -> !row.slots().isEmpty())
                        .filter(row ->
                                current.masterOf(lastSlot(row.slots())).equals(Optional.of(row)))
                        .toList();
        List<Row> unprobed = new ArrayList<>();
        for (Row owner : owners) {
            var own =
                    probes.stream()
                            .filter(each -> current.masterOf(each.slot).equals(Optional.of(owner)))
                            .toList();
            if (own.isEmpty()) unprobed.add(owner);
            else {
                metrics.rename(own.getFirst().row, SlotText.of(owner.slots()));
                own.stream().skip(1).forEach(this::retire);
            }
        }
        for (Row owner : unprobed) {
            int slot = lastSlot(owner.slots());
            begin(
                    SlotText.of(owner.slots()),
                    slot,
                    HashSlotKeys.find(KEY_FORMAT, slot),
                    () -> overview.masterOf(slot).map(Row::member));
        }
    }

    private void retire(Running running) {
        running.probe.stop();
        probes.remove(running);
        metrics.rename(running.row, "");
        freeRows.add(running.row);
    }

    private synchronized void begin(
            String name, int slot, String key, ShardProbe.MasterLookup lookup) {
        int row = freeRows.isEmpty() ? metrics.addShard(name) : freeRows.remove();
        metrics.rename(row, name);
        var probe = new ShardProbe(directory, key, row, lookup, metrics, operationCounter, nanos);
        probe.setHighLoad(isHighLoad);
        probes.add(
                new Running(
                        probe, Thread.ofVirtual().name("probe " + name).start(probe), slot, row));
    }

    /// Switches the higher write rate on or off, so that the user can see a fault's effect on a
    /// busy cluster.
    synchronized void setHighLoad(boolean enabled) {
        isHighLoad = enabled;
        probes.forEach(each -> each.probe.setHighLoad(enabled));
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
        probes.forEach(each -> each.probe.stop());
        try {
            for (Running each : probes) each.thread.join(Duration.ofMillis(CLOSE_TIMEOUT_MILLIS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
