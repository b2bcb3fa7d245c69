package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.timeline.State;
import java.util.List;
import java.util.Optional;

/// A line of a printed timeline.
///
/// @param nanos the time since the scenario's start
/// @param subjects none for the whole world and its clients
/// @param changeCount the number of spans that it reports
/// @param weight lighter lines are left out first, and those of weight 0 are shown only on request
/// @param isNotable whether it has a new role, a long disruption of a master, or one that does not
///   end
public record Line(
        long nanos,
        List<String> subjects,
        List<Clause> clauses,
        int changeCount,
        int weight,
        boolean isNotable) {

    /// Spans that one predicate tells.
    ///
    /// @param peers those of all its spans
    /// @param length empty if the line does not say how long the state lasted
    /// @param lastNanos when its last repetition began, since the scenario's start
    public record Clause(
            State state,
            List<String> peers,
            Optional<Length> length,
            int repetitions,
            long lastNanos) {}

    /// @param isOpen whether the state lasted until the end
    public record Length(long shortestNanos, long longestNanos, boolean isOpen) {}

    /// Returns the lines of a command's reply that follow this one.
    List<String> reply() {
        return StateText.replyOf(clauses.getFirst().state()).lines().toList();
    }
}
