package hearsay.node.storage;

import hearsay.node.disk.BackgroundIo.Step;
import hearsay.node.disk.Disk;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs disk operations in the background and delivers their results on the node's thread.
final class BackgroundDiskTasks {

    private final Disk disk;
    private Executor callbackExecutor = Runnable::run;

    BackgroundDiskTasks(Disk disk) {
        this.disk = disk;
    }

    /// Sets the executor for completion callbacks, which must run them on the node's thread.
    void setCallbackExecutor(Executor executor) {
        callbackExecutor = executor;
    }

    /// @param callback receives the error that aborted the steps, or null on success
    void submit(List<Step> steps, Consumer<@Nullable IOException> callback) {
        whenComplete(disk.background().submit(steps), callback);
    }

    /// See [hearsay.node.disk.BackgroundIo#submitBlocking].
    void submitBlocking(List<Step> steps, Consumer<@Nullable IOException> callback) {
        whenComplete(disk.background().submitBlocking(steps), callback);
    }

    /// Runs the steps without queueing them behind slow operations. Used for the AOF.
    void submitSeparately(List<Step> steps, Consumer<@Nullable IOException> callback) {
        whenComplete(disk.background().submitSeparately(steps), callback);
    }

    private void whenComplete(
            CompletionStage<Void> future, Consumer<@Nullable IOException> callback) {
        var _ =
                future.whenCompleteAsync(
                        (_, error) -> callback.accept(toIoException(error)), callbackExecutor);
    }

    /// Runs the steps, waiting briefly for them. On a fast disk they and the callback complete
    /// before this returns.
    void submitUrgent(List<Step> steps, Consumer<@Nullable IOException> callback) {
        var done = disk.background().submitUrgent(steps).toCompletableFuture();
        var executor = done.isDone() ? (Executor) Runnable::run : callbackExecutor;
        var _ =
                done.whenCompleteAsync(
                        (_, error) -> callback.accept(toIoException(error)), executor);
    }

    /// Runs the callback after a short delay in which other clients can join the next write.
    ///
    /// @return false if there is no delay and the callback has already run
    boolean afterShortDelay(Runnable callback) {
        var delay = disk.background().batchDelay().toCompletableFuture();
        if (delay.isDone()) {
            callback.run();
            return false;
        }
        var _ = delay.thenRunAsync(callback, callbackExecutor);
        return true;
    }

    private static @Nullable IOException toIoException(@Nullable Throwable error) {
        return switch (error) {
            case null -> null;
            case IOException reason -> reason;
            case CompletionException wrapped
                    when wrapped.getCause() instanceof IOException reason ->
                    reason;
            default -> new IOException(error.toString(), error);
        };
    }
}
