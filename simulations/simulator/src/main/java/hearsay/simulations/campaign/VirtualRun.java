package hearsay.simulations.campaign;

import hearsay.node.fault.CommandLog;
import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.simulator.run.RunResult;
import java.util.List;
import java.util.Map;

/// A finished run, as an assertion passed to [VirtualTime] sees it.
public final class VirtualRun {

    private final RunResult result;
    private final CommandLog log;

    VirtualRun(RunResult result) {
        this.result = result;
        log = result.history().commands().orElseThrow().log();
    }

    public long seed() {
        return result.seed();
    }

    /// Returns how often the nodes executed a command, whether or not its reply arrived. Commands
    /// inside scripts do not count.
    ///
    /// @param command a name such as `INCR`, or several separated by commas
    /// @param key a glob pattern
    /// @throws IllegalStateException if the log is full, or a matching command is still pending or
    ///   was never answered
    public int executions(String command, String key) {
        return log.executions(
                ClientFaultSyntax.parseFilter(Map.of("command", command, "key", key)));
    }

    /// Returns the matching commands in order of arrival. Their times are milliseconds since the
    /// scenario's start.
    ///
    /// @param filter any of `command`, `key`, `client`, `library`, `user` and `address`
    /// @throws IllegalStateException if the log is full
    public List<LoggedCommand> commands(Map<String, String> filter) {
        return log.find(ClientFaultSyntax.parseFilter(filter));
    }

    /// Returns how many events and spans the workers recorded with a label.
    public int recorded(String label) {
        return (int)
                result.history().workerRecords().entries().stream()
                        .filter(entry -> entry.what().equals(label))
                        .count();
    }
}
