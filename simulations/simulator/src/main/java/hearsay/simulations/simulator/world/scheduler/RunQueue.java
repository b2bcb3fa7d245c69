package hearsay.simulations.simulator.world.scheduler;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;
import scala.Function0;
import scala.concurrent.BlockContext;
import scala.concurrent.CanAwait;

/// The executor behind Akka's dispatchers. Actor tasks are queued here until the simulation's
/// thread runs them in order.
///
/// Akka blocks twice during system startup, waiting for replies from its own actors. A blocking
/// call on the simulation's thread first drains the queue, which produces the reply.
final class RunQueue extends AbstractExecutorService implements BlockContext {

    private final ArrayDeque<Runnable> readyTasks = new ArrayDeque<>();
    private final Thread thread = Thread.currentThread();
    private boolean shutdown;

    @Override
    public void execute(Runnable task) {
        if (Thread.currentThread() != thread)
            throw new IllegalStateException(
                    "A simulation is single-threaded, but "
                            + Thread.currentThread().getName()
                            + " submitted a task to it, which would make the run nondeterministic.");
        readyTasks.add(task);
    }

    /// Runs all queued tasks, including those that they enqueue.
    void drain() {
        for (var task = readyTasks.poll(); task != null; task = readyTasks.poll()) task.run();
    }

    @Override
    public <T> T blockOn(Function0<T> thunk, CanAwait permission) {
        drain();
        return thunk.apply();
    }

    @Override
    public void shutdown() {
        shutdown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown = true;
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return shutdown;
    }

    @Override
    public boolean isTerminated() {
        return shutdown && readyTasks.isEmpty();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isTerminated();
    }
}
