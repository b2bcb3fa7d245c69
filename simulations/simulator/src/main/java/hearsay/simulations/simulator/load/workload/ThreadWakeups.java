package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Loop;
import hearsay.client.connection.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/// Delays the threads of a blocking client, which compete for a core when their replies arrive
/// together. Without that, all connections that have waited for a server would pass through their
/// handshakes in lockstep, and their commands would time out in one long round, again and again.
final class ThreadWakeups {

    /// The time to wake a thread, read a reply and write the next command. It is fitted to six
    /// pauses of a plain server under redis-py, of which four recovered.
    private static final long TURN_NANOS = 50_000;

    /// Keeps the client from being a bottleneck that spares the server.
    private static final int MAX_COMPETITORS = 50;

    private final Loop loop;
    private final RandomGenerator rng;
    private int runnableCount;

    ThreadWakeups(Loop loop, RandomGenerator rng) {
        this.loop = loop;
        this.rng = rng;
    }

    /// Returns a stage that completes when the thread that waits for this reply has had its turn.
    CompletionStage<Reply> deliver(Reply reply) {
        var woken = new CompletableFuture<Reply>();
        long longestNanos = TURN_NANOS * Math.min(++runnableCount, MAX_COMPETITORS);
        var _ =
                loop.schedule(
                        rng.nextLong(longestNanos),
                        () -> {
                            runnableCount--;
                            woken.complete(reply);
                        });
        return woken;
    }
}
