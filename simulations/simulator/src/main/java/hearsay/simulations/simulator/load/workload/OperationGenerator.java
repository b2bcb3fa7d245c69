package hearsay.simulations.simulator.load.workload;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Generates the operations of one workload's clients, including the final read of each key.
interface OperationGenerator {

    /// Returns the setup operation with the given 0-based index, or null if there are no more.
    default @Nullable PendingOperation setupOperation(OperationExecutor worker, int index) {
        return null;
    }

    PendingOperation next(OperationExecutor worker, RandomGenerator rng);

    /// Returns an operation that reads the full value of a key, or null if the key does not belong
    /// to this workload or stores nothing.
    @Nullable PendingOperation readBackOperation(OperationExecutor worker, String key);
}
