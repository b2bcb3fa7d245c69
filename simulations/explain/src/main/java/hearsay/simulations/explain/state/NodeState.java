package hearsay.simulations.explain.state;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Signal;
import java.util.Locale;
import java.util.Optional;

/// A server's state from one line of its log on.
///
/// @param id its ID in a cluster; empty if it is unknown
/// @param master the node that it replicates, if its log names one
/// @param history the replication ID of its data; empty if it is unknown
public record NodeState(
        Event since, String id, Role role, Service service, Optional<Node> master, String history) {
    private static final long MASTER_DELAY_MILLIS = 1900;

    public enum Role {
        MASTER,
        REPLICA,
        UNKNOWN
    }

    public enum Service {
        /// It loads its data, or has not yet found its cluster up.
        STARTING,
        /// It has said that it serves. A stall or a kill leaves no line.
        SERVING,
        /// It refuses clients, because its cluster is down.
        REFUSING,
        STOPPED,
        UNKNOWN
    }

    static NodeState unknown(Event first) {
        return new NodeState(first, "", Role.UNKNOWN, Service.UNKNOWN, Optional.empty(), "");
    }

    public boolean servesAsMaster() {
        return role == Role.MASTER && service == Service.SERVING;
    }

    /// Returns the state after an event; this one if nothing has changed.
    NodeState after(Event event, boolean isCluster, Timeline timeline) {
        if (event.is(Signal.STARTED))
            return new NodeState(event, "", Role.UNKNOWN, Service.STARTING, Optional.empty(), "");
        Service newService = serviceAfter(event, isCluster);
        Role newRole =
                roleAfter(
                        event,
                        isCluster && (newService == Service.STARTING || isJustStarted(event)));
        Optional<Node> newMaster =
                newRole != Role.REPLICA
                        ? Optional.empty()
                        : event.is(Signal.CONNECTING, Signal.FOLLOWS, Signal.FOLLOWS_BY_COMMAND)
                                ? Optional.of(timeline.subjectOf(event))
                                : master;
        String newId = event.is(Signal.OWN_ID) ? event.value(0) : id;
        String newHistory =
                event.is(Signal.NEW_HISTORY, Signal.FULL_SYNC, Signal.SYNC_REQUESTED)
                        ? event.value(0)
                        : event.is(Signal.PARTIAL_SYNC) ? "" : history;
        return equals(new NodeState(since, newId, newRole, newService, newMaster, newHistory))
                ? this
                : new NodeState(event, newId, newRole, newService, newMaster, newHistory);
    }

    /// A cluster's master waits two seconds before it serves.
    private static boolean isJustStarted(Event event) {
        Event first = event.process().events().getFirst();
        return event.millis() - first.millis() < MASTER_DELAY_MILLIS
                && event.process().events().stream()
                        .limit(3)
                        .anyMatch(each -> each.is(Signal.STARTED));
    }

    private Service serviceAfter(Event event, boolean isCluster) {
        return switch (event.signal()) {
            case READY -> isCluster ? Service.STARTING : Service.SERVING;
            case CLUSTER_OK, PROMOTED_BY_COMMAND -> Service.SERVING;
            case CLUSTER_DOWN -> Service.REFUSING;
            case EXITED, CRASHED, START_FAILED, KILLED_FOR_MEMORY -> Service.STOPPED;
            default -> service;
        };
    }

    /// A line that announces a new role still has the letter of the old one. A cluster's replica
    /// starts with that of a master.
    private Role roleAfter(Event event, boolean isJoiningCluster) {
        if (event.is(Signal.ELECTION_WON, Signal.TAKEOVER, Signal.PROMOTED_BY_COMMAND))
            return Role.MASTER;
        if (event.is(Signal.FOLLOWS, Signal.FOLLOWS_BY_COMMAND, Signal.CONNECTING))
            return Role.REPLICA;
        if (role == Role.MASTER
                && since.is(Signal.ELECTION_WON, Signal.TAKEOVER)
                && event.line().role() == 'S') return role;
        return switch (event.line().role()) {
            case 'M' -> isJoiningCluster ? role : Role.MASTER;
            case 'S' -> Role.REPLICA;
            default -> role;
        };
    }

    /// Returns a few words, such as `replica of b, stopped`.
    public String describe() {
        String name =
                role == Role.UNKNOWN
                        ? "role unknown"
                        : master.map(node -> "replica of " + node)
                                .orElse(role.name().toLowerCase(Locale.ROOT));
        return name
                + switch (service) {
                    case STARTING -> ", not ready";
                    case REFUSING -> ", cluster down";
                    case STOPPED -> ", stopped";
                    case SERVING, UNKNOWN -> "";
                };
    }
}
