package hearsay.simulations.virtual.jvm;

import hearsay.node.link.Links;
import hearsay.simulations.simulator.world.ClientAddresses;
import hearsay.simulations.simulator.world.ClientProcess;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.virtual.jvm.jdk.Agent;
import hearsay.simulations.virtual.jvm.net.NetworkStack;
import hearsay.simulations.virtual.jvm.patch.JdkPatcher;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import hearsay.simulations.virtual.jvm.rewrite.StaticState;
import hearsay.simulations.virtual.jvm.thread.ApplicationProcess;
import hearsay.simulations.virtual.jvm.thread.CaughtAssertions;
import hearsay.simulations.virtual.jvm.thread.PendingWork;
import hearsay.simulations.virtual.jvm.thread.Scheduler;
import hearsay.simulations.virtual.jvm.thread.Signal;
import hearsay.simulations.virtual.jvm.thread.SimulatedThread;
import hearsay.simulations.virtual.jvm.thread.SupervisedThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs unmodified application code in a [World]. Its threads, monitors, clocks, randomness,
/// sockets and name resolution belong to the simulation, and its static fields start from scratch.
///
/// ```java
/// VirtualJvm.supervise(() -> {
///     try (var world = new World(plan, seed);
///             var jvm = VirtualJvm.open(world, loader, seed)) {
///         var done = jvm.newProcess(1).start("main", () -> runApplication(loader));
///         return jvm.runUntilDone(done, limitNanos);
///     }
/// });
/// ```
///
/// Application threads run as events of the world, so any way of running the world runs them. When
/// one reaches outside the simulation, that event throws a [SimulationEscapeException].
public final class VirtualJvm implements AutoCloseable {

    private final World world;
    private final ApplicationLoader loader;
    private final Scheduler scheduler;

    private VirtualJvm(World world, ApplicationLoader loader, Scheduler scheduler) {
        this.world = world;
        this.loader = loader;
        this.scheduler = scheduler;
    }

    public static boolean isSupported() {
        return Runtime.version().feature() == Agent.SUPPORTED_JDK;
    }

    /// Runs a simulation on a dedicated thread, and returns or throws what it does. The world must
    /// be created inside. If application code gets stuck inside the JDK, that thread is abandoned
    /// and this method throws.
    public static <T extends @Nullable Object> T supervise(Supplier<T> simulation) {
        return SupervisedThread.call(simulation);
    }

    /// Opens a virtual JVM on the world's thread, which must hold no monitor while it runs the
    /// world. Only one is open at a time, so this waits until the previous one is closed.
    ///
    /// @throws IllegalStateException if this JVM is not supported
    public static VirtualJvm open(World world, ApplicationLoader loader, long seed) {
        JdkPatcher.install();
        var scheduler = Scheduler.open(world.eventQueue(), world.eventLog(), seed);
        StaticState.reset();
        return new VirtualJvm(world, loader, scheduler);
    }

    public static boolean isApplicationThread() {
        // Initializing the scheduler's class would load the agent.
        return Thread.currentThread().threadId() >= Scheduler.FIRST_THREAD_ID;
    }

    /// Creates a process for the world's worker of that number, on a new machine.
    public VirtualProcess newProcess(int number) {
        String ip = ClientAddresses.CLIENT_IP_PREFIX + (200 + number / 256) + "." + number % 256;
        return newProcess(world.worker(number), ip, world.network().attach(ip).links());
    }

    /// @param worker provides the wall clock and the name in the event log, and can be paused
    /// @param ip the address of the process's machine
    /// @param links opens its connections, given numeric addresses
    public VirtualProcess newProcess(ClientProcess worker, String ip, Links links) {
        var process = new ApplicationProcess(worker, new NetworkStack(world, ip, links));
        return new VirtualProcess(scheduler, process, loader);
    }

    /// Sets the listener for exceptions that end an application thread which has no handler, and
    /// for failed assertions even if it has one. The listener is called on that thread. They are
    /// also noted in the event log.
    public void onUncaughtException(BiConsumer<Thread, Throwable> listener) {
        scheduler.onUncaughtException(listener);
    }

    public CaughtAssertions caughtAssertions() {
        return scheduler.caughtAssertions();
    }

    /// Starts to watch the threads that are left when a test has ended.
    public PendingWork pendingWork() {
        return new PendingWork(scheduler, loader::isUserClass);
    }

    /// Runs the world until a future is done. Called on the world's thread.
    ///
    /// @param limitNanos the time since the world began at which to give up
    /// @return whether the future is done
    public boolean runUntilDone(Future<?> future, long limitNanos) {
        world.runFor(0);
        while (!future.isDone() && world.nanos() < limitNanos) {
            if (!world.simulation().step()) break;
        }
        scheduler.throwIfEscaped();
        return future.isDone();
    }

    /// Returns one line for each application thread, with the place where it waits.
    public String threadDump() {
        return scheduler.threadDump();
    }

    /// Returns the time since the world began.
    public long nanos() {
        return world.nanos();
    }

    /// Runs an action on the world's thread, as everything that touches nodes or faults must, and
    /// returns or throws what it does.
    public <T extends @Nullable Object> T call(Supplier<T> action) {
        if (!isApplicationThread()) return action.get();
        var outcome = new CompletableFuture<Supplier<T>>();
        var _ =
                world.eventQueue()
                        .after(0, () -> outcome.complete(SupervisedThread.capture(action)));
        return await(outcome).get();
    }

    /// Like [#call], for an action without a result.
    public void run(Runnable action) {
        var _ =
                call(() -> {
                    action.run();
                    return true;
                });
    }

    /// Blocks the calling application thread until a stage completes, ignoring interrupts.
    ///
    /// @throws java.util.concurrent.CompletionException if the stage failed
    public <T extends @Nullable Object> T await(CompletionStage<T> stage) {
        var future = stage.toCompletableFuture();
        var completed = new Signal();
        var _ = future.whenComplete((_, _) -> completed.signalAll());
        while (!future.isDone()) completed.await(SimulatedThread.NEVER);
        return future.join();
    }

    /// Blocks the calling application thread, ignoring interrupts.
    public void sleep(long nanos) {
        Scheduler.current().sleepUninterruptibly(nanos);
    }

    /// Drops all application threads where they wait. Their `finally` blocks do not run.
    @Override
    public void close() {
        scheduler.close();
    }
}
