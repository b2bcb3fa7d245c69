package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Assigns the small integers by which the page data refers to nodes.
final class NodeNumbers {

    /// The number for the world as a whole, a client or an operator.
    static final int WORLD = -1;

    /// The lowest Sentinel port, both here and in Redis.
    private static final int FIRST_SENTINEL_PORT = 26379;

    private final Map<String, Integer> numbers = new LinkedHashMap<>();
    private final Predicate<String> isSentinel;
    private final Map<String, String> locations;
    private final PodNames pods;
    private int writtenCount;

    /// Creates a numbering for a simulated run, in which Sentinels are recognized by their ports.
    ///
    /// @param locations the location of each node by name; omits nodes with no location to show
    NodeNumbers(Map<String, String> locations, PodNames pods) {
        this(
                name -> name.matches("\\d{5}") && Integer.parseInt(name) >= FIRST_SENTINEL_PORT,
                locations,
                pods);
    }

    NodeNumbers(Predicate<String> isSentinel) {
        this(isSentinel, Map.of(), PodNames.NONE);
    }

    private NodeNumbers(
            Predicate<String> isSentinel, Map<String, String> locations, PodNames pods) {
        this.isSentinel = isSentinel;
        this.locations = Map.copyOf(locations);
        this.pods = pods;
    }

    PodNames pods() {
        return pods;
    }

    /// Returns the number of a node, assigning one if needed.
    int of(String name) {
        if (name.isEmpty() || name.equals(EventLogEntry.WORLD)) return WORLD;
        return numbers.computeIfAbsent(name, _ -> numbers.size());
    }

    /// Returns the number of a node without assigning one. Clients have no number.
    int lookup(String name) {
        return numbers.getOrDefault(name, WORLD);
    }

    /// Returns the nodes that were numbered since the last call.
    List<JsonObject> takeNewNodes() {
        var newNodes = numbers.keySet().stream().skip(writtenCount).map(this::toJson).toList();
        writtenCount += newNodes.size();
        return newNodes;
    }

    private JsonObject toJson(String name) {
        String kind = isSentinel.test(name) ? "sentinel" : "node";
        var node = new JsonObject().put("name", name).put("kind", kind);
        pods.find(name).ifPresent(pod -> node.put("pod", pod));
        return locations.containsKey(name) ? node.put("place", locations.get(name)) : node;
    }
}
