package hearsay.simulations.simulator.run.scenario;

import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.CommandLog;
import java.util.List;

/// A scenario's use of the command log.
///
/// @param capacity the number of commands that the log can hold; 0 if it is off
/// @param runsOnce the commands that the invariant `runs-once` checks
public record CommandLogPlan(int capacity, List<CommandFilter> runsOnce) {

    public static final CommandLogPlan OFF = new CommandLogPlan(0, List.of());

    public CommandLogPlan {
        runsOnce = List.copyOf(runsOnce);
    }

    public boolean isOn() {
        return capacity > 0;
    }

    /// Returns this plan, with the default capacity if the log is off.
    public CommandLogPlan switchedOn() {
        return isOn() ? this : new CommandLogPlan(CommandLog.DEFAULT_CAPACITY, runsOnce);
    }
}
