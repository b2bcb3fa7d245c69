package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.TerminalWriter;
import hearsay.simulations.faults.text.ControlCharacters;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import java.io.PrintWriter;
import java.util.concurrent.atomic.AtomicInteger;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/// A progress bar that shows seeds, rate, remaining time and the number of seeds that violated an
/// invariant. It is shown only if standard error is a terminal, which the launcher indicates with
/// `hearsay.terminal`.
public final class SeedProgressBar implements AutoCloseable {

    private final @Nullable ProgressBar bar;
    private final PrintWriter errors;
    private final AtomicInteger violationCount = new AtomicInteger();
    private volatile String ratesText = "";

    /// Creates one that prints only messages, for work without a known end.
    public SeedProgressBar(PrintWriter errors) {
        this.errors = errors;
        bar = null;
    }

    public SeedProgressBar(String scenario, int seedCount, PrintWriter errors) {
        this.errors = errors;
        if (!Boolean.getBoolean("hearsay.terminal")) {
            bar = null;
            return;
        }
        errors.flush();
        bar =
                new ProgressBarBuilder()
                        .setTaskName(ControlCharacters.escape(scenario))
                        .setInitialMax(seedCount)
                        .setUnit(" seeds", 1)
                        .setStyle(ProgressBarStyle.ASCII)
                        .setUpdateIntervalMillis(200)
                        .showSpeed()
                        .clearDisplayOnFinish()
                        .build();
    }

    public void onComplete(SeedResult summary) {
        if (bar == null) return;
        bar.step();
        boolean violated =
                summary.failedVerdicts().stream()
                        .anyMatch(InvariantResult.Violated.class::isInstance);
        if (!violated) return;
        violationCount.incrementAndGet();
        updateMessage();
    }

    /// Shows the rate of each machine.
    public void setRates(String text) {
        ratesText = text;
        updateMessage();
    }

    /// Prints a message above the bar.
    public void printMessage(String text) {
        // The bar is redrawn below this line.
        if (bar != null) TerminalWriter.clearLine(errors);
        errors.println(text);
        errors.flush();
    }

    private void updateMessage() {
        if (bar == null) return;
        String violationText = violationCount.get() == 0 ? "" : " " + violationCount + " violated";
        bar.setExtraMessage((ratesText.isEmpty() ? "" : " " + ratesText) + violationText);
    }

    @Override
    public void close() {
        if (bar != null) bar.close();
    }
}
