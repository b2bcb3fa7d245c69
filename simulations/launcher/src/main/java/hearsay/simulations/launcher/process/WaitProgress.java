package hearsay.simulations.launcher.process;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Supplier;

/// Prints a line at intervals during a wait that has no time limit. A short wait prints nothing.
public final class WaitProgress implements AutoCloseable {

    private static final Duration FIRST_LINE_AFTER = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Thread printer;

    /// @param status describes the wait; it is called on another thread
    public WaitProgress(PrintWriter out, Supplier<String> status) {
        printer = Thread.ofPlatform().name("progress").daemon().start(() -> print(out, status));
    }

    private static void print(PrintWriter out, Supplier<String> status) {
        try {
            Thread.sleep(FIRST_LINE_AFTER);
            for (Duration waited = FIRST_LINE_AFTER; ; waited = waited.plus(INTERVAL)) {
                out.println("%s (%s s)".formatted(status.get(), waited.toSeconds()));
                out.flush();
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException _) {
            // The wait is over.
        }
    }

    @Override
    public void close() {
        printer.interrupt();
        try {
            printer.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
