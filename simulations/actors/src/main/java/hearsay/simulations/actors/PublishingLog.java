package hearsay.simulations.actors;

import hearsay.client.actor.NodeEvent;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.node.port.Log;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's log, which publishes its events and passes its lines to SLF4J.
final class PublishingLog implements Log {

    private static final Logger LOGGER = LoggerFactory.getLogger("hearsay.actors");

    private final int port;
    private final NodeNames names;
    private final Consumer<NodeEvent> events;
    private @Nullable Character role;
    private volatile String lastWarning = "none";

    PublishingLog(int port, NodeNames names, Consumer<NodeEvent> events) {
        this.port = port;
        this.names = names;
        this.events = events;
    }

    @Override
    public void log(Level level, String text) {
        if (level.compareTo(Level.NOTICE) < 0) return;
        if (level == Level.WARNING) lastWarning = text;
        LOGGER.debug("{} {}", port, text);
        publish(new LogLine(text));
    }

    @Override
    public void logEvent(ClusterLogEvent event) {
        Log.super.logEvent(event);
        publish(new MemberEvent(event));
    }

    @Override
    public void setRole(char newRole) {
        if (role != null && role != newRole) {
            String name = newRole == 'S' ? WorldEvent.BECOMES_REPLICA : WorldEvent.BECOMES_MASTER;
            events.accept(new NodeEvent(port, name, Map.of()));
        }
        role = newRole;
    }

    /// Returns whether the node has reported its first role, so that a change would be published.
    boolean hasRole() {
        return role != null;
    }

    String lastWarning() {
        return lastWarning;
    }

    private void publish(EntryContent content) {
        ProtocolEvents.eventsOf(new EventLogEntry(0, Integer.toString(port), Level.NOTICE, content))
                .filter(event -> !event.name().equals(ProtocolEvents.LOG))
                .map(event -> event.withPorts(names::replaceIds))
                .forEach(event -> events.accept(new NodeEvent(port, event.name(), event.fields())));
    }
}
