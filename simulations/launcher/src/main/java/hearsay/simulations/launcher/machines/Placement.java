package hearsay.simulations.launcher.machines;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.simulations.console.CommandFailedException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Assigns the nodes of a plan to machines so that the cluster survives the loss of any one
/// machine.
///
/// Masters are placed round-robin. A replica never shares a machine with its master, and if
/// possible not with another replica of the same master; ties go to the machine with the fewest
/// nodes. The replicas of one machine's masters are spread over the other machines, which then
/// share its load if it is lost.
///
/// ```
/// 3 masters, a replica each      a 7000 7005 | b 7001 7003 | c 7002 7004
/// ```
public final class Placement {

    private final ClusterPlan plan;
    private final List<Machine> machines;
    private final Map<Integer, Integer> machineIndexByPort = new HashMap<>();
    private final int[] nodeCounts;

    /// `replicaCounts[a][b]` is the number of replicas on machine b whose master is on machine a.
    private final int[][] replicaCounts;

    /// @throws CommandFailedException if a master and its replica would have to share a machine
    public Placement(ClusterPlan plan, List<Machine> machines) {
        this.plan = plan;
        this.machines = List.copyOf(machines);
        nodeCounts = new int[machines.size()];
        replicaCounts = new int[machines.size()][machines.size()];
        boolean hasReplicas = plan.masters() < plan.size();
        if (hasReplicas && machines.size() < 2)
            throw new CommandFailedException(
                    "One machine cannot keep masters and their replicas apart: add another one, or launch without replicas (--replicas 0).");
        int next = 0;
        for (PlannedNode node : plan.nodes())
            if (node.masterPort().isEmpty()) assign(node.port(), next++ % machines.size());
        Map<Integer, int[]> siblings = new HashMap<>();
        for (PlannedNode node : plan.nodes()) {
            if (node.masterPort().isEmpty()) continue;
            int master = node.masterPort().get();
            int[] replicas = siblings.computeIfAbsent(master, _ -> new int[machines.size()]);
            int machineIndex =
                    machineForReplica(machineIndexByPort.getOrDefault(master, 0), replicas);
            assign(node.port(), machineIndex);
            replicas[machineIndex]++;
            replicaCounts[machineIndexByPort.getOrDefault(master, 0)][machineIndex]++;
        }
    }

    private void assign(int port, int machineIndex) {
        machineIndexByPort.put(port, machineIndex);
        nodeCounts[machineIndex]++;
    }

    /// Returns the index of the machine for the next replica of a master.
    ///
    /// @param master index of the master's machine
    /// @param replicas number of this master's replicas on each machine so far
    private int machineForReplica(int master, int[] replicas) {
        int count = machines.size();
        return IntStream.range(1, count)
                .map(distance -> (master + distance) % count)
                .boxed()
                .min(
                        Comparator.comparingInt((Integer machineIndex) -> replicas[machineIndex])
                                .thenComparingInt(machineIndex -> nodeCounts[machineIndex])
                                .thenComparingInt(
                                        machineIndex -> replicaCounts[master][machineIndex]))
                .orElseThrow();
    }

    /// Returns the machines that get at least one node.
    public List<Machine> usedMachines() {
        return machines.stream().filter(machine -> !nodesOn(machine).isEmpty()).toList();
    }

    /// Returns the machine of the node with the given port.
    public Machine machineOf(int port) {
        Integer machineIndex = machineIndexByPort.get(port);
        if (machineIndex == null) throw new IllegalArgumentException("no node on port " + port);
        return machines.get(machineIndex);
    }

    /// Returns the nodes placed on the given machine.
    public List<PlannedNode> nodesOn(Machine machine) {
        return plan.nodes().stream()
                .filter(node -> machineOf(node.port()).equals(machine))
                .toList();
    }

    /// Returns a machine's node count as text, such as "1 master, 2 replicas".
    public String describeCounts(Machine machine) {
        long masters = countMasters(machine);
        long replicas = nodesOn(machine).size() - masters;
        return "%s %s, %s %s"
                .formatted(
                        masters,
                        masters == 1 ? "master" : "masters",
                        replicas,
                        replicas == 1 ? "replica" : "replicas");
    }

    private long countMasters(Machine machine) {
        return nodesOn(machine).stream().filter(node -> node.masterPort().isEmpty()).count();
    }

    /// Explains to the user what happens if a machine is lost.
    public String describeMachineLoss() {
        if (plan.masters() == plan.size())
            return "There are no replicas: if a machine fails, no other serves its slots.";
        int majority = plan.masters() / 2 + 1;
        Machine busiest =
                machines.stream().max(Comparator.comparingLong(this::countMasters)).orElseThrow();
        long lostMasters = countMasters(busiest);
        if (plan.masters() - lostMasters >= majority)
            return "The cluster survives the loss of any one machine: none has a master and its"
                    + " replica, and the masters on the others are a majority.";
        return "No machine has a master and its replica, but %s has %s of the %s masters: if it fails, no majority is left, and no replica takes over. %s."
                .formatted(
                        busiest.name(),
                        lostMasters,
                        plan.masters(),
                        machines.size() < 3
                                ? "A third machine prevents that"
                                : "An odd number of masters, or more machines, prevent that");
    }
}
