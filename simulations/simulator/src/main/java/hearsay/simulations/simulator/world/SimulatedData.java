package hearsay.simulations.simulator.world;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.port.DeclaredData;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The declared data of one process, and the time that work on all its data takes.
final class SimulatedData implements DeclaredData {

    private static final long KEEP_ALIVE_NANOS = 1_000_000_000;

    /// Fewer stored bytes take no time. Work advances in ticks, which would overstate theirs.
    private static final long MIN_TIMED_BYTES = 1 << 20;

    private static final String EVICTION_NOTICE =
            "Declared data was evicted at maxmemory. The model evicts it before any stored key, and assumes that it has a TTL if the policy needs one. If it needs one that your keys lack, set noeviction.";

    private final DataPlan plan;
    private final long omittedWrites;
    private final Host host;
    private final Supplier<List<Host>> nodes;
    private final BooleanSupplier isTimed;
    private long bytes;

    /// Restores the file that a synchronous save has replaced, until that save's time is over.
    private @Nullable Runnable undoSave;

    /// @param omittedWrites see [LoadScale#omittedBytesPerSecond]
    /// @param isTimed false while the world is being set up, when work takes no time
    SimulatedData(
            DataPlan plan,
            long omittedWrites,
            Host host,
            Supplier<List<Host>> nodes,
            BooleanSupplier isTimed) {
        this.plan = plan;
        this.omittedWrites = omittedWrites;
        this.host = host;
        this.nodes = nodes;
        this.isTimed = isTimed;
        bytes = isTimed.getAsBoolean() ? 0 : plan.size();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void setBytes(long newBytes) {
        bytes = newBytes;
        if (bytes > 0) host.setFlushed(false);
    }

    @Override
    public void flush() {
        var components = host.components();
        if (bytes > 0 && components != null && components.replication().isMaster())
            host.setFlushed(true);
        bytes = 0;
    }

    @Override
    public long bytesPerKey() {
        return Math.max(1, plan.size() / Math.max(1, plan.keys()));
    }

    @Override
    public void importSlots(SlotSet slots, NodeId source) {
        if (plan.size() == 0) return;
        for (var node : nodes.get()) {
            var member = node.member();
            if (node != host && member != null && member.myId().equals(source))
                move(slots, node, member.mySlots());
        }
    }

    /// Declared data is spread evenly over a master's slots.
    private void move(SlotSet slots, Host source, SlotSet sourceSlots) {
        var from = source.components();
        var to = host.components();
        if (from == null || to == null) return;
        var exporter = from.server().dataset();
        long moved = exporter.declaredBytes() * slots.size() / sourceSlots.union(slots).size();
        if (moved == 0) return;
        if (moved == exporter.declaredBytes()) source.onExportedAllSlots();
        exporter.resizeDeclared(exporter.declaredBytes() - moved);
        to.server().dataset().resizeDeclared(bytes + moved);
    }

    @Override
    public void onEvicted(long keyCount) {
        host.countEvictions(keyCount);
        var node = host.components();
        boolean evictsAnyKey =
                node != null && !node.server().settings().memory().policy().isVolatile();
        host.addDoubt(
                (evictsAnyKey ? Kind.MEMORY_MODEL : Kind.IGNORED_DIRECTIVE).of(EVICTION_NOTICE));
    }

    @Override
    public long timed(long storedBytes) {
        return storedBytes < MIN_TIMED_BYTES ? 0 : storedBytes;
    }

    @Override
    public long bytesPerSecond(Work work) {
        if (!isTimed.getAsBoolean()) return UNLIMITED;
        var rates = plan.rates();
        return switch (work) {
            case SNAPSHOT -> rates.snapshot();
            case TRANSFER -> rates.transfer();
            case LOAD -> rates.load();
        };
    }

    @Override
    public long writeBytesPerSecond() {
        return isTimed.getAsBoolean() ? plan.writes() + omittedWrites : 0;
    }

    @Override
    public double writesPerSecond() {
        return isTimed.getAsBoolean() && plan.writes() > 0 ? plan.writeRate() : 0;
    }

    @Override
    public void fork() {
        if (takesTime()) host.stall(logStall(Cause.FORK, plan.rates().fork()), () -> {});
    }

    @Override
    public void free(Runnable keepAlive) {
        if (takesTime()) stallInSteps(logStall(Cause.FREE, plan.rates().free()), keepAlive);
    }

    @Override
    public void freeSilently() {
        if (takesTime()) host.stall(logStall(Cause.FREE, plan.rates().free()), () -> {});
    }

    private void stallInSteps(long nanos, Runnable keepAlive) {
        host.stall(
                Math.min(nanos, KEEP_ALIVE_NANOS),
                () -> {
                    if (nanos <= KEEP_ALIVE_NANOS) return;
                    host.sendWhileStalled(keepAlive);
                    stallInSteps(nanos - KEEP_ALIVE_NANOS, keepAlive);
                });
    }

    /// The node writes the file at once, and the time passes afterwards. So a process that is
    /// killed in that time must get its old file back.
    @Override
    public void save(String path) {
        if (!takesTime()) return;
        var disk = host.disk();
        try {
            byte[] old = disk.exists(path) ? disk.read(path) : null;
            long inode = disk.inodeNumber(path);
            undoSave =
                    old == null
                            ? () -> disk.deleteDurably(path)
                            : () -> disk.restoreFile(path, old, inode);
        } catch (IOException _) {
            undoSave = () -> disk.deleteDurably(path);
        }
        host.stall(logStall(Cause.SAVE, plan.rates().snapshot()), () -> undoSave = null);
    }

    void onKilled() {
        if (undoSave != null) undoSave.run();
    }

    private boolean takesTime() {
        return timedBytes() > 0 && isTimed.getAsBoolean();
    }

    private long timedBytes() {
        var components = host.components();
        return bytes + (components == null ? 0 : components.server().dataset().timedStoredBytes());
    }

    /// @return the length of the stall in nanoseconds
    private long logStall(Cause cause, long bytesPerSecond) {
        long nanos = DataPlan.time(timedBytes(), bytesPerSecond).toNanos();
        host.logStall(nanos, cause, "to %s %s".formatted(cause, ByteSizes.format(timedBytes())));
        return nanos;
    }
}
