package hearsay.simulations.observer.eventlog;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.node.port.Log;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.serverlog.SentinelLogParser;
import java.util.Optional;

/// A node's log, which writes to the world's event log.
final class NodeEventLog implements Log {

    private static final char REPLICA = 'S';
    private static final char SENTINEL = 'X';
    private static final char STARTING = 'C';

    private final EventLog eventLog;
    private final String node;
    private char role = STARTING;

    NodeEventLog(EventLog eventLog, String node) {
        this.eventLog = eventLog;
        this.node = node;
    }

    @Override
    public void log(Level level, String text) {
        eventLog.note(node, level, LogLine.of(text));
        SentinelViewEvent.parse(text).ifPresent(event -> eventLog.note(node, event));
        SentinelLogParser.ownIdIn(text).ifPresent(id -> eventLog.names().put(id, node));
    }

    @Override
    public void logEvent(ClusterLogEvent event) {
        add(event, Optional.empty());
    }

    @Override
    public void logEvent(ClusterLogEvent event, String line) {
        add(event, Optional.of(line));
    }

    private void add(ClusterLogEvent event, Optional<String> line) {
        Level level = MemberEvent.level(event);
        if (eventLog.keeps(event, level))
            eventLog.add(
                    new EventLogEntry(eventLog.now(), node, level, new MemberEvent(event), line));
    }

    /// Logs role changes and the initial role. A replica also starts as a master, for the 100 ms
    /// until it attaches to its master.
    @Override
    public void setRole(char newRole) {
        if (newRole == role) return;
        String prefix = role == STARTING ? "starts as a " : "is a ";
        Fact fact = role == STARTING ? Fact.Kind.INITIAL_ROLE : Fact.Kind.NONE;
        role = newRole;
        if (newRole == STARTING) return;
        if (newRole == SENTINEL) {
            eventLog.note(
                    node, WorldEvent.of(WorldEvent.RUNNING, "starts as a Sentinel").with(fact));
            return;
        }
        eventLog.note(
                node,
                newRole == REPLICA
                        ? WorldEvent.of(WorldEvent.BECOMES_REPLICA, prefix + "replica").with(fact)
                        : WorldEvent.of(WorldEvent.BECOMES_MASTER, prefix + "master").with(fact));
    }
}
