package hearsay.simulations.observer.timeline;

import hearsay.node.config.HostPort;
import hearsay.node.port.Log;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.serverlog.ServerEvent;
import hearsay.simulations.observer.timeline.StateKind.Aspect;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The part of the [StateReader] that follows each replica's link, from its own log and its
/// master's.
final class LinkReader {
    private final States states;

    /// The count of each error that a replica has logged since its link went down.
    private final Map<String, Map<String, Integer>> errors = new HashMap<>(); // never iterated

    /// The replicas whose request to sync is only in their own log so far.
    private final Set<String> sentRequests = new HashSet<>(); // never iterated

    /// The replicas whose request to sync is only in their master's log so far.
    private final Set<String> acceptedRequests = new HashSet<>(); // never iterated

    /// The overflows whose replica is not known yet, by master.
    private final Map<String, Integer> unnamedOverflows = new HashMap<>(); // never iterated

    private long nanos;
    private String node = "";

    LinkReader(States states) {
        this.states = states;
    }

    /// Returns a node's master, or "" if it is no replica.
    String masterOf(String replica) {
        return states.get(replica, Aspect.ROLE) instanceof State.Replica role ? role.peer() : "";
    }

    void onLine(EventLogEntry entry, ServerEvent event) {
        nanos = entry.nanos();
        node = entry.source();
        String line = entry.text();
        State link = states.get(node, Aspect.LINK);
        switch (event) {
            case MASTER_LINK_LOST -> loseLink();
            case CONNECTING_TO_MASTER -> {
                sentRequests.remove(node);
                if (!(link instanceof State.LinkDown)) loseLink();
            }
            case PSYNC_SENT -> onSyncRequest(node, sentRequests);
            case SYNC_REQUESTED ->
                    ServerEvent.replicaOf(line)
                            .ifPresent(replica -> onSyncRequest(replica, acceptedRequests));
            case FULL_SYNC_STARTED -> {
                if (link instanceof State.Syncing) states.end(nanos, node, Aspect.LINK);
                enter(new State.Syncing(masterOf(node)));
            }
            case FULL_SYNC_LOADED -> enter(new State.FullySynced(masterOf(node)));
            case PARTIAL_SYNC_ACCEPTED -> {
                // A master logs the request before it knows that no snapshot is needed.
                if (link instanceof State.Waiting) states.retract(node, Aspect.LINK);
                // A dual-channel sync continues the stream while its snapshot is on the way.
                if (!(link instanceof State.Syncing))
                    enter(new State.PartiallySynced(masterOf(node)));
            }
            case REPLICA_TIMED_OUT -> drop(line, State.Drop.TIMEOUT);
            case REPLICA_OVERFLOWED -> {
                if (ServerEvent.replicaOf(line).isPresent()) drop(line, State.Drop.BUFFER_OVERFLOW);
                else unnamedOverflows.merge(node, 1, Integer::sum);
            }
            case REPLICA_LINK_LOST -> {
                if (unnamedOverflows.getOrDefault(node, 0) == 0) return;
                unnamedOverflows.merge(node, -1, Integer::sum);
                drop(line, State.Drop.BUFFER_OVERFLOW);
            }
            default -> {
                ServerEvent.masterOf(line).ifPresent(this::follow);
                if (link instanceof State.LinkDown down && entry.level() == Log.Level.WARNING)
                    countError(down, line);
            }
        }
    }

    private void follow(HostPort address) {
        String master = Integer.toString(address.port());
        if (masterOf(node).equals(master)) {
            states.amend(node, new State.Replica(master, address.host()));
            return;
        }
        enter(new State.Replica(master, address.host()));
        loseLink();
    }

    /// A replica waits once both ends have logged its request. Real logs have no order within a
    /// millisecond, so the master's line can precede all that the replica logged on its way there.
    private void onSyncRequest(String replica, Set<String> requestsOfOneEnd) {
        requestsOfOneEnd.add(replica);
        if (!sentRequests.contains(replica) || !acceptedRequests.contains(replica)) return;
        sentRequests.remove(replica);
        acceptedRequests.remove(replica);
        if (states.get(replica, Aspect.LINK) instanceof State.LinkDown)
            states.enter(nanos, replica, new State.Waiting(masterOf(replica)));
    }

    /// A promoted replica logs the loss of its link too.
    private void loseLink() {
        String master = masterOf(node);
        if (master.isEmpty()) return;
        errors.remove(node);
        if (!(states.get(node, Aspect.LINK) instanceof State.LinkDown down
                && down.peer().equals(master))) enter(new State.LinkDown(master, ""));
    }

    /// The warning that a replica logs most often says why its link is down.
    private void countError(State.LinkDown link, String line) {
        if (line.endsWith("bye bye...")) return;
        var counts = errors.computeIfAbsent(node, _ -> new HashMap<>());
        int count = counts.merge(line, 1, Integer::sum);
        if (counts.values().stream().allMatch(other -> other <= count))
            states.amend(node, new State.LinkDown(link.peer(), line));
    }

    private void drop(String line, State.Drop reason) {
        enter(new State.Dropped(ServerEvent.replicaOf(line).orElse(""), reason));
    }

    private void enter(State state) {
        states.enter(nanos, node, state);
    }
}
