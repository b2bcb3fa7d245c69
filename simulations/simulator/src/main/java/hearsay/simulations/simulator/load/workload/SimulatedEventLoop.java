package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Loop;
import hearsay.simulations.simulator.world.scheduler.CooperativeScheduler;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// A client event loop in virtual time, running on the simulation's thread. All code runs on it
/// except blocking code, which has its own threads ([CooperativeScheduler]).
///
/// As on any event loop, a task submitted by another task runs after it, at the same nanosecond, so
/// requests issued together are sent together.
public final class SimulatedEventLoop implements Loop {

    private final EventQueue eventQueue;
    private final @Nullable CooperativeScheduler scheduler;

    /// A loop for clients that never block.
    public SimulatedEventLoop(EventQueue eventQueue) {
        this.eventQueue = eventQueue;
        scheduler = null;
    }

    public SimulatedEventLoop(Simulation simulation) {
        eventQueue = simulation.eventQueue();
        scheduler = simulation.scheduler();
    }

    @Override
    public void execute(Runnable task) {
        var _ = eventQueue.after(0, task);
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        return eventQueue.after(delayNanos, task)::cancel;
    }

    @Override
    public long nanoTime() {
        return eventQueue.nanos();
    }

    @Override
    public boolean inLoop() {
        return scheduler == null || scheduler.isOnSimulationThread();
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        if (scheduler == null)
            throw new IllegalStateException("there are no threads that may block");
        return scheduler.await(stage);
    }
}
