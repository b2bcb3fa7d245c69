package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.live.MoveProgress;
import hearsay.simulations.launcher.process.reshard.SlotMover;
import hearsay.simulations.simulator.command.sim.TerminalProgress;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// A progress bar for slot migration, showing slots, keys, keys per second and time remaining. It
/// always counts, but is drawn only on a terminal.
public final class MigrationProgressBar implements SlotMover.MigrationListener, AutoCloseable {

    private final TerminalProgress bar;
    private final SlotMover.MigrationListener listener;
    private final AtomicLong movedKeyCount = new AtomicLong();
    private final long startNanos = System.nanoTime();

    public MigrationProgressBar(String taskName, long slotCount) {
        this(taskName, slotCount, MoveProgress.NONE);
    }

    /// @param listener also receives all progress updates
    MigrationProgressBar(String taskName, long slotCount, SlotMover.MigrationListener listener) {
        this.listener = listener;
        bar = TerminalProgress.bar(taskName, slotCount, "slots");
    }

    @Override
    public void keys(int moved) {
        long totalKeys = movedKeyCount.addAndGet(moved);
        listener.keys(moved);
        if (TerminalProgress.isShown())
            bar.show(
                    String.format(
                            Locale.ROOT,
                            " %,d keys, %,.0f keys/s",
                            totalKeys,
                            totalKeys / elapsedSeconds()));
    }

    @Override
    public void slots(int moved) {
        listener.slots(moved);
        bar.stepBy(moved);
    }

    private double elapsedSeconds() {
        return Math.max(
                1e-9, (System.nanoTime() - startNanos) / (double) TimeUnit.SECONDS.toNanos(1));
    }

    /// Returns a summary such as `4000 slots with 244,140 keys in 3.2 s: 76,293 keys/s`.
    String summary(long slotCount, long moved) {
        double seconds = elapsedSeconds();
        return String.format(
                Locale.ROOT,
                "%s with %,d %s in %.1f s: %,.0f keys/s",
                slotCount == 1 ? "1 slot" : slotCount + " slots",
                moved,
                moved == 1 ? "key" : "keys",
                seconds,
                moved / seconds);
    }

    @Override
    public void close() {
        bar.close();
    }
}
