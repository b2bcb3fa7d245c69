package hearsay.simulations.claims.claim;

import hearsay.simulations.console.TerminalWriter;
import java.io.PrintWriter;

/// Shows the current step on a terminal. Prints nothing to a file or pipe, where it would be noise.
final class ProgressLine implements AutoCloseable {

    private final PrintWriter err;
    private final boolean isTerminal = Boolean.getBoolean("hearsay.terminal");

    ProgressLine(PrintWriter err) {
        this.err = err;
    }

    synchronized void show(String step) {
        if (!isTerminal) return;
        TerminalWriter.clearLine(err);
        err.print(step + " …");
        err.flush();
    }

    @Override
    public void close() {
        if (!isTerminal) return;
        TerminalWriter.clearLine(err);
        err.flush();
    }
}
