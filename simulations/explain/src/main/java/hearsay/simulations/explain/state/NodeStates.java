package hearsay.simulations.explain.state;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The states of all servers over time. Before a log's first line and after its last, nothing is
/// known.
public final class NodeStates {
    private final Map<NodeLog, List<NodeState>> byLog = new HashMap<>(); // never iterated
    private final Set<NodeLog> clusterLogs = new HashSet<>(); // never iterated

    public NodeStates(Timeline timeline) {
        for (NodeLog log : timeline.logs()) {
            if (log.isSentinel()) continue;
            boolean isCluster = log.events().stream().anyMatch(NodeStates::showsCluster);
            if (isCluster) clusterLogs.add(log);
            List<NodeState> states =
                    new ArrayList<>(List.of(NodeState.unknown(log.events().getFirst())));
            for (Event event : log.events()) {
                NodeState next = states.getLast().after(event, isCluster, timeline);
                if (!next.equals(states.getLast())) states.add(next);
            }
            byLog.put(log, states);
        }
    }

    private static boolean showsCluster(Event event) {
        return (event.is(Signal.MODE) && event.value(0).equals("cluster"))
                || event.is(
                        Signal.OWN_ID,
                        Signal.CLUSTER_OK,
                        Signal.CLUSTER_DOWN,
                        Signal.DECLARES_FAILED,
                        Signal.HEARS_FAILED,
                        Signal.CLEARS_FAILURE,
                        Signal.FOLLOWS,
                        Signal.ELECTION_WON,
                        Signal.VOTES);
    }

    public boolean isInCluster(NodeLog log) {
        return clusterLogs.contains(log);
    }

    /// Returns a server's states in the order of its lines; none for a Sentinel.
    public List<NodeState> of(NodeLog log) {
        return byLog.getOrDefault(log, List.of());
    }

    /// Returns the states that a node enters from a time on.
    public Stream<NodeState> from(Node node, long millis) {
        List<NodeState> states = node.log().map(this::of).orElse(List.of());
        return states.subList(countBefore(states, millis), states.size()).stream();
    }

    /// Returns the state that a node was in just before a time.
    public Optional<NodeState> before(Node node, long millis) {
        List<NodeState> states = node.log().map(this::of).orElse(List.of());
        int count = countBefore(states, millis);
        return count == 0 ? Optional.empty() : Optional.of(states.get(count - 1));
    }

    private static int countBefore(List<NodeState> states, long millis) {
        int low = 0;
        int high = states.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (states.get(middle).since().millis() < millis) low = middle + 1;
            else high = middle;
        }
        return low;
    }
}
