package hearsay.simulations.launcher.command;

import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.migration.MigrationMethod;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.CommandOptions;
import hearsay.simulations.console.ConfirmationPrompt;
import hearsay.simulations.console.InterruptHook;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.live.MoveProgress;
import hearsay.simulations.launcher.process.reshard.AtomicSlotMover;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.SlotMover;
import hearsay.simulations.launcher.reshard.InvalidPlanException;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Base class for commands that move slots. They show a plan, ask for confirmation, and execute it.
abstract class SlotMoveCommand implements Callable<Integer> {

    /// Grace period after Ctrl-C for the slot migrations in progress to finish.
    private static final long SHUTDOWN_GRACE_MILLIS = TimeUnit.SECONDS.toMillis(10);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private ClusterAddressOptions addressOptions = new ClusterAddressOptions();

    @Option(names = "--yes", description = "Executes the plan without asking.")
    private boolean assumeYes;

    @Option(
            names = "--batch",
            paramLabel = "KEYS",
            defaultValue = "100",
            description =
                    "The number of keys per MIGRATE, during which a redis-server serves no other"
                            + " client (default: ${DEFAULT-VALUE}).")
    private int keysPerMigrate;

    @Option(
            names = "--method",
            paramLabel = "auto|atomic|key-by-key",
            defaultValue = "auto",
            description =
                    "How slots move: atomic needs Valkey 9 or Redis 8.4 on all nodes, key-by-key"
                            + " uses MIGRATE, auto is atomic where possible (default: ${DEFAULT-VALUE}).")
    private String methodName = "auto";

    private MigrationMethod method = MigrationMethod.AUTO;
    private MoveProgress listener = MoveProgress.NONE;

    /// Sets a progress listener, which implies that the plan is already confirmed.
    void report(MoveProgress progress) {
        listener = progress;
    }

    @Override
    public final Integer call() throws Exception {
        if (keysPerMigrate < 1)
            throw CommandFailedException.usage(
                    "--batch must be at least 1, but was " + keysPerMigrate + ".");
        try {
            method = MigrationMethod.parse(methodName);
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage("--method: " + e.getMessage() + ".");
        }
        checkOptions();
        try (ClusterConnections connections = addressOptions.connections()) {
            int exitCode = execute(connections);
            JsonReport.put(out(), "complete", exitCode == 0);
            return exitCode;
        } catch (InvalidPlanException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()).stripTrailing());
        }
    }

    /// Reports usage errors, before the cluster is looked for.
    void checkOptions() {}

    /// @return the exit code
    abstract int execute(ClusterConnections connections) throws Exception;

    PrintWriter out() {
        return spec.commandLine().getOut();
    }

    ClusterAddressOptions addressOptions() {
        return addressOptions;
    }

    SlotMover.Settings settings() {
        var defaults = SlotMover.Settings.DEFAULT;
        return new SlotMover.Settings(
                defaults.slotsPerGroup(),
                defaults.keysPerGroup(),
                keysPerMigrate,
                defaults.migratesInFlight(),
                addressOptions.timeoutMillis());
    }

    /// Prints the plan for confirmation, unless a progress listener is set.
    void printPlan(List<SlotMove> moves, MergedTopology topology) {
        if (listener == MoveProgress.NONE) out().print(SlotMove.formatTable(moves, topology));
    }

    /// Returns true to proceed: `--yes` was given, a progress listener is set, or the user answers
    /// y.
    boolean confirm(String prompt) throws IOException {
        return assumeYes
                || listener != MoveProgress.NONE
                || ConfirmationPrompt.confirm(out(), prompt);
    }

    /// Rules out atomic migration, which has no open slots.
    void requireKeyByKey(String option) {
        if (method == MigrationMethod.ATOMIC)
            throw CommandFailedException.usage(
                    option + " moves slots key by key. Remove --method atomic.");
        method = MigrationMethod.KEY_BY_KEY;
    }

    MigrationProgressBar openProgressBar(String activity, int slotCount) {
        listener.onPlanned(slotCount);
        return new MigrationProgressBar(activity, slotCount, listener);
    }

    /// Refuses options that the user has given, but that do not apply.
    void refuseOptions(String situation, String... names) {
        CommandOptions.refuse(spec, situation, names);
    }

    /// Moves the slots and reports the result.
    ///
    /// @return the exit code
    int move(ClusterConnections connections, MergedTopology topology, List<SlotMove> moves)
            throws InterruptedException {
        new Rollback(this, connections).abandon(topology);
        return runMoves(connections, topology, moves);
    }

    /// Like [#move], but keeps the journal of a rollback.
    int runMoves(ClusterConnections connections, MergedTopology topology, List<SlotMove> moves)
            throws InterruptedException {
        Optional<MigrationDialect> dialect =
                method == MigrationMethod.KEY_BY_KEY
                        ? Optional.empty()
                        : AtomicSlotMover.detect(connections, topology);
        if (method == MigrationMethod.ATOMIC && dialect.isEmpty())
            throw new CommandFailedException(
                    "--method atomic needs Valkey 9 on all nodes, or Redis 8.4 on all nodes, and these"
                            + " must be all real or all Hearsay's. Use --method key-by-key.");
        try (var bar = openProgressBar("moving", moves.size())) {
            var mover = new SlotMover(connections, topology, settings(), bar);
            var atomicMover =
                    dialect.map(found -> new AtomicSlotMover(connections, topology, found, bar));
            var done = new java.util.concurrent.CountDownLatch(1);
            var hook =
                    InterruptHook.open(() -> {
                        JsonReport.put(out(), "complete", false);
                        atomicMover.ifPresent(AtomicSlotMover::stop);
                        mover.stop();
                        awaitStop(done, atomicMover);
                    });
            SlotMover.Outcome outcome;
            try (hook) {
                outcome = moveByEither(atomicMover, mover, moves);
                bar.close();
                report(outcome, topology, moves.size(), bar);
            } finally {
                done.countDown();
            }
            return outcome.isComplete() ? 0 : CommandFailedException.FAILED;
        }
    }

    private SlotMover.Outcome moveByEither(
            Optional<AtomicSlotMover> atomicMover, SlotMover mover, List<SlotMove> moves)
            throws InterruptedException {
        if (atomicMover.isPresent()) {
            var outcome = atomicMover.get().move(moves);
            if (method == MigrationMethod.ATOMIC
                    || !AtomicSlotMover.failedToAuthenticate(outcome)) {
                JsonReport.put(out(), "method", MigrationMethod.ATOMIC.id());
                return outcome;
            }
            out().println(
                            "The nodes cannot log in to each other with masterauth, so slots move key by key.");
        }
        JsonReport.put(out(), "method", MigrationMethod.KEY_BY_KEY.id());
        return mover.move(moves);
    }

    private void report(
            SlotMover.Outcome outcome,
            MergedTopology topology,
            int plannedSlotCount,
            MigrationProgressBar bar) {
        String moved = bar.summary(outcome.slots(), outcome.keys());
        JsonReport.put(out(), "plannedSlots", plannedSlotCount);
        JsonReport.put(out(), "movedSlots", outcome.slots());
        JsonReport.put(out(), "movedKeys", outcome.keys());
        JsonReport.put(out(), "openSlots", outcome.open().stream().map(SlotMove::slot).toList());
        JsonReport.put(out(), "failures", outcome.errors());
        if (outcome.isComplete()) {
            out().println("Moved " + moved);
            out().flush();
            return;
        }
        for (String failure : outcome.errors()) out().println(failure);
        out().println(
                        "%s after %s of %s slots: moved %s."
                                .formatted(
                                        outcome.errors().isEmpty() ? "Interrupted" : "Stopped",
                                        outcome.slots(),
                                        plannedSlotCount,
                                        moved));
        if (outcome.undecided()) {
            out().println(undecidedAdvice());
        } else if (outcome.open().isEmpty()) {
            out().println("No slot is half moved. Run the same command for the remaining slots.");
        } else {
            out().println("These slots are half moved, with keys on both nodes:");
            out().print(SlotMove.formatTable(outcome.open(), topology));
            out().println(
                            "To repair them, when every slot has a master again:  "
                                    + ProgramName.NAME
                                    + " cluster fix"
                                    + addressOptions.toCommandLine());
        }
        out().flush();
    }

    private String undecidedAdvice() {
        return "The last migration may still be running, or may have moved its slots. Before you"
                + " repeat the command, see who owns them:  "
                + ProgramName.NAME
                + " status"
                + addressOptions.toCommandLine();
    }

    private void awaitStop(
            java.util.concurrent.CountDownLatch done, Optional<AtomicSlotMover> atomicMover) {
        try {
            if (done.await(SHUTDOWN_GRACE_MILLIS, TimeUnit.MILLISECONDS)) return;
            if (atomicMover.filter(AtomicSlotMover::isUndecided).isPresent())
                System.err.println(undecidedAdvice());
            else
                System.err.println(
                        "Some slots may be half moved: "
                                + ProgramName.NAME
                                + " cluster fix finds and repairs them.");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
