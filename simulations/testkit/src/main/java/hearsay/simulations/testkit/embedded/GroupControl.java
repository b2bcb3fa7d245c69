package hearsay.simulations.testkit.embedded;

import hearsay.client.connection.Reply;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.group.GroupNemesis;
import hearsay.simulations.testkit.hosting.NodeGroup;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Access to the event log and the faults of a group, for callers that share the nodes' class
/// loader.
public final class GroupControl {

    /// An entry of the event log.
    ///
    /// @param id counts from 1; 0 for a command
    /// @param nanos the time since the group was ready
    /// @param source a node's port, or the name of another source
    public record Event(long id, long nanos, String source, String text) {}

    private final Group group;
    private final RealTimeBackend backend;

    /// @param group a group that runs in real time
    public GroupControl(NodeGroup group) {
        this.group = (Group) group;
        backend = (RealTimeBackend) this.group.backend();
    }

    /// Describes each node's view of itself, one line per node.
    public String describeState() {
        return backend.events.replaceNodeIds(group.describeState());
    }

    /// Waits until a condition holds, testing it after every event.
    ///
    /// @throws TimedOut if it does not hold in time
    public void await(BooleanSupplier condition, Duration timeout, String description) {
        backend.events.await(condition, timeout, description, group::describeState);
    }

    public void log(String source, String text) {
        backend.events.append(source, text);
    }

    /// Returns the retained events after the one with the given ID. If there are none, waits up to
    /// `timeout` for the next.
    public List<Event> eventsAfter(long id, Duration timeout) throws InterruptedException {
        return backend.events.linesAfter(id, timeout).stream()
                .map(line -> new Event(line.id(), line.nanos(), line.source(), line.text()))
                .toList();
    }

    /// Returns the retained events and commands within an interval of [#nanos], whose start is
    /// exclusive.
    public List<Event> eventsAndCommands(long fromNanos, long toNanos) {
        return backend.events.linesBetween(fromNanos, toNanos).stream()
                .map(line -> new Event(line.id(), line.nanos(), line.source(), line.text()))
                .toList();
    }

    /// Returns the time since the group was ready.
    public long nanos() {
        return backend.events.nanos();
    }

    /// Leaves the commands of clients out of the event log.
    public void ignoreClientCommands() {
        backend.events.recentCommands().ignoreClients();
    }

    /// Like [#call], after commands that prepare the connection, such as SELECT and ASKING.
    public Reply callAfter(List<List<String>> preamble, int port, String... args) {
        group.beforeCall(args);
        try (var connections = backend.openOwnOperator()) {
            for (var command : preamble)
                connections.call(group.node(port), command.toArray(String[]::new)).orThrow();
            return backend.events.recordCall(
                    port,
                    List.of(args),
                    () ->
                            backend.asClientSees(
                                    List.of(args), connections.call(group.node(port), args)));
        }
    }

    /// Returns the group's injector of faults.
    public GroupNemesis nemesis() {
        return group.nemesis();
    }
}
