package hearsay.simulations.faults.testbed;

import hearsay.simulations.faults.fault.Fault;
import java.util.List;

/// The two sides of a partition. Nodes on neither side reach both, and a node may be on both.
///
/// @param isolated the targets, the smaller half, or all nodes of a ring in order
/// @param isLink whether the fault has named both sides
public record Cut(
        Fault.Partition.Shape shape,
        List<Integer> isolated,
        List<Integer> others,
        Fault.Partition.Clients clients,
        boolean isLink) {

    /// Returns the paths between nodes that are blocked.
    public Route route() {
        Route outbound = (from, to) -> from != to && isolated.contains(from) && others.contains(to);
        return switch (shape) {
            case ISOLATE, HALVES, BRIDGE ->
                    (from, to) -> outbound.includes(from, to) || outbound.includes(to, from);
            case MUTE -> outbound;
            case DEAF -> (from, to) -> outbound.includes(to, from);
            case RING ->
                    (from, to) -> {
                        int distance = Math.abs(isolated.indexOf(from) - isolated.indexOf(to));
                        return isolated.contains(from)
                                && isolated.contains(to)
                                && distance > 1
                                && distance < isolated.size() - 1;
                    };
        };
    }
}
