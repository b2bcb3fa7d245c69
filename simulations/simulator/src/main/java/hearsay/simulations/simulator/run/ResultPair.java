package hearsay.simulations.simulator.run;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/// The results of two runs executed in parallel, one per core.
public record ResultPair<A, B>(A first, B second) {

    public static <A, B> ResultPair<A, B> of(Supplier<A> first, Supplier<B> second)
            throws InterruptedException {
        // Initialize logging first: it complains if two threads trigger its initialization at once.
        LoggerFactory.getILoggerFactory();
        var firstTask = new FutureTask<>(first::get);
        var thread = new Thread(firstTask, "first-run");
        thread.setDaemon(true);
        thread.start();
        B secondResult = second.get();
        try {
            return new ResultPair<>(firstTask.get(), secondResult);
        } catch (ExecutionException e) {
            throw new IllegalStateException("one of two runs failed", e.getCause());
        }
    }
}
