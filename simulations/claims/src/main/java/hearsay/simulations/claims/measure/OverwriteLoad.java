package hearsay.simulations.claims.measure;

import hearsay.simulations.console.CommandFailedException;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/// A client that overwrites random keys as fast as the node accepts the writes.
final class OverwriteLoad implements AutoCloseable {

    private static final int PIPELINE_DEPTH = 50;

    /// Number of writes after which the client is considered to be at full speed.
    private static final int WARM_UP_WRITES = 200_000;

    private final CommandPipeline pipeline;
    private final int keyCount;
    private final CountDownLatch warmedUp = new CountDownLatch(1);
    private final Thread thread;
    private volatile boolean closed;
    private volatile int writeCount;
    private volatile @Nullable CommandFailedException failure;

    /// @param keyCount number of keys, starting at `key:0`
    OverwriteLoad(int port, int keyCount) {
        this.keyCount = keyCount;
        pipeline = new CommandPipeline(port, PIPELINE_DEPTH);
        thread = Thread.ofPlatform().name("overwriting").daemon().start(this::writeLoop);
    }

    private void writeLoop() {
        var random = new SplittableRandom(1);
        try {
            for (int i = 0; !closed; i++) {
                int key = random.nextInt(keyCount);
                pipeline.send("SET", "key:" + key, "another value:" + i);
                writeCount = i;
                if (i == WARM_UP_WRITES) warmedUp.countDown();
            }
            pipeline.drain();
        } catch (CommandFailedException error) {
            failure = error;
            warmedUp.countDown();
        }
    }

    /// Returns the number of writes so far.
    int writeCount() {
        return writeCount;
    }

    void awaitWarmUp() throws InterruptedException {
        warmedUp.await();
    }

    /// @throws CommandFailedException if the node did not accept all writes
    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        pipeline.close();
        var error = failure;
        if (error != null) throw error;
    }
}
