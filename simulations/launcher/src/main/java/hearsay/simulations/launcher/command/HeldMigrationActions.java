package hearsay.simulations.launcher.command;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.InterruptHook;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import hearsay.simulations.launcher.process.reshard.SlotMover;
import hearsay.simulations.launcher.reshard.HashSlotKeys;
import hearsay.simulations.launcher.reshard.HeldMigration;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.ReshardPreconditions;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/// Implements `reshard --hold` and `--finish`. Each method returns the exit code.
record HeldMigrationActions(SlotMoveCommand command, ClusterConnections connections) {

    int hold(MergedTopology topology, List<SlotMove> moves) throws InterruptedException {
        PrintWriter out = command.out();
        String options = command.addressOptions().toCommandLine();
        new Rollback(command, connections).abandon(topology);
        long movedKeys;
        try (var bar = command.openProgressBar("opening", moves.size())) {
            var mover = new SlotMover(connections, topology, command.settings(), bar);
            var hook =
                    InterruptHook.open(() -> {
                        var open = mover.stopHolding();
                        bar.close();
                        reportInterruption(open);
                    });
            try (hook) {
                movedKeys = mover.hold(moves);
            }
            if (mover.isStopped()) return CommandFailedException.FAILED;
        } catch (NodeRequestException failure) {
            throw new CommandFailedException(
                    "%s%nSome slots may be open. To close them: %s cluster fix%s"
                            .formatted(failure.text(), ProgramName.NAME, options));
        }
        JsonReport.put(out, "openSlots", moves.stream().map(SlotMove::slot).toList());
        JsonReport.put(out, "movedKeys", movedKeys);
        out.printf(
                "Holding %s halfway, after moving %s. The source answers ASK for a key that it does not have.%n",
                moves.size() == 1 ? "slot " + moves.getFirst().slot() : moves.size() + " slots",
                movedKeys == 1 ? "1 key" : movedKeys + " keys");
        out.printf(
                "To see one, send %s: GET %s%n",
                topology.addressOf(moves.getFirst().from()),
                HashSlotKeys.find("try:%s", moves.getFirst().slot()));
        out.println(describeEndings(options));
        return 0;
    }

    private void reportInterruption(List<SlotMove> open) {
        PrintWriter out = command.out();
        JsonReport.put(out, "complete", false);
        JsonReport.put(out, "openSlots", open.stream().map(SlotMove::slot).toList());
        if (open.isEmpty()) {
            out.println("Interrupted. No slot is open.");
        } else {
            var slots = new SlotSet.Builder();
            open.forEach(move -> slots.add(move.slot()));
            out.printf(
                    "Interrupted. %s still open.%n",
                    ReshardPreconditions.describeSlots(slots.build(), "is", "are"));
            out.println(describeEndings(command.addressOptions().toCommandLine()));
        }
        out.flush();
    }

    static String describeEndings(String clusterOptions) {
        return "Finish it:    %1$s cluster reshard --finish%2$s\nRoll it back: %1$s cluster reshard --roll-back%2$s"
                .formatted(ProgramName.NAME, clusterOptions);
    }

    int finish() throws IOException, InterruptedException {
        var topology = connections.awaitConvergence();
        var moves = HeldMigration.find(topology);
        command.printPlan(moves, topology);
        return command.confirm("Finish the migration?")
                ? command.move(connections, topology, moves)
                : CommandFailedException.FAILED;
    }
}
