package hearsay.simulations.launch;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.process.reshard.ClusterConnections;
import hearsay.simulations.process.reshard.NodeRequestException;
import hearsay.simulations.process.reshard.SlotMover;
import hearsay.simulations.reshard.ClusterNodesLine;
import hearsay.simulations.reshard.HashSlotKeys;
import hearsay.simulations.reshard.HeldMigration;
import hearsay.simulations.reshard.MergedTopology;
import hearsay.simulations.reshard.SlotMove;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Implements `reshard --hold`, `--finish` and `--roll-back`. Each method returns the exit code.
record HeldMigrationActions(SlotMoveCommand command, ClusterConnections connections) {
    private static final int EPOCH_TIMEOUT_SECONDS = 30;
    private static final int POLL_MILLIS = 100;
    private static final String REPLICA_MIGRATION = "cluster-allow-replica-migration";

    int hold(MergedTopology topology, List<SlotMove> moves) throws InterruptedException {
        PrintWriter out = command.out();
        String options = command.addressOptions().toCommandLine();
        long movedKeys;
        try (var bar = command.openProgressBar("opening", moves.size())) {
            movedKeys = new SlotMover(connections, topology, command.settings(), bar).hold(moves);
        } catch (NodeRequestException failure) {
            throw new CommandFailedException(
                    "%s%nSome slots may be open. To close them: %s fix%s"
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

    static String describeEndings(String clusterOptions) {
        return "Finish it:    %1$s reshard --finish%2$s\nRoll it back: %1$s reshard --roll-back%2$s"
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

    int rollBack() throws IOException, InterruptedException {
        var topology = connections.awaitConvergence();
        var moves = HeldMigration.find(topology);
        var back = HeldMigration.reverse(moves, topology);
        command.printPlan(back, topology);
        if (!command.confirm("Roll the migration back?")) return CommandFailedException.FAILED;
        command.out()
                .println(
                        "Finishing the migration and moving the slots back, so that clients never miss a key.");
        try {
            var pinned = pinEmptyTargets(topology, moves);
            try {
                int exitCode = command.move(connections, topology, moves);
                return exitCode != 0 ? exitCode : command.move(connections, awaitEpochs(), back);
            } finally {
                for (var target : pinned)
                    connections.link(target).call("CONFIG", "SET", REPLICA_MIGRATION, "yes");
            }
        } catch (NodeRequestException failure) {
            throw new CommandFailedException(failure.text());
        }
    }

    /// A source that has not heard the target's new epoch would take the slot back with one that is
    /// too low. A late heartbeat of the target could then make it delete the keys.
    private MergedTopology awaitEpochs() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(EPOCH_TIMEOUT_SECONDS);
        while (true) {
            var topology = connections.awaitConvergence();
            if (topology.areEpochsKnown()) return topology;
            if (System.nanoTime() > deadlineNanos)
                throw new CommandFailedException(
                        "The migration is finished, but not all masters have heard of it, so the slots stay with the target. Use reshard to move them back when the masters reach each other.");
            Thread.sleep(POLL_MILLIS);
        }
    }

    /// Keeps targets that had no slots from becoming replicas when they return their last one.
    private List<ClusterNodesLine> pinEmptyTargets(MergedTopology topology, List<SlotMove> moves)
            throws NodeRequestException, InterruptedException {
        List<ClusterNodesLine> pinned = new ArrayList<>();
        for (var master : topology.masters()) {
            if (!master.slots().isEmpty()
                    || moves.stream().noneMatch(move -> move.to().equals(master.id()))) continue;
            var link = connections.link(master);
            if (link.call("CONFIG", "GET", REPLICA_MIGRATION).items().stream()
                    .noneMatch(item -> item.text().equals("yes"))) continue;
            link.call("CONFIG", "SET", REPLICA_MIGRATION, "no");
            pinned.add(master);
        }
        return pinned;
    }
}
