package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.run.RunProgress;
import java.io.PrintWriter;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Prints the progress of a single long run to standard error: in one changing line on a terminal,
/// and otherwise in a line each minute.
final class RunProgressPrinter implements AutoCloseable {

    private final TerminalProgress line = TerminalProgress.line();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final RunProgress progress = new RunProgress();
    private final PrintWriter errors;

    RunProgressPrinter(PrintWriter errors) {
        this.errors = errors;
        long seconds = TerminalProgress.isShown() ? 2 : 60;
        var _ = timer.scheduleWithFixedDelay(this::print, seconds, seconds, TimeUnit.SECONDS);
    }

    RunProgress progress() {
        return progress;
    }

    private void print() {
        if (TerminalProgress.isShown()) line.show(progress.describe());
        else errors.println(progress.describe());
        errors.flush();
    }

    @Override
    public void close() {
        timer.close();
        line.close();
    }
}
