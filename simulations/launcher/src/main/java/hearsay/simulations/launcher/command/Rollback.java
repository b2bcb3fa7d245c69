package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.InterruptHook;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import hearsay.simulations.launcher.reshard.HeldMigration;
import hearsay.simulations.launcher.reshard.InvalidPlanException;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.RollbackPlan;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// Implements `reshard --roll-back`: finishes the held migration, and then reverses it. Keys cannot
/// simply be sent back: the source accepts them only after it has closed the slot, and then clients
/// miss those that are still away.
///
/// A [RollbackJournal] exists from before the first change until after the last one.
record Rollback(SlotMoveCommand command, ClusterConnections connections) {
    private static final int EPOCH_TIMEOUT_SECONDS = 30;
    private static final int POLL_MILLIS = 100;
    private static final String REPLICA_MIGRATION = "cluster-allow-replica-migration";

    /// Resumes the interrupted rollback, or else starts one.
    ///
    /// @return the exit code
    int run() throws IOException, InterruptedException {
        var topology = connections.awaitConvergence();
        var interrupted = RollbackJournal.find(topology);
        try {
            return interrupted.isPresent() ? resume(interrupted.get(), topology) : start(topology);
        } catch (NodeRequestException failure) {
            throw new CommandFailedException(failure.text());
        }
    }

    /// Gives up an interrupted rollback before another command moves slots. Its journal would
    /// otherwise decide the direction of a later rollback.
    void abandon(MergedTopology topology) throws InterruptedException {
        var journal = RollbackJournal.find(topology);
        if (journal.isEmpty()) return;
        try {
            setReplicaMigration(journal.get(), topology, "yes");
        } catch (NodeRequestException failure) {
            throw new CommandFailedException(failure.text());
        }
        journal.get().delete();
        command.out().println("An interrupted rollback is abandoned, and cannot be resumed.");
    }

    private int start(MergedTopology topology)
            throws IOException, NodeRequestException, InterruptedException {
        var held = HeldMigration.find(topology);
        var plan = RollbackPlan.of(held, topology);
        command.printPlan(plan.back(), topology);
        if (!command.confirm("Roll the migration back?")) return CommandFailedException.FAILED;
        var journal = new RollbackJournal(held, findTargetsToPin(topology, held));
        try {
            journal.write();
        } catch (CommandFailedException unwritable) {
            String warning =
                    "%s. If this rollback is interrupted, do not repeat it: that could move the slots the wrong way. XDG_STATE_HOME chooses the directory."
                            .formatted(unwritable.getMessage());
            ClusterJson.warn(command.out(), List.of(warning));
        }
        command.out()
                .println(
                        "Finishing the migration and moving the slots back, so that clients never miss a key.");
        return execute(plan, journal, topology);
    }

    private int resume(RollbackJournal journal, MergedTopology topology)
            throws IOException, NodeRequestException, InterruptedException {
        RollbackPlan plan;
        try {
            plan = RollbackPlan.of(journal.held(), topology);
        } catch (InvalidPlanException e) {
            throw new CommandFailedException(
                    "An interrupted rollback cannot be resumed. %s%n%s%nTo abandon it, delete %s."
                            .formatted(
                                    e.getMessage(),
                                    describeManualEnding(journal, topology),
                                    journal.file()));
        }
        command.out().println("Resuming an interrupted rollback.");
        if (!plan.back().isEmpty()) command.printPlan(plan.back(), topology);
        return command.confirm("Roll the migration back?")
                ? execute(plan, journal, topology)
                : CommandFailedException.FAILED;
    }

    private int execute(RollbackPlan plan, RollbackJournal journal, MergedTopology topology)
            throws NodeRequestException, InterruptedException {
        var isReported = new AtomicBoolean();
        Runnable reportOnce =
                () -> {
                    synchronized (isReported) {
                        if (!isReported.getAndSet(true)) reportUnfinished(journal, topology);
                    }
                };
        var hook = InterruptHook.open(reportOnce);
        try {
            int exitCode = moveWhilePinned(plan, journal, topology, isReported::get);
            synchronized (isReported) {
                // After a signal has been answered with "resume it", the journal must stay.
                if (exitCode == 0 && !isReported.getAndSet(true)) journal.delete();
            }
            return exitCode;
        } finally {
            reportOnce.run();
            hook.close();
        }
    }

    private int moveWhilePinned(
            RollbackPlan plan,
            RollbackJournal journal,
            MergedTopology topology,
            BooleanSupplier isInterrupted)
            throws NodeRequestException, InterruptedException {
        try {
            setReplicaMigration(journal, topology, "no");
            for (var move : plan.unclosed())
                connections
                        .link(topology.byId(move.from()).orElseThrow())
                        .call("CLUSTER", "SETSLOT", "" + move.slot(), "NODE", move.to());
            if (!plan.forward().isEmpty()
                    && command.runMoves(connections, topology, plan.forward()) != 0)
                return CommandFailedException.FAILED;
            var finished = awaitEpochs();
            return isInterrupted.getAsBoolean()
                    ? CommandFailedException.FAILED
                    : command.runMoves(connections, finished, plan.back());
        } finally {
            setReplicaMigration(journal, topology, "yes");
        }
    }

    private void reportUnfinished(RollbackJournal journal, MergedTopology topology) {
        String advice =
                Files.exists(journal.file())
                        ? "Resume it: %s cluster reshard --roll-back%s"
                                .formatted(
                                        ProgramName.NAME, command.addressOptions().toCommandLine())
                        : describeManualEnding(journal, topology);
        JsonReport.put(command.out(), "complete", false);
        command.out().println("The rollback is not complete. " + advice);
        command.out().flush();
    }

    private String describeManualEnding(RollbackJournal journal, MergedTopology topology) {
        var back = journal.held().stream().map(SlotMove::reversed).toList();
        return "Run %s cluster fix%s, and then use cluster reshard for those of these slots that are not back:%n%s"
                .formatted(
                        ProgramName.NAME,
                        command.addressOptions().toCommandLine(),
                        SlotMove.formatTable(back, topology).stripTrailing());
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
                        "The migration is finished, but not all masters have heard of it, so the slots stay with the target. They can move back when the masters reach each other.");
            Thread.sleep(POLL_MILLIS);
        }
    }

    /// Returns the targets without slots that would become replicas when they return their last
    /// one.
    private List<String> findTargetsToPin(MergedTopology topology, List<SlotMove> moves)
            throws NodeRequestException, InterruptedException {
        List<String> ids = new ArrayList<>();
        for (var master : topology.masters()) {
            if (!master.slots().isEmpty()
                    || moves.stream().noneMatch(move -> move.to().equals(master.id()))) continue;
            if (connections.link(master).call("CONFIG", "GET", REPLICA_MIGRATION).items().stream()
                    .anyMatch(item -> item.text().equals("yes"))) ids.add(master.id());
        }
        return ids;
    }

    private void setReplicaMigration(RollbackJournal journal, MergedTopology topology, String value)
            throws NodeRequestException, InterruptedException {
        for (var node : topology.nodes())
            if (journal.pinned().contains(node.id()) && topology.isResponsive(node))
                connections.link(node).call("CONFIG", "SET", REPLICA_MIGRATION, value);
    }
}
