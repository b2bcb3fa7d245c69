package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.testbed.LiveTestbed;

/// Runs the steps of a fault that takes time. A scenario lets them run beside its other faults, and
/// only logs what goes wrong. A test or a command waits for them, and gets an exception instead.
interface Steps {

    /// An action that blocks.
    interface Wait {
        void run(LiveTestbed testbed) throws InterruptedException;
    }

    /// Returns whether a caller waits for the last step.
    boolean isAwaited();

    /// Returns whether no further node is to be restarted, because the scenario is over.
    boolean isCancelled();

    /// Returns the time of the current step. For a waiting caller, only the pauses between steps
    /// count.
    long nanos();

    /// Returns whether no further slot is to be moved, because the nodes are about to be compared.
    default boolean isAbandoned() {
        return false;
    }

    void after(long nanos, Runnable step);

    /// Runs a step that follows a reply, without deepening the stack for each command.
    void resume(Runnable step);

    /// Runs a wait if a caller waits, and otherwise does nothing.
    void await(Wait wait);

    /// Reports to a waiting caller that the state of the nodes does not allow the fault.
    default void require(boolean condition, String problem) {
        if (!condition && isAwaited()) throw new IllegalStateException(problem);
    }

    /// Reports to a waiting caller that the fault makes no sense as it is written.
    default void validate(boolean condition, String field, String problem) {
        if (!condition && isAwaited()) throw new InvalidFaultException(field, problem);
    }
}
