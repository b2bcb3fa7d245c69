package hearsay.simulations.faults.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Resolves a [TargetSelector] to the nodes that it currently selects, both in virtual time and on
/// real processes.
///
/// @param <N> the node type
/// @param it the nodes that [TargetSelector.It] selects
/// @param winner the nodes that [TargetSelector.Winner] selects
public record TargetResolver<N>(Roles<N> roles, List<N> it, List<N> winner, RandomGenerator rng) {

    /// The current roles of the nodes. All lists have a deterministic order.
    public interface Roles<N> {

        /// Returns the node on that port, if there is one.
        List<N> findByPort(int port);

        /// Returns the nodes with that address or ID prefix. The nodes of a scenario have neither.
        default List<N> findByName(String name) {
            return List.of();
        }

        /// Returns the master that serves a slot, if there is one.
        Optional<N> masterOf(int slot);

        /// Returns the replicas of the given masters.
        List<N> replicasOf(List<N> masters);

        /// Returns the masters that own slots and therefore vote.
        List<N> voters();

        /// Returns all nodes of a role, including those that are down.
        List<N> all(TargetSelector.Role role);

        boolean isUp(N node);

        /// Returns the name of the node's machine or zone.
        String placeOf(N node, TargetSelector.Area area);

        /// Returns an order in which the replica selected by [TargetSelector.ReplicaOf.Rank#BEST]
        /// comes first.
        Comparator<N> bestFirst();
    }

    /// Returns the selected nodes without duplicates; empty if none matches.
    public List<N> resolve(TargetSelector target) {
        return List.copyOf(find(target));
    }

    private LinkedHashSet<N> find(TargetSelector target) {
        return switch (target) {
            case TargetSelector.Port(int port) -> toSet(roles.findByPort(port));
            case TargetSelector.Named(String name) -> toSet(roles.findByName(name));
            case TargetSelector.OnlyMaster() -> {
                var masters = roles.voters();
                yield toSet(masters.size() == 1 ? masters : List.<N>of());
            }
            case TargetSelector.MasterOf(int slot) -> toSet(roles.masterOf(slot).stream().toList());
            case TargetSelector.ReplicaOf(int slot, var rank) ->
                    toSet(
                            selectByRank(
                                    roles.replicasOf(roles.masterOf(slot).stream().toList()),
                                    rank));
            case TargetSelector.Any(int count, var role) ->
                    toSet(pickRandom(filterRunning(roles.all(role)), count));
            case TargetSelector.All(var role) -> toSet(roles.all(role));
            case TargetSelector.In(var area, String name) -> processesIn(area, List.of(name));
            case TargetSelector.AnyPlace(int count, var area) ->
                    processesIn(area, pickRandom(places(area, filterRunning(processes())), count));
            case TargetSelector.PlaceOf(var area, var nodes) ->
                    processesIn(area, places(area, List.copyOf(find(nodes))));
            case TargetSelector.Minority() -> {
                var voters = roles.voters();
                yield toSet(pickRandom(voters, (voters.size() - 1) / 2));
            }
            case TargetSelector.Majority() -> {
                var voters = roles.voters();
                yield toSet(pickRandom(voters, voters.size() / 2 + 1));
            }
            case TargetSelector.Link(var first, var others) -> {
                var found = find(first);
                found.addAll(find(others));
                yield found;
            }
            case TargetSelector.WithReplicas(var masters) -> {
                var found = find(masters);
                found.addAll(roles.replicasOf(List.copyOf(found)));
                yield found;
            }
            case TargetSelector.Union(var targets) -> {
                var found = new LinkedHashSet<N>();
                for (var item : targets) found.addAll(find(item));
                yield found;
            }
            case TargetSelector.It() -> toSet(it);
            case TargetSelector.Winner() -> toSet(winner);
        };
    }

    private static <N> LinkedHashSet<N> toSet(List<N> nodes) {
        return new LinkedHashSet<>(nodes);
    }

    private LinkedHashSet<N> processesIn(TargetSelector.Area area, List<String> places) {
        var found = new LinkedHashSet<N>();
        for (String place : places)
            for (N process : processes())
                if (roles.placeOf(process, area).equals(place)) found.add(process);
        return found;
    }

    private List<String> places(TargetSelector.Area area, List<N> processes) {
        return processes.stream().map(item -> roles.placeOf(item, area)).distinct().toList();
    }

    private List<N> processes() {
        var all = new ArrayList<>(roles.all(TargetSelector.Role.NODE));
        all.addAll(roles.all(TargetSelector.Role.SENTINEL));
        return all;
    }

    private List<N> filterRunning(List<N> nodes) {
        return nodes.stream().filter(roles::isUp).toList();
    }

    /// Picks `count` random elements, or all if there are fewer.
    private <T> List<T> pickRandom(List<T> candidates, int count) {
        var remaining = new ArrayList<>(candidates);
        var chosen = new ArrayList<T>();
        while (chosen.size() < count && !remaining.isEmpty())
            chosen.add(remaining.remove(rng.nextInt(remaining.size())));
        return chosen;
    }

    /// Selects replicas by rank. A replica that is down is eligible only if all are down.
    private List<N> selectByRank(List<N> replicas, TargetSelector.ReplicaOf.Rank rank) {
        if (rank == TargetSelector.ReplicaOf.Rank.EVERY || replicas.isEmpty()) return replicas;
        var alive = filterRunning(replicas);
        var eligible = new ArrayList<>(alive.isEmpty() ? replicas : alive);
        eligible.sort(roles.bestFirst());
        return switch (rank) {
            case BEST -> List.of(eligible.getFirst());
            case WORST -> List.of(eligible.getLast());
            case ANY -> pickRandom(eligible, 1);
            case FIRST -> List.of(replicas.getFirst());
            case EVERY -> eligible;
        };
    }
}
