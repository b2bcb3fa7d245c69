package hearsay.simulations.faults.testbed;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The nodes that a fault hits, resolved at the time of the injection.
///
/// @param isEverywhere whether the fault applies to the whole world, clients included
/// @param others if not empty, only the traffic between `ports` and these nodes is affected
public record Target(boolean isEverywhere, List<Integer> ports, List<Integer> others) {

    public static Target of(List<Integer> ports) {
        return new Target(false, ports, List.of());
    }

    public boolean isLink() {
        return !others.isEmpty();
    }

    /// Returns the nodes on both sides.
    public List<Integer> all() {
        return Stream.concat(ports.stream(), others.stream()).distinct().toList();
    }

    /// Returns the paths from the targets, or to them.
    public Route route(boolean isFromTargets) {
        Route outbound = (from, to) -> ports.contains(from) && (!isLink() || others.contains(to));
        return isFromTargets ? outbound : (from, to) -> outbound.includes(to, from);
    }

    /// Returns the paths from and to the targets.
    public Route route() {
        Route outbound = route(true);
        return (from, to) -> outbound.includes(from, to) || outbound.includes(to, from);
    }

    /// Returns the names for the event log: `7000 7003`, or both sides of a link.
    public String names() {
        return isLink() ? names(ports) + " to " + names(others) : names(ports);
    }

    public static String names(List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
