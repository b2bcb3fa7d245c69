package hearsay.simulations.simulator.world.scheduler;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.node.remote.LocalOnlyClassLoader;
import java.util.random.RandomGenerator;
import java.util.random.RandomGenerator.SplittableGenerator;
import java.util.random.RandomGeneratorFactory;
import scala.concurrent.BlockContext;
import scala.concurrent.ExecutionContext;

/// An actor system that runs in virtual time on the thread that created it. The seed determines
/// everything that happens in it. Access from another thread is an error.
public final class Simulation implements AutoCloseable {

    private static final ClassLoader RESOURCE_LOADER =
            new LocalOnlyClassLoader(Simulation.class.getClassLoader());

    private static final Config CONFIG =
            ConfigFactory.parseResources(
                            Simulation.class.getClassLoader(),
                            "hearsay/simulations/simulator/world/scheduler/simulation.conf")
                    .withFallback(ConfigFactory.defaultReference(RESOURCE_LOADER))
                    .resolve();

    private final RunQueue runQueue = new RunQueue();
    private final ActorSystem<Void> system;
    private final EventQueue eventQueue;
    private final CooperativeScheduler scheduler;
    private final SplittableGenerator seeds;
    private final HeapGuard heapGuard = new HeapGuard();
    private int eventCount;
    private boolean isHalted;

    public Simulation(long seed) {
        seeds = RandomGeneratorFactory.<SplittableGenerator>of("L64X128MixRandom").create(seed);
        var setup =
                BootstrapSetup.create(CONFIG)
                        .withClassloader(RESOURCE_LOADER)
                        .withDefaultExecutionContext(ExecutionContext.fromExecutor(runQueue));
        system =
                BlockContext.withBlockContext(
                        runQueue,
                        () ->
                                ActorSystem.create(
                                        Behaviors.empty(),
                                        "simulation",
                                        ActorSystemSetup.create(setup)));
        eventQueue = ((VirtualScheduler) system.classicSystem().scheduler()).eventQueue();
        scheduler = new CooperativeScheduler(eventQueue);
        runQueue.drain();
    }

    public EventQueue eventQueue() {
        return eventQueue;
    }

    /// Returns the scheduler for blocking code.
    public CooperativeScheduler scheduler() {
        return scheduler;
    }

    /// Returns a new random generator, independent of all others, for one component of the world.
    public RandomGenerator nextRandom() {
        return seeds.split();
    }

    public ActorSystem<Void> system() {
        return system;
    }

    public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
        return system.systemActorOf(behavior, name, Props.empty());
    }

    /// Runs a task at the current virtual time, after all tasks that are already queued.
    public void execute(Runnable task) {
        runQueue.execute(task);
    }

    /// Runs the simulation until the given time.
    ///
    /// @param untilNanos the time since the world began
    /// @throws OutOfMemoryError also if the [HeapGuard] finds the heap exhausted
    public void runUntil(long untilNanos) {
        runQueue.drain();
        while (!isHalted && eventQueue.runNextUntil(untilNanos)) finishEvent();
        if (!isHalted) eventQueue.advanceTo(untilNanos);
        heapGuard.check();
    }

    private void finishEvent() {
        runQueue.drain();
        if (++eventCount % HeapGuard.POLL_INTERVAL == 0) heapGuard.check();
    }

    /// Makes [#runUntil] return after the current event, and run no further ones.
    public void halt() {
        isHalted = true;
    }

    /// Runs the next event and all tasks that it triggers immediately.
    ///
    /// @return false if there was no event
    public boolean step() {
        if (!eventQueue.runNext()) return false;
        finishEvent();
        return true;
    }

    /// Terminates all blocking code and all actors without advancing time.
    @Override
    public void close() {
        scheduler.close();
        system.terminate();
        runQueue.drain();
    }
}
