package hearsay.simulations.launcher.packets;

import hearsay.simulations.faults.testbed.Route;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A directed link between two nodes, identified by their ports. [#LOCAL] stands for this machine,
/// where clients and the launcher's commands run.
public record DirectedLink(int from, int to) implements Comparable<DirectedLink> {

    public static final int LOCAL = 0;

    @Override
    public int compareTo(DirectedLink other) {
        return Comparator.comparingInt(DirectedLink::from)
                .thenComparingInt(DirectedLink::to)
                .compare(this, other);
    }

    private DirectedLink reversed() {
        return new DirectedLink(to, from);
    }

    /// Returns the links between each node on one side and each node on the other.
    ///
    /// @param oneWay true to leave out the reverse direction
    public static SortedSet<DirectedLink> between(
            Collection<Integer> side, Collection<Integer> other, boolean oneWay) {
        var links = new TreeSet<DirectedLink>();
        for (int one : side)
            for (int peer : other) {
                if (one == peer) continue;
                var link = new DirectedLink(one, peer);
                links.add(link);
                if (!oneWay) links.add(link.reversed());
            }
        return links;
    }

    /// Returns the links between the given nodes that a route includes.
    public static SortedSet<DirectedLink> on(Route route, Collection<Integer> ports) {
        var links = between(ports, ports, false);
        links.removeIf(link -> !route.includes(link.from, link.to));
        return links;
    }

    /// Describes the links in as few sentences as possible.
    ///
    /// @param mutualFormat format string for two sides linked in both directions
    /// @param oneWayFormat format string for one direction
    public static List<String> describe(
            Collection<DirectedLink> links, String mutualFormat, String oneWayFormat) {
        List<String> sentences = new ArrayList<>();
        var bidirectional = new TreeSet<DirectedLink>();
        var one = new TreeSet<DirectedLink>();
        for (DirectedLink direction : links)
            (links.contains(direction.reversed()) ? bidirectional : one).add(direction);
        var described = new TreeSet<DirectedLink>();
        groupByDestinations(bidirectional)
                .forEach((others, side) -> {
                    if (!described.addAll(between(side, others, false))) return;
                    boolean isSmaller = side.size() <= others.size();
                    sentences.add(
                            mutualFormat.formatted(
                                    formatPorts(isSmaller ? side : others),
                                    formatPorts(isSmaller ? others : side)));
                });
        groupByDestinations(one)
                .forEach((others, side) ->
                        sentences.add(
                                oneWayFormat.formatted(formatPorts(side), formatPorts(others))));
        return sentences;
    }

    /// Groups source nodes by their set of destinations, which is the key.
    private static Map<SortedSet<Integer>, SortedSet<Integer>> groupByDestinations(
            SortedSet<DirectedLink> links) {
        Map<Integer, SortedSet<Integer>> others = new LinkedHashMap<>();
        for (DirectedLink direction : links)
            others.computeIfAbsent(direction.from, _ -> new TreeSet<>()).add(direction.to);
        Map<SortedSet<Integer>, SortedSet<Integer>> sides = new LinkedHashMap<>();
        others.forEach(
                (node, peers) -> sides.computeIfAbsent(peers, _ -> new TreeSet<>()).add(node));
        return sides;
    }

    static String formatPorts(SortedSet<Integer> ports) {
        return ports.stream()
                .map(port -> port == LOCAL ? "clients" : port.toString())
                .collect(Collectors.joining(", "));
    }

    /// Returns the directions from each side's nodes to those of all later sides, and the reverse
    /// directions unless `oneWay` is set.
    public static SortedSet<DirectedLink> between(List<SortedSet<Integer>> sides, boolean oneWay) {
        var directions = new TreeSet<DirectedLink>();
        for (int i = 0; i < sides.size(); i++)
            for (int j = i + 1; j < sides.size(); j++)
                directions.addAll(between(sides.get(i), sides.get(j), oneWay));
        return directions;
    }
}
