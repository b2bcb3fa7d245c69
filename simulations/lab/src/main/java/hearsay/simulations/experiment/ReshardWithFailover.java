package hearsay.simulations.experiment;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launch.MigrationProgressBar;
import hearsay.simulations.process.reshard.ClusterConnections;
import hearsay.simulations.process.reshard.NodeRequestException;
import hearsay.simulations.process.reshard.SlotMover;
import hearsay.simulations.realtime.ProcessGroup;
import hearsay.simulations.reshard.ClusterNodesLine;
import hearsay.simulations.reshard.Diagnosis;
import hearsay.simulations.reshard.MergedTopology;
import hearsay.simulations.reshard.SlotMove;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Kills the source or the target halfway through a reshard, then repairs the cluster.
final class ReshardWithFailover {

    private static final long FAILOVER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);
    private static final int POLL_MILLIS = 200;

    private final ProcessGroup cluster;
    private final String nodeKind;
    private final ReshardTimer reshard;
    private final String victim;
    private final String repairTool;
    private boolean wasRepaired;

    /// @param reshard provides the plan of slot moves
    /// @param victim `source` or `target`
    /// @param repairTool the tool that repairs the cluster
    ReshardWithFailover(
            ProcessGroup cluster,
            String nodeKind,
            ReshardTimer reshard,
            String victim,
            String repairTool) {
        this.cluster = cluster;
        this.nodeKind = nodeKind;
        this.reshard = reshard;
        this.victim = victim;
        this.repairTool = repairTool;
    }

    /// @param notes receives a description of each step
    ReshardResult run(ClusterConnections connections, List<String> notes)
            throws IOException, InterruptedException, NodeRequestException {
        MergedTopology topology = connections.awaitConvergence();
        List<SlotMove> moves = reshard.plan(topology);
        boolean isSource = victim.equals("source");
        String victimId = isSource ? moves.getFirst().from() : moves.getFirst().to();
        ClusterNodesLine node = topology.byId(victimId).orElseThrow();
        try (var progressBar = new MigrationProgressBar(nodeKind, moves.size())) {
            var killer =
                    new HalfwayKiller(
                            progressBar,
                            moves.size() / 2,
                            () -> cluster.control().kill(node.port()));
            var outcome =
                    new SlotMover(connections, topology, SlotMover.Settings.DEFAULT, killer)
                            .move(moves);
            var moved =
                    new ReshardResult(
                            (int) outcome.slots(),
                            outcome.keys(),
                            progressBar.elapsedSeconds(),
                            outcome.open());
            notes.add(
                    killer.hasKilled.get()
                            ? "killed the " + victim + ", " + node.address()
                            : "no node was killed");
            outcome.errors().forEach(notes::add);
            notes.add(
                    "half open: "
                            + SlotMove.formatTable(outcome.open(), topology)
                                    .strip()
                                    .replaceAll("\\s*\n\\s*", "; "));
            if (outcome.isComplete()) notes.add("the reshard completed before the node died");
            boolean isHealthy = repair(awaitFailover(connections, notes), connections, notes);
            wasRepaired = isHealthy && killer.hasKilled.get();
            return moved;
        }
    }

    /// Returns whether [#run] has killed a node, and left the cluster healthy.
    boolean wasRepaired() {
        return wasRepaired;
    }

    /// Kills the node once half of the slots and some keys of the following slots have been moved.
    private static final class HalfwayKiller implements SlotMover.MigrationListener {
        private final SlotMover.MigrationListener delegate;
        private final long halfwaySlotCount;
        private final Runnable killAction;
        private final AtomicLong movedSlotCount = new AtomicLong();
        private final AtomicBoolean hasKilled = new AtomicBoolean();

        HalfwayKiller(
                SlotMover.MigrationListener delegate, long halfwaySlotCount, Runnable killAction) {
            this.delegate = delegate;
            this.halfwaySlotCount = halfwaySlotCount;
            this.killAction = killAction;
        }

        @Override
        public void keys(int moved) {
            delegate.keys(moved);
            if (movedSlotCount.get() >= halfwaySlotCount && hasKilled.compareAndSet(false, true))
                killAction.run();
        }

        @Override
        public void slots(int moved) {
            delegate.slots(moved);
            movedSlotCount.addAndGet(moved);
        }
    }

    private MergedTopology awaitFailover(ClusterConnections connections, List<String> notes)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            MergedTopology topology = connections.fetchTopology();
            if (topology.unresponsiveMasters().isEmpty() && topology.unownedSlots().isEmpty()) {
                notes.add(
                        String.format(
                                Locale.ROOT,
                                "a replica took over within %.1f s",
                                (System.nanoTime() - startNanos) / 1e9));
                return connections.awaitConvergence();
            }
            if (System.nanoTime() - startNanos > FAILOVER_TIMEOUT_NANOS)
                throw new CommandFailedException(
                        "No replica took over in time:\n" + topology.formatTable());
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private boolean repair(
            MergedTopology topology, ClusterConnections connections, List<String> notes)
            throws IOException, InterruptedException, NodeRequestException {
        Diagnosis diagnosis = Diagnosis.of(topology, connections.countKeys(topology));
        diagnosis.findings().forEach(finding -> notes.add("found: " + finding));
        if (repairTool.equals("redis-cli")) {
            String failure =
                    RedisCli.runClusterCommand(
                            cluster.directory().resolve("redis-cli-fix.log"),
                            "fix",
                            topology.masters().getFirst().address(),
                            "--cluster-fix-with-unreachable-masters",
                            "--cluster-replace",
                            "--cluster-yes");
            if (!failure.isEmpty()) notes.add("redis-cli --cluster fix: " + failure);
        } else if (!diagnosis.isHealthy()) {
            SilentSlotMover.repair(connections, topology, diagnosis);
        }
        MergedTopology after = connections.awaitConvergence();
        Diagnosis remaining = Diagnosis.of(after, connections.countKeys(after));
        remaining.findings().forEach(finding -> notes.add("still: " + finding));
        notes.add(remaining.isHealthy() ? "repaired" : "not repaired");
        return remaining.isHealthy();
    }
}
