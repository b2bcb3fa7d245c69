package hearsay.simulations.dev.experiment.load;

import hearsay.simulations.console.CommandFailedException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Blocks for a reply that the experiment cannot continue without.
final class BlockingReplies {

    private static final int TIMEOUT_SECONDS = 60;

    private BlockingReplies() {}

    static <T> T to(CompletionStage<T> stage) throws InterruptedException {
        try {
            return stage.toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new CommandFailedException("A request failed: " + e.getCause());
        } catch (TimeoutException _) {
            throw new CommandFailedException(
                    "A request timed out after " + TIMEOUT_SECONDS + " s.");
        }
    }
}
