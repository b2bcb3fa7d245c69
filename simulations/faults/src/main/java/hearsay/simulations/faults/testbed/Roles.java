package hearsay.simulations.faults.testbed;

import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The current roles of a testbed's nodes. A node that is down has its last known role.
public interface Roles {

    /// Returns the selected nodes without duplicates; empty if none matches.
    ///
    /// @param it the nodes that [TargetSelector.It] selects
    /// @param winner the node that [TargetSelector.Winner] selects, if there is one
    /// @throws IllegalArgumentException if this runtime has a better explanation than "none
    ///   matches"
    List<Integer> resolve(
            TargetSelector target, List<Integer> it, List<Integer> winner, RandomGenerator rng);

    /// Returns the nodes and Sentinels. Their values are their ports.
    List<LiveTargetResolver.Node<Integer>> snapshot();

    /// Records the roles, if a node would otherwise take its own with it when it goes down.
    default void refresh() {}

    /// Returns the name of a node's machine or zone. By default each node has its own.
    default String placeOf(int port, TargetSelector.Area area) {
        return Integer.toString(port);
    }

    /// Returns the ID of a cluster node; empty if it is unknown.
    default Optional<String> idOf(int port) {
        return find(port).map(LiveTargetResolver.Node::id).filter(id -> !id.isEmpty());
    }

    default boolean isSentinel(int port) {
        return find(port).filter(node -> node.role() == TargetSelector.Role.SENTINEL).isPresent();
    }

    default Optional<LiveTargetResolver.Node<Integer>> find(int port) {
        return snapshot().stream().filter(node -> node.port() == port).findFirst();
    }

    /// Returns the master that claims a slot with the highest epoch.
    default Optional<LiveTargetResolver.Node<Integer>> ownerOf(int slot) {
        return snapshot().stream()
                .filter(node ->
                        node.role() == TargetSelector.Role.MASTER && node.slots().contains(slot))
                .max(Comparator.comparingLong(LiveTargetResolver.Node::epoch));
    }

    /// Returns the master of a node's shard: the node itself, or the one that it replicates.
    default Optional<LiveTargetResolver.Node<Integer>> masterFor(int port) {
        return find(port)
                .flatMap(node ->
                        node.role() == TargetSelector.Role.REPLICA
                                ? node.master().flatMap(this::find)
                                : Optional.of(node));
    }
}
