package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.TerminalWriter;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import java.io.PrintWriter;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A progress bar that shows seeds, rate, remaining time and the number of seeds that violated an
/// invariant.
public final class SeedProgressBar implements AutoCloseable {

    private final @Nullable TerminalProgress bar;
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
        errors.flush();
        bar = TerminalProgress.bar(scenario, seedCount, "seeds");
    }

    public void onComplete(SeedResult summary) {
        if (bar == null) return;
        bar.stepBy(1);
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
        if (bar != null && TerminalProgress.isShown()) TerminalWriter.clearLine(errors);
        errors.println(text);
        errors.flush();
    }

    private void updateMessage() {
        if (bar == null) return;
        String violationText = violationCount.get() == 0 ? "" : " " + violationCount + " violated";
        bar.show((ratesText.isEmpty() ? "" : " " + ratesText) + violationText);
    }

    @Override
    public void close() {
        if (bar != null) bar.close();
    }
}
