package hearsay.simulations.simulator.judge.history;

import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.CommandLog;
import java.util.List;

/// The servers' side of a history: the commands that clients sent, and what became of them.
///
/// @param log has times in milliseconds since the scenario's start
/// @param runsOnce the commands that `RunsOnce` checks
/// @param clientsResend whether a workload sends a command again that may have been executed
public record RecordedCommands(
        CommandLog log, List<CommandFilter> runsOnce, boolean clientsResend) {

    public RecordedCommands {
        runsOnce = List.copyOf(runsOnce);
    }
}
