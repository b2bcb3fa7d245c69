package hearsay.simulations.testkit.group;

import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.CommandLog;
import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.testkit.hosting.ClientFaultStatus;
import hearsay.simulations.testkit.hosting.CommandRecord;
import hearsay.simulations.testkit.hosting.TestDoubt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The client faults and the command log of a group, in the types of the hosting boundary. It also
/// keeps the counts of removed faults, so that one that never fired can be reported later.
public final class GroupClientFaults {

    /// Limit for the removed faults that are remembered. The oldest are forgotten first.
    private static final int MAX_REMOVED = 10_000;

    /// Hits of one fault that the event log shows, so that they do not displace everything else.
    private static final int MAX_LOGGED_HITS = 20;

    private final ClientFaults faults;
    private final EventSink eventLog;

    /// Guarded by [#faults], so that no hit falls between reading the counts and removing.
    private final TreeMap<Long, ClientFaultStatus> removed = new TreeMap<>();

    static {
        // Loads the classes while the first group starts, so that the first fault is not late.
        var rule = ClientFaultSyntax.parse("drop-reply", Map.of("command", "INCR", "times", "1"));
        var _ = ClientFaultSyntax.format(rule);
    }

    public GroupClientFaults(ClientFaults faults, EventSink eventLog) {
        this.faults = faults;
        this.eventLog = eventLog;
        faults.onApplied(this::log);
    }

    private void log(ClientFaults.Hit hit) {
        if (hit.number() > MAX_LOGGED_HITS) {
            eventLog.signalChange();
            return;
        }
        var subject = hit.command().isEmpty() ? "the connection" : hit.command();
        eventLog.append(
                Integer.toString(hit.node()),
                "--- %s hit %s from %s"
                        .formatted(hit.rule().action().keyword(), subject, hit.address()));
    }

    CommandLog log() {
        return faults.log();
    }

    long add(String keyword, Map<String, String> options, Set<Integer> ports) {
        var rule = ClientFaultSyntax.parse(keyword, options);
        long id = faults.add(rule, ports);
        eventLog.append("client", "--- " + ClientFaultSyntax.format(rule));
        return id;
    }

    boolean remove(long id) {
        synchronized (faults) {
            for (var status : armed()) if (status.id() == id) removed.put(id, status);
            if (removed.size() > MAX_REMOVED) removed.pollFirstEntry();
            return faults.remove(id);
        }
    }

    void removeAll() {
        for (var status : faults.list()) remove(status.id());
    }

    /// Removes and forgets all faults, and switches the log off.
    void reset() {
        synchronized (faults) {
            faults.clear();
            removed.clear();
        }
        faults.log().stop();
    }

    List<ClientFaultStatus> armed() {
        return faults.list().stream().map(GroupClientFaults::toStatus).toList();
    }

    /// Returns the removed faults, then the armed ones.
    List<ClientFaultStatus> all() {
        synchronized (faults) {
            var all = new ArrayList<>(removed.values());
            all.addAll(armed());
            return all;
        }
    }

    ClientFaultStatus get(long id) {
        return all().stream()
                .filter(status -> status.id() == id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no client fault " + id));
    }

    /// Returns a warning for each fault on any command that hit no command on data, although the
    /// application sent some.
    List<TestDoubt> doubts() {
        if (log().recent().stream().noneMatch(GroupClientFaults::isData)) return List.of();
        return all().stream()
                .filter(this::hasMissedData)
                .map(GroupClientFaults::describeMiss)
                .toList();
    }

    private boolean hasMissedData(ClientFaultStatus fault) {
        var rule = ClientFaultSyntax.parse(fault.keyword(), fault.options());
        if (!rule.action().isOnCommands() || !rule.filter().commands().isEmpty()) return false;
        List<LoggedCommand> hit = log().traffic().hitsOf(fault.id()).commands();
        return !hit.isEmpty() && hit.stream().noneMatch(GroupClientFaults::isData);
    }

    private static boolean isData(LoggedCommand command) {
        return CommandPurpose.of(command) == CommandPurpose.DATA;
    }

    private static TestDoubt describeMiss(ClientFaultStatus fault) {
        return TestDoubt.Kind.POSSIBLE_USE.because(
                "'%s' hit only commands without data, such as PING or QUIT, which libraries also send unasked. Give it a command or a key."
                        .formatted(fault.text()));
    }

    private static ClientFaultStatus toStatus(ClientFaults.Status status) {
        var rule = status.rule();
        return new ClientFaultStatus(
                status.id(),
                rule.action().keyword(),
                ClientFaultSyntax.toOptions(rule),
                ClientFaultSyntax.format(rule),
                List.copyOf(status.nodes()),
                status.matched(),
                status.applied());
    }

    List<CommandRecord> commands(Map<String, String> filter) {
        return log().find(ClientFaultSyntax.parseFilter(filter)).stream()
                .map(GroupClientFaults::toRecord)
                .toList();
    }

    int executions(Map<String, String> filter) {
        return log().executions(ClientFaultSyntax.parseFilter(filter));
    }

    static CommandRecord toRecord(LoggedCommand command) {
        return new CommandRecord(
                command.sequence(),
                command.timeMillis(),
                command.node(),
                command.connection(),
                command.address(),
                command.client(),
                command.library(),
                command.user(),
                command.command(),
                command.args(),
                command.keys(),
                command.outcome().name(),
                command.reply(),
                command.delivery().name(),
                command.faultId());
    }
}
