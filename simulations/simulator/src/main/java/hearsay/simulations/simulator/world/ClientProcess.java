package hearsay.simulations.simulator.world;

import hearsay.client.pattern.TimeAndChance;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.scheduler.CooperativeScheduler;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A simulated process that runs blocking user code, with its own threads, clock and random
/// generator. It can be paused, as by a long garbage collection, which stops all its threads.
public final class ClientProcess implements TimeAndChance, CooperativeScheduler.Gate {

    private final int number;
    private final EventQueue eventQueue;
    private final CooperativeScheduler scheduler;
    private final EventLog eventLog;
    private final VirtualClock clock;
    private final RandomGenerator rng;
    private final List<Runnable> deferred = new ArrayList<>();
    private int pauses;

    ClientProcess(int number, Simulation simulation, EventLog eventLog) {
        this.number = number;
        eventQueue = simulation.eventQueue();
        scheduler = simulation.scheduler();
        rng = simulation.nextRandom();
        this.eventLog = eventLog;
        clock = new VirtualClock(eventQueue);
    }

    /// Returns the name used in the event log: `worker 3`.
    public String name() {
        return "worker " + number;
    }

    public int number() {
        return number;
    }

    /// Runs a task on a new thread of this process.
    public void start(Runnable work) {
        scheduler.start(name(), this, () -> JdkShims.run(this, work));
    }

    public void logEvent(String eventName, String text) {
        eventLog.note(name(), WorldEvent.of(eventName, text));
    }

    /// Pauses the process until it has been resumed as many times as it was paused.
    public void pause() {
        if (pauses++ == 0) logEvent(WorldEvent.WORKER_PAUSES, "is paused");
    }

    public void resume() {
        if (--pauses > 0) return;
        logEvent(WorldEvent.WORKER_RESUMES, "is resumed");
        var continuations = List.copyOf(deferred);
        deferred.clear();
        for (var continuation : continuations) {
            var _ = eventQueue.after(0, () -> runWhenOpen(continuation));
        }
    }

    @Override
    public void runWhenOpen(Runnable continuation) {
        if (pauses > 0) deferred.add(continuation);
        else continuation.run();
    }

    @Override
    public long nanoTime() {
        return eventQueue.nanos();
    }

    @Override
    public long currentTimeMillis() {
        return clock.millis();
    }

    @Override
    public void sleep(Duration time) {
        scheduler.sleep(time.toNanos());
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        var timer = new BackgroundTimer(task);
        timer.schedule(delay);
        return timer;
    }

    @Override
    public Timer every(Duration interval, Runnable task) {
        if (!interval.isPositive())
            throw new IllegalArgumentException("a pause is longer than zero, not " + interval);
        var timer = new BackgroundTimer(task, interval);
        timer.schedule(interval);
        return timer;
    }

    @Override
    public RandomGenerator random() {
        return rng;
    }

    /// A background timer. Each run starts a new thread, so a timer that is cancelled in time never
    /// needs one.
    private final class BackgroundTimer implements Timer {

        private final Runnable task;
        private final @Nullable Duration interval;
        private boolean isCancelled;

        BackgroundTimer(Runnable task) {
            this.task = task;
            interval = null;
        }

        BackgroundTimer(Runnable task, Duration interval) {
            this.task = task;
            this.interval = interval;
        }

        void schedule(Duration delay) {
            var _ =
                    eventQueue.after(
                            delay.toNanos(),
                            () -> {
                                if (!isCancelled) start(this::run);
                            });
        }

        private void run() {
            if (isCancelled) return;
            try {
                task.run();
            } catch (RuntimeException e) {
                logEvent(WorldEvent.WORKER_FAILS, "fails in the background: " + e);
            }
            if (interval != null && !isCancelled) schedule(interval);
        }

        @Override
        public void cancel() {
            isCancelled = true;
        }
    }
}
