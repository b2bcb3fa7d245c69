package hearsay.simulations.world;

import hearsay.node.port.DeclaredData;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.text.ByteSizes;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The declared data of one process.
final class SimulatedData implements DeclaredData {

    private static final long KEEP_ALIVE_NANOS = 1_000_000_000;

    private final DataPlan plan;
    private final Host host;
    private final long bandwidth;
    private final BooleanSupplier isTimed;
    private long bytes;

    /// Restores the file that a synchronous save has replaced, until that save's time is over.
    private @Nullable Runnable undoSave;

    /// @param bandwidth of the machine in bytes per second; 0 for no limit
    /// @param isTimed false while the world is being set up, when work takes no time
    SimulatedData(DataPlan plan, Host host, long bandwidth, BooleanSupplier isTimed) {
        this.plan = plan;
        this.host = host;
        this.bandwidth = bandwidth;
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
    }

    @Override
    public long bytesPerSecond(Work work) {
        if (!isTimed.getAsBoolean()) return UNLIMITED;
        var rates = plan.rates();
        return switch (work) {
            case SNAPSHOT -> rates.snapshot();
            case TRANSFER ->
                    bandwidth == 0 ? rates.transfer() : Math.min(rates.transfer(), bandwidth);
            case LOAD -> rates.load();
        };
    }

    @Override
    public long writeBytesPerSecond() {
        return isTimed.getAsBoolean() ? plan.writes() : 0;
    }

    @Override
    public void fork() {
        if (takesTime()) host.stall(logStall(Cause.FORK, plan.rates().fork()), () -> {});
    }

    @Override
    public void free(Runnable keepAlive) {
        if (takesTime()) stallInSteps(logStall(Cause.FREE, plan.rates().free()), keepAlive);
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
            undoSave = old == null ? () -> disk.deleteDurably(path) : () -> disk.putFile(path, old);
        } catch (IOException unreadable) {
            undoSave = () -> disk.deleteDurably(path);
        }
        host.stall(logStall(Cause.SAVE, plan.rates().snapshot()), () -> undoSave = null);
    }

    void onKilled() {
        if (undoSave != null) undoSave.run();
    }

    private boolean takesTime() {
        return bytes > 0 && isTimed.getAsBoolean();
    }

    /// @return the length of the stall in nanoseconds
    private long logStall(Cause cause, long bytesPerSecond) {
        long nanos = DataPlan.time(bytes, bytesPerSecond).toNanos();
        host.logStall(nanos, cause, "to %s %s".formatted(cause, ByteSizes.format(bytes)));
        return nanos;
    }
}
