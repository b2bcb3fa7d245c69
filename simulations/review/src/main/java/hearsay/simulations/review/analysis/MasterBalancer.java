package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Chooses a master for each shard so that the masters are spread evenly: first over machines, then
/// over zones.
///
/// One failover is not always enough. If A has two masters, B one and C none, a master may have to
/// move from A to B, and B's own to C. The search follows such chains, and for machines it finds
/// the optimum (Harvey et al., "Semi-matchings for bipartite graphs and load balancing", 2003).
final class MasterBalancer {

    /// A failover that moves a shard's master away from a machine.
    private record Move(Member shard, String from, Member to) {}

    private final Deployment deployment;

    /// The chosen member of each shard, by the shard's current master.
    private final Map<Member, Member> chosen = new LinkedHashMap<>();

    private final Map<String, String> zonesByMachine = new HashMap<>();

    private MasterBalancer(Deployment deployment) {
        this.deployment = deployment;
        for (Member master : deployment.masters()) chosen.put(master, master);
        for (Member member : deployment.members())
            member.place()
                    .zone()
                    .ifPresent(zone -> zonesByMachine.put(member.place().machine(), zone));
    }

    /// Returns the replicas to promote, at most one in each shard.
    static List<Member> promotions(Deployment deployment) {
        if (!deployment.isCluster()) return List.of();
        var balancer = new MasterBalancer(deployment);
        boolean isImproved = true;
        while (isImproved) isImproved = balancer.improve();
        return balancer.chosen.values().stream().filter(Member::isReplica).toList();
    }

    private boolean improve() {
        Map<String, List<Member>> shardsByMachine = new TreeMap<>();
        Map<String, Integer> countsByZone = new HashMap<>();
        chosen.forEach((shard, master) -> {
            shardsByMachine
                    .computeIfAbsent(master.place().machine(), _ -> new ArrayList<>())
                    .add(shard);
            countsByZone.merge(zoneOf(master), 1, Integer::sum);
        });
        return shardsByMachine.keySet().stream()
                .anyMatch(machine -> relieve(machine, shardsByMachine, countsByZone));
    }

    /// Searches breadth-first for a machine that should have one of the source's masters.
    private boolean relieve(
            String source,
            Map<String, List<Member>> shardsByMachine,
            Map<String, Integer> countsByZone) {
        List<Member> sourceShards = shardsByMachine.getOrDefault(source, List.of());
        String sourceZone =
                zoneOf(chosen.getOrDefault(sourceShards.getFirst(), sourceShards.getFirst()));
        Map<String, Move> arrivals = new HashMap<>();
        Deque<String> pending = new ArrayDeque<>(List.of(source));
        while (!pending.isEmpty()) {
            String from = pending.remove();
            for (Member shard : shardsByMachine.getOrDefault(from, List.of()))
                for (Member candidate : candidates(shard)) {
                    String machine = candidate.place().machine();
                    if (machine.equals(source) || arrivals.containsKey(machine)) continue;
                    arrivals.put(machine, new Move(shard, from, candidate));
                    pending.add(machine);
                    int machineGap =
                            sourceShards.size()
                                    - shardsByMachine.getOrDefault(machine, List.of()).size();
                    int zoneGap =
                            countsByZone.getOrDefault(sourceZone, 0)
                                    - countsByZone.getOrDefault(zoneOf(candidate), 0);
                    if (machineGap < 1 || (machineGap == 1 && zoneGap < 2)) continue;
                    for (Move move = arrivals.get(machine);
                            move != null;
                            move = arrivals.get(move.from())) chosen.put(move.shard(), move.to());
                    return true;
                }
        }
        return false;
    }

    private List<Member> candidates(Member shard) {
        List<Member> candidates = new ArrayList<>(List.of(shard));
        for (Member replica : deployment.replicasOf(shard))
            if (replica.isReplicating() && replica.isPromotable()) candidates.add(replica);
        return candidates;
    }

    /// All members of a machine count for one zone, even if the input contradicts itself. Otherwise
    /// the search might not end.
    private String zoneOf(Member member) {
        return zonesByMachine.getOrDefault(member.place().machine(), "");
    }
}
