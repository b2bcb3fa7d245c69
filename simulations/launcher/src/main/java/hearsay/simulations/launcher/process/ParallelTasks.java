package hearsay.simulations.launcher.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Runs tasks concurrently on a fixed thread pool. The first failure cancels all other tasks.
public final class ParallelTasks {

    private static final int SHUTDOWN_TIMEOUT_SECONDS = 60;

    private ParallelTasks() {}

    /// A task that is applied to each of several items.
    public interface Action<T> {
        void accept(T item) throws IOException, InterruptedException;
    }

    /// @param threadCount maximum number of items that are processed concurrently
    public static <T> void forEach(int threadCount, List<T> items, Action<T> action)
            throws IOException, InterruptedException {
        List<Callable<Boolean>> tasks = new ArrayList<>();
        for (T item : items)
            tasks.add(() -> {
                action.accept(item);
                return true;
            });
        run(threadCount, tasks);
    }

    /// @param threadCount maximum number of concurrent tasks
    /// @return the results, in task order
    public static <T> List<T> run(int threadCount, List<Callable<T>> tasks)
            throws IOException, InterruptedException {
        ExecutorService executor = Executors.newFixedThreadPool(Math.max(1, threadCount));
        CompletionService<T> completion = new ExecutorCompletionService<>(executor);
        try {
            List<Future<T>> results = new ArrayList<>();
            for (Callable<T> task : tasks) results.add(completion.submit(task));
            for (int i = 0; i < tasks.size(); i++) completion.take().get();
            List<T> values = new ArrayList<>();
            for (Future<T> result : results) values.add(result.get());
            return values;
        } catch (ExecutionException failure) {
            throw unwrap(failure);
        } finally {
            // Give interrupted tasks time to stop their processes.
            executor.shutdownNow();
            executor.awaitTermination(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static RuntimeException unwrap(ExecutionException failure)
            throws IOException, InterruptedException {
        return switch (failure.getCause()) {
            case RuntimeException e -> e;
            case IOException e -> throw e;
            case InterruptedException e -> throw e;
            case Error e -> throw e;
            case null, default -> new IllegalStateException(failure);
        };
    }
}
