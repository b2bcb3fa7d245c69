package hearsay.simulations.virtual.jvm;

import hearsay.simulations.virtual.jvm.thread.ApplicationProcess;
import hearsay.simulations.virtual.jvm.thread.Scheduler;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// An application process of a [VirtualJvm], with its own threads, sockets and wall clock. All
/// processes of one virtual JVM share the static fields of their classes.
public final class VirtualProcess {

    private final Scheduler scheduler;
    private final ApplicationProcess process;
    private final ClassLoader loader;

    VirtualProcess(Scheduler scheduler, ApplicationProcess process, ClassLoader loader) {
        this.scheduler = scheduler;
        this.process = process;
        this.loader = loader;
    }

    /// Starts a thread, whose context class loader is the application's.
    ///
    /// @return the result of the body, or whatever it throws
    public <T extends @Nullable Object> CompletableFuture<T> start(
            String threadName, Callable<T> body) {
        var result = new CompletableFuture<T>();
        Runnable task =
                () -> {
                    try {
                        result.complete(body.call());
                    } catch (Throwable e) {
                        result.completeExceptionally(e);
                    }
                };
        var thread = new Thread(null, task, threadName, 0, false);
        thread.setDaemon(false);
        thread.setContextClassLoader(loader);
        scheduler.adopt(thread).start(process);
        return result;
    }

    /// Crashes the process: its threads never run again, and its sockets close.
    public void kill() {
        process.kill();
    }
}
