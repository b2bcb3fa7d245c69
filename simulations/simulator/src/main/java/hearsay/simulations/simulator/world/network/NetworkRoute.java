package hearsay.simulations.simulator.world.network;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A set of directed machine-to-machine paths, defined by a predicate so that it also covers
/// machines added later.
@FunctionalInterface
public interface NetworkRoute {

    /// Returns whether traffic from one IP to the other is part of this route.
    boolean matches(String fromIp, String toIp);

    NetworkRoute EVERYWHERE = (_, _) -> true;

    /// Matches all traffic sent by the given IPs.
    static NetworkRoute from(Collection<String> ips) {
        var senders = new LinkedHashSet<>(ips);
        return (from, _) -> senders.contains(from);
    }

    /// Matches all traffic sent to the given IPs.
    static NetworkRoute to(Collection<String> ips) {
        var receivers = new LinkedHashSet<>(ips);
        return (_, to) -> receivers.contains(to);
    }

    /// Matches traffic from one group to another, in that direction only.
    static NetworkRoute oneWay(Collection<String> senderIps, Collection<String> receiverIps) {
        var senders = new LinkedHashSet<>(senderIps);
        var receivers = new LinkedHashSet<>(receiverIps);
        return (from, to) -> senders.contains(from) && receivers.contains(to);
    }

    /// Matches traffic between two groups, in both directions.
    static NetworkRoute between(Collection<String> left, Collection<String> right) {
        return oneWay(left, right).or(oneWay(right, left));
    }

    /// Matches traffic between the given IPs and all others, in both directions, but not among
    /// them.
    static NetworkRoute boundaryOf(Collection<String> ips) {
        var inside = new LinkedHashSet<>(ips);
        return (from, to) -> inside.contains(from) != inside.contains(to);
    }

    /// Matches traffic between members of different groups. An IP in no group never matches.
    static NetworkRoute across(List<? extends Collection<String>> groups) {
        Map<String, Integer> groupIndexByIp = new LinkedHashMap<>();
        for (int i = 0; i < groups.size(); i++) {
            for (var ip : groups.get(i)) groupIndexByIp.put(ip, i);
        }
        return (from, to) -> {
            var fromIndex = groupIndexByIp.get(from);
            var toIndex = groupIndexByIp.get(to);
            return fromIndex != null && toIndex != null && !fromIndex.equals(toIndex);
        };
    }

    /// Matches traffic between members of a ring that are not neighbors.
    static NetworkRoute acrossRing(List<String> ips) {
        Map<String, Integer> positions = new LinkedHashMap<>();
        for (var ip : ips) positions.put(ip, positions.size());
        int size = positions.size();
        return (from, to) -> {
            var fromIndex = positions.get(from);
            var toIndex = positions.get(to);
            if (fromIndex == null || toIndex == null) return false;
            int distance = Math.floorMod(fromIndex - toIndex, size);
            return distance > 1 && distance < size - 1;
        };
    }

    default NetworkRoute or(NetworkRoute other) {
        return (from, to) -> matches(from, to) || other.matches(from, to);
    }

    /// Returns this route without traffic to or from the given IPs.
    default NetworkRoute except(Collection<String> ips) {
        Set<String> excluded = new LinkedHashSet<>(ips);
        return (from, to) ->
                !excluded.contains(from) && !excluded.contains(to) && matches(from, to);
    }
}
