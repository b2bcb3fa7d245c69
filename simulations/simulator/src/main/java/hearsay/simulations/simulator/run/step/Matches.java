package hearsay.simulations.simulator.run.step;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/// The nodes at which an `expect` has matched so far.
///
/// A match is a pair: the sender and the receiver of a message, or a node and the subject of its
/// view. The side that needs each node is evaluated first. So `from = any master, to = all
/// replicas` holds if each replica has heard from some master.
final class Matches {
    /// The second node of a match that has only one.
    static final int NO_NODE = 0;

    private record Pair(int outer, int inner) {}

    private final boolean isSwapped;
    private final NodeSelection outer;
    private final NodeSelection inner;
    private final boolean isMessage;
    private final Set<Pair> pairs = new LinkedHashSet<>();

    Matches(NodeSelection nodes, NodeSelection others, boolean isMessage) {
        isSwapped = !nodes.needsEach() && (others.needsEach() || others.quorum() > nodes.quorum());
        outer = isSwapped ? others : nodes;
        inner = isSwapped ? nodes : others;
        this.isMessage = isMessage;
    }

    /// Returns false if the match adds nothing, so that another step may still use it.
    boolean add(int node, int other) {
        Pair pair = isSwapped ? new Pair(other, node) : new Pair(node, other);
        return !isMetAt(pair.outer) && pairs.add(pair);
    }

    boolean isComplete() {
        return !pairs.isEmpty() && outer.isMetBy(this::isMetAt);
    }

    private boolean isMetAt(int node) {
        NodeSelection partners = partnersOf(node);
        if (partners.ports().isEmpty()) return outer.quorum() == NodeSelection.EACH;
        return partners.isMetBy(partner -> pairs.contains(new Pair(node, partner)));
    }

    /// A node sends nothing to itself.
    private NodeSelection partnersOf(int node) {
        return inner.filter(partner -> !isMessage || partner != node);
    }

    /// Names the nodes that have not matched; "" unless others have.
    String describeMissing() {
        if (pairs.isEmpty()) return "";
        int first = outer.ports().getFirst();
        NodeSelection missing =
                outer.ports().size() > 1
                        ? outer.filter(node -> !isMetAt(node))
                        : partnersOf(first)
                                .filter(partner -> !pairs.contains(new Pair(first, partner)));
        return missing.ports().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", ", " It is missing for ", "."))
                + (missing.quorum() == NodeSelection.EACH
                        ? " Each node must match; if one is enough, write 'any', as in 'any replica'."
                        : "");
    }
}
