package hearsay.simulations.simulator.judge.history;

import java.util.List;
import java.util.Optional;

/// The fate of the acknowledged writes that [WriteAccounting] does not cover: those of `send`,
/// steps and workers, and those with which a workload sets up or consumes its keys. A script or a
/// transaction is one write.
///
/// @param lost in the order of their execution
/// @param undecidedCount those of the acknowledged writes whose fate the nodes do not show
public record OtherWrites(long acknowledgedCount, List<Lost> lost, long undecidedCount) {

    /// @param command its name, in upper case
    /// @param key one of its keys; "" for a command such as FLUSHALL
    /// @param isOfOperator whether the scenario has sent it, and not a workload or a worker
    /// @param mayBeConfirmed whether its client has used WAIT
    public record Lost(
            String command,
            String key,
            String node,
            long nanos,
            boolean isOfOperator,
            boolean mayBeConfirmed) {}

    public OtherWrites {
        lost = List.copyOf(lost);
    }

    public Optional<Lost> firstOfOperator() {
        return lost.stream().filter(Lost::isOfOperator).findFirst();
    }
}
