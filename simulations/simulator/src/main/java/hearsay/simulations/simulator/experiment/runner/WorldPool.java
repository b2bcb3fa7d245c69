package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.run.MemoryEstimate;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.LoggerFactory;

/// Runs simulated worlds in parallel, one per thread at a time.
public final class WorldPool implements AutoCloseable {

    public static final int CORES = Runtime.getRuntime().availableProcessors();

    private final int threadCount;
    private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    private final ExecutorService executor;

    /// @param threadCount at least one; see [#maxParallelism]
    public WorldPool(int threadCount) {
        // Initialize SLF4J first: it prints warnings if several threads trigger its initialization
        // at once.
        LoggerFactory.getILoggerFactory();
        this.threadCount = threadCount;
        var factory = Thread.ofPlatform().name("world-", 0).daemon().factory();
        executor =
                new ThreadPoolExecutor(
                        threadCount, threadCount, 0, TimeUnit.SECONDS, queue, factory);
    }

    /// Returns how many worlds of a scenario fit in memory at once, up to `maxThreads`.
    ///
    /// @throws hearsay.simulations.syntax.InvalidScenarioException if not even one fits
    public static int maxParallelism(Scenario scenario, int maxThreads) {
        return Math.min(maxThreads, MemoryEstimate.forCurrentJvm().maxWorlds(scenario));
    }

    /// Runs a task for each of `count` consecutive seeds, starting them in ascending order, and
    /// waits for all. If a task throws, no further seed is started and the exception is rethrown.
    public void forEachSeed(long firstSeed, int count, LongConsumer task)
            throws InterruptedException {
        // The threads draw seeds from a counter, because a queue of millions would fill the heap.
        var nextIndex = new AtomicLong();
        Runnable work =
                () -> {
                    try {
                        for (long i = nextIndex.getAndIncrement();
                                i < count;
                                i = nextIndex.getAndIncrement()) task.accept(firstSeed + i);
                    } finally {
                        nextIndex.set(count);
                    }
                };
        List<Future<?>> workers = new ArrayList<>();
        for (int i = 0; i < Math.min(threadCount, count); i++) workers.add(executor.submit(work));
        try {
            for (Future<?> worker : workers) await(worker);
        } finally {
            nextIndex.set(count);
        }
    }

    public void execute(Runnable task) {
        executor.execute(task);
    }

    public <T> Future<T> submit(Callable<T> task) {
        return executor.submit(task);
    }

    /// Waits for a task, and rethrows its unchecked exception if it failed.
    public static <T> T await(Future<T> task) throws InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) throw failure;
            if (e.getCause() instanceof Error failure) throw failure;
            throw new IllegalStateException(e.getCause());
        }
    }

    /// Discards the tasks that have not started. Running ones finish in the background, because an
    /// interrupted world would log errors and not shut down.
    @Override
    public void close() {
        queue.clear();
        executor.shutdown();
    }
}
