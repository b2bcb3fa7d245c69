package hearsay.simulations.testkit.embedded;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Runs delayed tasks on a dedicated thread.
final class Timer implements AutoCloseable {

    private final ScheduledThreadPoolExecutor executor;

    Timer(String name) {
        executor =
                new ScheduledThreadPoolExecutor(
                        1,
                        task -> {
                            var worker = new Thread(task, name);
                            worker.setDaemon(true);
                            return worker;
                        });
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    void schedule(long nanos, Runnable task) {
        if (executor.isShutdown()) return;
        var _ = executor.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
