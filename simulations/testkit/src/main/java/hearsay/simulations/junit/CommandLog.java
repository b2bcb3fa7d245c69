package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.NodeGroup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A live view of the commands that clients have sent to any node since `recordCommands`.
///
/// ```
/// assertEquals(1, log.executions("INCR", "counter"));
/// log.client("worker-*").command("@write").list();
/// ```
///
/// The matchers are those of [ClientFault], and each returns a narrower view. Queries throw
/// [IllegalStateException] if the log has overflowed, rather than give an incomplete answer.
public final class CommandLog {

    static final int DEFAULT_CAPACITY = 100_000;

    private final NodeGroup group;
    private final Map<String, String> filter;

    CommandLog(NodeGroup group, Map<String, String> filter) {
        this.group = group;
        this.filter = filter;
    }

    /// Returns how often a command has been executed on the keys that match a pattern.
    public int executions(String command, String keyPattern) {
        return command(command).key(keyPattern).executions();
    }

    /// Returns how many commands of this view have been executed. Redirected and refused ones do
    /// not count, and neither do those inside scripts or from replication. If a script may have run
    /// one, the test gets the warning `script-count`.
    ///
    /// @throws IllegalStateException if one of them is pending, or its outcome is unknown
    public int executions() {
        return group.executions(filter);
    }

    /// Returns the commands of this view in order of arrival, whatever their outcome.
    public List<LoggedCommand> list() {
        return group.commands(filter).stream().map(LoggedCommand::of).toList();
    }

    public CommandLog command(String... names) {
        return with("command", String.join(",", names));
    }

    public CommandLog key(String pattern) {
        return with("key", pattern);
    }

    public CommandLog client(String pattern) {
        return with("client", pattern);
    }

    public CommandLog library(String pattern) {
        return with("library", pattern);
    }

    public CommandLog user(String pattern) {
        return with("user", pattern);
    }

    public CommandLog address(String pattern) {
        return with("address", pattern);
    }

    private CommandLog with(String name, String value) {
        var copy = new LinkedHashMap<>(filter);
        copy.put(name, value);
        return new CommandLog(group, copy);
    }
}
