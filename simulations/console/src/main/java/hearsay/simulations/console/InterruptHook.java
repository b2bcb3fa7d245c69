package hearsay.simulations.console;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;

/// An action that runs if SIGINT or SIGTERM arrives before the hook is closed.
///
/// The JVM runs its shutdown hooks concurrently. These run one after another, the newest first, so
/// that a command's partial results are in the [JsonReport] before it is printed.
public final class InterruptHook implements AutoCloseable {

    private static final Deque<InterruptHook> OPEN = new ConcurrentLinkedDeque<>();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(InterruptHook::runAll, "interrupted"));
        } catch (IllegalStateException _) {
            // The signal came before the command had anything to report.
        }
    }

    private static volatile boolean isInterrupted;

    private final Runnable action;

    private InterruptHook(Runnable action) {
        this.action = action;
    }

    public static InterruptHook open(Runnable action) {
        var hook = new InterruptHook(action);
        OPEN.addFirst(hook);
        return hook;
    }

    /// Returns whether a signal arrived while a hook was open.
    static boolean isInterrupted() {
        return isInterrupted;
    }

    /// Blocks if a signal has arrived, so that work that a hook has stopped is not reported as
    /// complete.
    public static void awaitExitIfInterrupted() throws InterruptedException {
        if (isInterrupted) new CountDownLatch(1).await();
    }

    @Override
    public void close() {
        OPEN.remove(this);
    }

    private static void runAll() {
        InterruptHook hook = OPEN.pollFirst();
        if (hook == null) return;
        isInterrupted = true;
        try {
            hook.action.run();
        } finally {
            runAll();
        }
    }
}
