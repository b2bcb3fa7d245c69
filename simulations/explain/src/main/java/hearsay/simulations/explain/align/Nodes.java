package hearsay.simulations.explain.align;

import hearsay.simulations.explain.read.NodeLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The nodes by their logs, IDs and addresses.
public final class Nodes {

    private final Map<String, Node> byAlias = new LinkedHashMap<>();
    private final Map<NodeLog, Node> byLog = new LinkedHashMap<>();

    public Node of(NodeLog log) {
        return byLog.computeIfAbsent(
                log,
                _ -> {
                    var node = new Node();
                    node.log = log;
                    return node;
                });
    }

    /// @param alias an ID, or an address with a port
    public Node of(String alias) {
        return byAlias.computeIfAbsent(
                alias,
                _ -> {
                    var node = new Node();
                    (alias.contains(":") ? node.addresses : node.ids).add(alias);
                    return node;
                });
    }

    /// Returns a new node about which nothing is known.
    public Node unknown() {
        return new Node();
    }

    List<String> addresses() {
        return byAlias.keySet().stream().filter(alias -> alias.contains(":")).toList();
    }

    /// Records that two nodes are the same, unless both have a log.
    void merge(Node first, Node second) {
        if (first.equals(second) || (first.log != null && second.log != null)) return;
        Node kept = second.log != null ? second : first;
        Node dropped = kept.equals(first) ? second : first;
        kept.ids.addAll(dropped.ids);
        kept.addresses.addAll(dropped.addresses);
        for (String id : dropped.ids) byAlias.put(id, kept);
        for (String address : dropped.addresses) byAlias.put(address, kept);
    }

    /// Merges two nodes on circumstantial evidence, unless what is known of them contradicts it.
    void mergeIfPossible(Node first, Node second) {
        if (!first.ids.isEmpty() && !second.ids.isEmpty()) return;
        if (hasOtherPort(first, second) || hasOtherPort(second, first)) return;
        merge(first, second);
    }

    private static boolean hasOtherPort(Node withLog, Node withAddress) {
        return withLog.log().flatMap(NodeLog::port).stream()
                .anyMatch(port ->
                        withAddress.addresses.stream()
                                .anyMatch(address -> !address.endsWith(":" + port)));
    }
}
