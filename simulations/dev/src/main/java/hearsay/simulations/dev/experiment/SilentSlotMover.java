package hearsay.simulations.dev.experiment;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.KeyConflictPolicy;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import hearsay.simulations.launcher.process.reshard.SlotMover;
import hearsay.simulations.launcher.process.reshard.SlotRepairer;
import hearsay.simulations.launcher.reshard.Diagnosis;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.util.List;

/// Moves slots and repairs clusters without showing progress.
final class SilentSlotMover implements SlotMover.MigrationListener {

    private SilentSlotMover() {}

    static void move(ClusterConnections connections, MergedTopology topology, List<SlotMove> moves)
            throws InterruptedException {
        move(connections, topology, moves, new SilentSlotMover());
    }

    /// Moves slots and reports progress to `listener`.
    ///
    /// @throws CommandFailedException if not all slots were moved
    static SlotMover.Outcome move(
            ClusterConnections connections,
            MergedTopology topology,
            List<SlotMove> moves,
            SlotMover.MigrationListener listener)
            throws InterruptedException {
        var outcome =
                new SlotMover(connections, topology, SlotMover.Settings.DEFAULT, listener)
                        .move(moves);
        if (!outcome.isComplete())
            throw new CommandFailedException("The reshard failed: " + outcome.errors());
        return outcome;
    }

    static void repair(ClusterConnections connections, MergedTopology topology, Diagnosis diagnosis)
            throws InterruptedException, NodeRequestException {
        new SlotRepairer(
                        connections,
                        topology,
                        SlotMover.Settings.DEFAULT,
                        new SilentSlotMover(),
                        KeyConflictPolicy.COPY)
                .repair(diagnosis.steps());
    }

    @Override
    public void keys(int moved) {}

    @Override
    public void slots(int moved) {}
}
