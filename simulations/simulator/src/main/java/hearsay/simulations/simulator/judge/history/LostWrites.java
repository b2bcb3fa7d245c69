package hearsay.simulations.simulator.judge.history;

import java.util.Comparator;
import java.util.List;

/// Lists the acknowledged writes that a run is known to have discarded.
public final class LostWrites {

    private LostWrites() {}

    /// Returns the lost writes in order of acknowledgement.
    public static List<Operation> of(History history) {
        return WriteAccounting.of(history).lostWrites().stream()
                .sorted(Comparator.comparingLong(Operation::completedNanos))
                .toList();
    }
}
