package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.faults.text.ControlCharacters;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/// Shows the progress of long work on standard error, as a bar or as a changing line of text. It
/// shows nothing in a file or a pipe, where it would be noise.
public final class TerminalProgress implements AutoCloseable {

    private static final int UPDATE_MILLIS = 200;

    /// Null without a terminal. The test kit, which never has one, lacks the library.
    private final @Nullable ProgressBarBuilder builder;

    private volatile @Nullable ProgressBar bar;

    private TerminalProgress() {
        builder =
                isShown()
                        ? new ProgressBarBuilder()
                                .setUpdateIntervalMillis(UPDATE_MILLIS)
                                .clearDisplayOnFinish()
                        : null;
    }

    /// Returns whether standard error is a terminal, which the launcher script knows.
    public static boolean isShown() {
        return Boolean.getBoolean("hearsay.terminal");
    }

    /// Shows a bar with the rate and the remaining time.
    ///
    /// @param unit the plural of what is counted
    public static TerminalProgress bar(String task, long total, String unit) {
        var progress = new TerminalProgress();
        if (progress.builder == null) return progress;
        progress.builder
                .setTaskName(ControlCharacters.escape(task))
                .setInitialMax(total)
                .setUnit(" " + unit, 1)
                .setStyle(ProgressBarStyle.ASCII)
                .showSpeed();
        progress.bar = progress.builder.build();
        return progress;
    }

    /// Returns a line for work without a known end. It appears with its first text.
    public static TerminalProgress line() {
        var progress = new TerminalProgress();
        if (progress.builder == null) return progress;
        progress.builder
                .continuousUpdate()
                .setRenderer((state, width) -> {
                    // Spaces erase the rest of a longer text.
                    int length = Math.max(0, width);
                    return (state.getExtraMessage() + " ".repeat(length)).substring(0, length);
                });
        return progress;
    }

    public void stepBy(long count) {
        ProgressBar shown = bar;
        if (shown != null) shown.stepBy(count);
    }

    public void stepTo(long count) {
        ProgressBar shown = bar;
        if (shown != null) shown.stepTo(count);
    }

    /// Sets the text of the line, or the text after the bar.
    public synchronized void show(String text) {
        if (builder == null) return;
        ProgressBar shown = bar == null ? builder.build() : bar;
        bar = shown;
        shown.setExtraMessage(ControlCharacters.escape(text));
    }

    /// Erases the progress, so that other output can take its place.
    @Override
    public synchronized void close() {
        ProgressBar shown = bar;
        if (shown != null) shown.close();
        bar = null;
    }
}
