package hearsay.simulations.group;

import hearsay.node.command.Commands;
import hearsay.node.dispatch.Flag;
import hearsay.node.fault.ApplicationTraffic;
import hearsay.node.fault.LoggedCommand;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.hosting.CommandRecord;
import hearsay.simulations.hosting.FaultWatch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The application's traffic that a fault on nodes, or between them, has affected. Thread-safe.
final class NodeFaultWatch implements FaultWatch {
    /// The commands whose result depends on traffic between nodes.
    private static final Set<String> BETWEEN_NODES =
            Set.of("wait", "waitaof", "publish", "spublish", "migrate");

    private static final Pattern UNAVAILABLE =
            Pattern.compile(
                    "\\b(MOVED|ASK|TRYAGAIN|CLUSTERDOWN|MASTERDOWN|READONLY|NOREPLICAS|LOADING|MISCONF|REDIRECT)\\b");

    enum Scope {
        NODES,
        BETWEEN_NODES,
        WRITES
    }

    private final Backend backend;
    private final String text;
    private final Scope scope;
    private final List<Integer> ports;
    private final List<Integer> formerMasters;
    private final ApplicationTraffic.Window window;
    private volatile long endMillis = Long.MAX_VALUE;

    NodeFaultWatch(Backend backend, String text, Scope scope, List<Integer> ports) {
        this.backend = backend;
        this.text = text;
        this.scope = scope;
        this.ports = ports;
        formerMasters = scope == Scope.BETWEEN_NODES ? mastersOf(backend) : List.of();
        window = backend.clientFaults().log().openWindow();
    }

    private static List<Integer> mastersOf(Backend backend) {
        return backend.nodes().stream().filter(GroupNode::isMaster).map(GroupNode::port).toList();
    }

    void end() {
        endMillis = Math.min(endMillis, backend.clientFaults().log().nowMillis());
    }

    @Override
    public List<String> connections() {
        Stream<String> open =
                window.connections().stream()
                        .filter(each -> scope == Scope.NODES && ports.contains(each.node()))
                        .map(ApplicationTraffic.Connection::address);
        return Stream.concat(open, commands().stream().map(CommandRecord::address))
                .distinct()
                .toList();
    }

    @Override
    public List<CommandRecord> commands() {
        return window.commands().stream()
                .filter(this::isAffected)
                .map(GroupClientFaults::toRecord)
                .toList();
    }

    private boolean isAffected(LoggedCommand command) {
        if (CommandLines.isRoutine(command) && !command.command().equals("ping")) return false;
        boolean isRefused =
                command.outcome() == LoggedCommand.Outcome.REJECTED
                        && UNAVAILABLE.matcher(command.reply()).find();
        boolean isTarget = ports.contains(command.node());
        // A replaced master goes on redirecting after the fault has ended.
        if (command.timeMillis() > endMillis) return isRefused && isTarget;
        return isRefused
                || switch (scope) {
                    case NODES -> isTarget;
                    case WRITES -> isTarget && mayWrite(command.command());
                    case BETWEEN_NODES ->
                            BETWEEN_NODES.contains(command.command())
                                    || !formerMasters.contains(command.node());
                };
    }

    private static boolean mayWrite(String name) {
        var command = Commands.table(ServerVersion.DEFAULT).findByFullName(name);
        return command == null || command.is(Flag.WRITE) || command.is(Flag.RUNS_SCRIPT);
    }

    @Override
    public Optional<String> doubt() {
        var log = backend.clientFaults().log();
        // A group that no application has used has a doubt of its own.
        if (!log.isRecording() || !log.traffic().wasUsed() || window.isFull())
            return Optional.empty();
        if (window.commands().isEmpty())
            return Optional.of(
                    "No node received a command from the application during or after '%s'. Use the application once the nodes are back, or make the fault optional."
                            .formatted(text));
        if (scope == Scope.BETWEEN_NODES
                && commands().isEmpty()
                && mastersOf(backend).equals(formerMasters))
            return Optional.of(
                    "'%s' hit only the traffic between nodes, and the application noticed nothing. Use a client fault such as delay-reply or silence, or make the fault optional."
                            .formatted(text));
        return Optional.empty();
    }
}
