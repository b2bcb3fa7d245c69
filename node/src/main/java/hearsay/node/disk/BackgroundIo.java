package hearsay.node.disk;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/// Asynchronous disk work, like Redis' background I/O. On a real machine another thread blocks on
/// the disk (see [#onExecutor]); in a simulation, virtual time passes.
public interface BackgroundIo {

    /// A single system call, or a few with no delay between them.
    interface Step {
        void run() throws IOException;
    }

    /// Runs the steps in order, stopping at the first failure.
    ///
    /// @return a stage that completes, on any thread, after the last step or with the [IOException]
    ///   of the failed step; it never completes if the process crashes or the power fails first
    CompletionStage<Void> submit(List<Step> steps);

    /// Like [#submit], but on a separate queue, so that the steps do not wait behind slow ones such
    /// as deleting or syncing a large file.
    default CompletionStage<Void> submitSeparately(List<Step> steps) {
        return submit(steps);
    }

    /// Like [#submit], for steps that clients are waiting for. On a fast disk they may be complete
    /// on return.
    default CompletionStage<Void> submitUrgent(List<Step> steps) {
        return submit(steps);
    }

    /// Like [#submit], for steps that Redis runs in its event loop. A real node goes on serving,
    /// but a simulated one blocks as Redis does.
    default CompletionStage<Void> submitBlocking(List<Step> steps) {
        return submit(steps);
    }

    /// Reports that Redis would wait for an fsync here, which the node does not need. A simulated
    /// node blocks for as long.
    default void onSyncSkipped() {}

    /// Waits briefly so that more work can join the batch that is about to be
    /// [submitted][#submitUrgent]. The delay is a small fraction of the time such a batch usually
    /// takes.
    ///
    /// @return a stage that completes after the delay, on any thread; immediately if the gain would
    ///   be negligible
    default CompletionStage<Void> batchDelay() {
        return CompletableFuture.completedFuture(null);
    }

    /// Returns an implementation that runs steps on an executor whose threads may block.
    static BackgroundIo onExecutor(Executor executor) {
        return steps -> {
            var future = new CompletableFuture<Void>();
            executor.execute(() -> {
                try {
                    for (var step : steps) step.run();
                    future.complete(null);
                } catch (IOException | RuntimeException error) {
                    future.completeExceptionally(error);
                }
            });
            return future;
        };
    }
}
