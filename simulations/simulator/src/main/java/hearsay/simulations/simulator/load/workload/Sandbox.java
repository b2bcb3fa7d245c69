package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.world.World;
import java.util.function.Supplier;

/// A simulated JVM in which the workers of one world run unmodified client libraries, with their
/// own threads and sockets. The implementation is in `hearsay:virtual-time`, see [SandboxLocator].
public interface Sandbox extends AutoCloseable {

    /// Creates the sandboxes for the classes of one class path.
    interface Factory {

        /// Runs a simulation, which creates its world and sandbox inside, and stops it if user code
        /// escapes.
        ///
        /// @throws hearsay.simulations.syntax.InvalidScenarioException if it does
        <T> T supervise(Supplier<T> simulation);

        Sandbox open(World world, long seed);
    }

    /// Starts a thread in the process of the worker with the given number.
    void start(int worker, Runnable task);

    /// Returns the sandbox's copy of a class. Must be called from one of its threads.
    Class<?> load(String className) throws ClassNotFoundException;

    /// Sleeps in virtual time. Must be called from one of the sandbox's threads.
    void sleep(long nanos);

    /// @throws IllegalStateException if an assertion has failed in one of the threads, and a future
    ///   or an executor has kept it
    void requireNoLostAssertion();

    /// Drops all threads.
    @Override
    void close();
}
