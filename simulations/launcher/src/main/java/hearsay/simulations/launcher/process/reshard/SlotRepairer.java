package hearsay.simulations.launcher.process.reshard;

import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.RepairStep;
import hearsay.simulations.launcher.reshard.RepairStep.Announce;
import hearsay.simulations.launcher.reshard.RepairStep.BumpEpoch;
import hearsay.simulations.launcher.reshard.RepairStep.Claim;
import hearsay.simulations.launcher.reshard.RepairStep.Close;
import hearsay.simulations.launcher.reshard.RepairStep.Finish;
import hearsay.simulations.launcher.reshard.RepairStep.MoveKeys;
import hearsay.simulations.launcher.reshard.RepairStep.Release;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Executes the steps planned by [hearsay.simulations.launcher.reshard.RepairPlanner].
///
/// The steps of one slot run in order, in waves across slots: all first steps, then all second
/// steps, and so on. Ownership of all slots is settled before any key moves, because while a slot
/// has no owner the cluster is down and its nodes refuse to migrate.
public final class SlotRepairer {

    private static final long CLUSTER_OK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int POLL_MILLIS = 100;

    private final ClusterConnections connections;
    private final MergedTopology topology;
    private final SlotMover.Settings settings;
    private final SlotMover.MigrationListener listener;
    private final KeyConflictPolicy policy;
    private final KeyMigrator migrator;
    private final List<String> conflicts = new ArrayList<>();

    public SlotRepairer(
            ClusterConnections connections,
            MergedTopology topology,
            SlotMover.Settings settings,
            SlotMover.MigrationListener listener,
            KeyConflictPolicy policy) {
        this.connections = connections;
        this.topology = topology;
        this.settings = settings;
        this.listener = listener;
        this.policy = policy;
        migrator = new KeyMigrator(connections, settings, listener);
    }

    /// @return the keys with two conflicting values, both of which were kept
    public List<String> repair(List<RepairStep> steps)
            throws NodeRequestException, InterruptedException {
        SequencedMap<Integer, List<RepairStep>> bySlot = new LinkedHashMap<>();
        for (RepairStep step : steps)
            bySlot.computeIfAbsent(step.slot(), _ -> new ArrayList<>()).add(step);
        List<List<RepairStep>> ownership = new ArrayList<>();
        List<List<RepairStep>> moves = new ArrayList<>();
        for (List<RepairStep> slotSteps : bySlot.values()) {
            int first = indexOfFirstMove(slotSteps);
            ownership.add(slotSteps.subList(0, first));
            if (first < slotSteps.size()) moves.add(slotSteps.subList(first, slotSteps.size()));
        }
        runInWaves(ownership);
        if (!moves.isEmpty()) awaitClusterOk();
        runInWaves(moves);
        return List.copyOf(conflicts);
    }

    private static int indexOfFirstMove(List<RepairStep> steps) {
        for (int i = 0; i < steps.size(); i++)
            if (steps.get(i) instanceof MoveKeys || steps.get(i) instanceof Finish) return i;
        return steps.size();
    }

    private void runInWaves(List<List<RepairStep>> slots)
            throws NodeRequestException, InterruptedException {
        for (int wave = 0; ; wave++) {
            List<RepairStep> waveSteps = new ArrayList<>();
            for (List<RepairStep> slotSteps : slots)
                if (wave < slotSteps.size()) waveSteps.add(slotSteps.get(wave));
            if (waveSteps.isEmpty()) return;
            runWave(waveSteps);
        }
    }

    /// Waits for `cluster_state:ok`, which a node reports shortly after it learns the owners of all
    /// slots.
    private void awaitClusterOk() throws NodeRequestException, InterruptedException {
        long deadlineNanos = System.nanoTime() + CLUSTER_OK_TIMEOUT_NANOS;
        for (ClusterNodesLine master : topology.masters()) {
            while (!connections.link(master).call("CLUSTER", "INFO").text().contains("state:ok")) {
                if (System.nanoTime() > deadlineNanos)
                    throw NodeRequestException.errorReply(
                            master.address(), "CLUSTER INFO", "cluster_state:fail, still");
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        }
    }

    private void runWave(List<RepairStep> steps) throws NodeRequestException, InterruptedException {
        List<SlotMove> pendingMoves = new ArrayList<>();
        SequencedMap<String, List<byte[][]>> requests = new LinkedHashMap<>();
        SequencedMap<String, List<Integer>> claims = new LinkedHashMap<>();
        var epochBumps = new TreeMap<String, Boolean>();
        for (RepairStep step : steps) {
            String slot = Integer.toString(step.slot());
            switch (step) {
                case Close close ->
                        addClusterRequest(requests, close.node(), "SETSLOT", slot, "STABLE");
                case BumpEpoch bump -> epochBumps.put(bump.node(), true);
                case Release release -> {
                    addClusterRequest(requests, release.node(), "DELSLOTS", slot);
                    addClusterRequest(
                            requests, release.node(), "SETSLOT", slot, "NODE", release.owner());
                    addClusterRequest(
                            requests,
                            release.node(),
                            "SETSLOT",
                            slot,
                            "IMPORTING",
                            release.owner());
                }
                case Announce announce -> {
                    for (ClusterNodesLine master : topology.masters())
                        addClusterRequest(
                                requests, master.id(), "SETSLOT", slot, "NODE", announce.owner());
                }
                case Claim claim -> {
                    claims.computeIfAbsent(claim.node(), _ -> new ArrayList<>()).add(claim.slot());
                    epochBumps.put(claim.node(), true);
                }
                case MoveKeys moveKeys -> migrateStrayKeys(moveKeys);
                case Finish finish ->
                        pendingMoves.add(new SlotMove(finish.slot(), finish.from(), finish.to()));
            }
        }
        for (var entry : claims.entrySet()) claim(link(entry.getKey()), entry.getValue());
        for (String id : epochBumps.keySet()) addClusterRequest(requests, id, "BUMPEPOCH");
        for (var entry : requests.entrySet()) link(entry.getKey()).callAll(entry.getValue());
        finish(pendingMoves);
    }

    private static void addClusterRequest(
            SequencedMap<String, List<byte[][]>> requests, String node, String... args) {
        requests.computeIfAbsent(node, _ -> new ArrayList<>()).add(NodeLink.encodeCluster(args));
    }

    /// Assigns slots to a node. DELSLOTS comes first, because ADDSLOTS is refused while the node
    /// wrongly believes that another master owns the slot.
    private static void claim(NodeLink node, List<Integer> slots)
            throws NodeRequestException, InterruptedException {
        List<byte[][]> delSlots = new ArrayList<>();
        List<byte[][]> addSlots = new ArrayList<>();
        for (int slot : slots) {
            delSlots.add(NodeLink.encode("CLUSTER", "DELSLOTS", Integer.toString(slot)));
            addSlots.add(NodeLink.encode("CLUSTER", "ADDSLOTS", Integer.toString(slot)));
        }
        node.pipeline(delSlots);
        node.callAll(addSlots);
    }

    /// Moves stray keys to the owner. The slot is opened first, because only then does the node
    /// allow its keys to be migrated, read and deleted.
    private void migrateStrayKeys(MoveKeys moveKeys)
            throws NodeRequestException, InterruptedException {
        String slot = Integer.toString(moveKeys.slot());
        NodeLink from = link(moveKeys.from());
        from.call("CLUSTER", "SETSLOT", slot, "IMPORTING", moveKeys.owner());
        List<String> slotConflicts =
                migrator.migrateToOwner(
                        moveKeys.slot(), node(moveKeys.from()), node(moveKeys.owner()), policy);
        conflicts.addAll(slotConflicts);
        if (slotConflicts.isEmpty()) from.call("CLUSTER", "SETSLOT", slot, "STABLE");
    }

    private void finish(List<SlotMove> moves) throws NodeRequestException, InterruptedException {
        if (moves.isEmpty()) return;
        var outcome = new SlotMover(connections, topology, settings, listener).move(moves);
        if (!outcome.errors().isEmpty())
            throw NodeRequestException.noReply(
                    "finishing " + moves.size() + " slots", outcome.errors().getFirst());
    }

    private NodeLink link(String id) throws NodeRequestException, InterruptedException {
        return connections.link(node(id));
    }

    private ClusterNodesLine node(String id) throws NodeRequestException {
        return topology.byId(id).orElseThrow(() -> NodeRequestException.noReply(id, "unknown"));
    }
}
