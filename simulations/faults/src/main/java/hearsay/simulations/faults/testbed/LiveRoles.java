package hearsay.simulations.faults.testbed;

import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The roles of running nodes, with the targets that [LiveTargetResolver] allows.
///
/// @param nodes takes a snapshot; the values of its nodes are their ports
public record LiveRoles(Supplier<List<LiveTargetResolver.Node<Integer>>> nodes) implements Roles {

    @Override
    public List<Integer> resolve(
            TargetSelector target, List<Integer> it, List<Integer> winner, RandomGenerator rng) {
        return new LiveTargetResolver<>(snapshot(), rng).select(target);
    }

    @Override
    public List<LiveTargetResolver.Node<Integer>> snapshot() {
        return nodes.get();
    }
}
