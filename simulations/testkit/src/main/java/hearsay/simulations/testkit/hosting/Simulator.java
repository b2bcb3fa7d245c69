package hearsay.simulations.testkit.hosting;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs a test and its nodes in virtual time. The implementation is in `hearsay:virtual-time`.
public interface Simulator {

    /// Name of the implementing class, which has a no-argument constructor.
    String IMPLEMENTATION = "hearsay.simulations.virtual.VirtualSimulator";

    /// The settings that are the same for every seed.
    ///
    /// @param faults entries of a scenario's `faults`
    /// @param hasRandomFaults whether to add the standard random faults
    /// @param timeLimit the virtual time after which a test has failed
    /// @param classes the loader of the test and its libraries
    /// @param server the real server that the nodes run; empty for the model
    /// @param capacity the value of a scenario's `capacity`; empty if commands take no time
    record Plan(
            List<String> faults,
            boolean hasRandomFaults,
            Duration timeLimit,
            ClassLoader classes,
            String server,
            String capacity) {

        public Plan(
                List<String> faults,
                boolean hasRandomFaults,
                Duration timeLimit,
                ClassLoader classes,
                String server) {
            this(faults, hasRandomFaults, timeLimit, classes, server, "");
        }
    }

    /// The part of a test that runs on a simulated thread.
    interface Body {

        /// @param classes maps the name of a class to its initialized copy in the simulation. The
        ///   first class that it is asked for must be the test's.
        /// @return the exception that the test reports itself; null if there is none
        @Nullable Throwable run(Function<String, Class<?>> classes);
    }

    /// The result of one seed.
    ///
    /// @param problem why the body did not finish, or the exception that ended another thread;
    ///   otherwise empty
    /// @param lostAssertion describes a failed assertion that never reached the test; empty if
    ///   there is none
    /// @param missedFault describes a scheduled fault that never took effect; empty if there is
    ///   none
    /// @param idleFaults the scheduled faults, random ones included, that affected nothing, with
    ///   the reasons
    /// @param faultCount the number of scheduled faults that were injected
    /// @param unfinishedThreads the threads that were dropped in the middle of the user's code
    /// @param elapsed the virtual time since the start of the body
    /// @param hash a hash of all events, thread switches and network traffic
    /// @param excerpt the part of the event log that leads up to the end
    record Outcome(
            String problem,
            String lostAssertion,
            String missedFault,
            Map<String, String> idleFaults,
            int faultCount,
            List<String> unfinishedThreads,
            Duration elapsed,
            long hash,
            Supplier<String> eventLog,
            Supplier<String> excerpt) {}

    /// Simulates one seed.
    ///
    /// @param setUp starts exactly one group with the given hosting, and returns the test
    /// @throws IllegalArgumentException if a fault is invalid
    /// @throws UnsupportedOperationException if virtual time lacks what the group or this JVM needs
    Outcome run(Plan plan, long seed, Function<Hosting, Body> setUp);
}
