package hearsay.simulations.search;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.RealScenarioRun;
import hearsay.simulations.run.realtime.ScenarioLauncher;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// Runs findings once more on real processes in real time, beside the search. That shows whether a
/// finding depends on the simulator, unless it needs exact timing.
final class RealTimeCheck implements AutoCloseable {

    static final String FILE_NAME = "real-time.txt";

    /// The processes are mostly idle, and a run has at most ten.
    private static final int CONCURRENT_RUNS = 2;

    private static final int FIRST_PORT = 7600;
    private static final int LAUNCH_TIMEOUT_SECONDS = 60;

    private final ScenarioLauncher launcher;
    private final Consumer<String> progress;
    private final PortRangeAllocator ports = new PortRangeAllocator(FIRST_PORT);
    private final AtomicReference<CommandFailedException> writeFailure = new AtomicReference<>();
    private final AtomicInteger pendingCount = new AtomicInteger();
    private final ExecutorService executor =
            Executors.newFixedThreadPool(
                    CONCURRENT_RUNS, Thread.ofPlatform().name("real-time-", 0).daemon().factory());

    RealTimeCheck(Path server, Consumer<String> progress) {
        launcher =
                new ScenarioLauncher(
                        WorldKind.REDIS_SERVER,
                        false,
                        false,
                        LAUNCH_TIMEOUT_SECONDS,
                        Optional.of(server));
        this.progress = progress;
    }

    /// Runs the scenario later, and writes the outcome to the finding's folder.
    void submit(Scenario scenario, Symptom symptom, Path folder) {
        pendingCount.incrementAndGet();
        executor.execute(() -> {
            String outcome = run(scenario, symptom, folder);
            try {
                Files.writeString(folder.resolve(FILE_NAME), outcome + "\n");
                progress.accept(
                        "In real time: %s%n  %s"
                                .formatted(outcome.lines().findFirst().orElse(""), folder));
            } catch (IOException e) {
                writeFailure.set(CommandFailedException.cannotWrite(folder.resolve(FILE_NAME), e));
            }
            pendingCount.decrementAndGet();
        });
    }

    private String run(Scenario virtual, Symptom symptom, Path folder) {
        Scenario scenario = virtual.withWorld(virtual.world().withServers(ServerPlan.MODEL));
        List<String> obstacles = launcher.findObstacles(scenario);
        if (!obstacles.isEmpty())
            return "It was not run: %s.".formatted(String.join("; ", obstacles));
        // A server that crashes or hangs shows as a member that does not run.
        if (Invariants.names().contains(symptom.invariant())
                && !RealScenarioRun.canCheck(symptom.invariant()))
            return "It was not run: %s cannot be checked from outside."
                    .formatted(symptom.invariant());
        try (var group = new ProcessGroup(new PrintWriter(Writer.nullWriter()))) {
            Scenario moved = scenario.withFirstPort(ports.allocate(scenario.world()));
            launcher.launch(group, moved.world());
            RunResult result =
                    new RealScenarioRun(group, moved, scenario.seed().orElse(1)).run().result();
            new OutputDirectory(folder.resolve("real-time")).write(result);
            group.markSucceeded();
            return describe(Symptom.of(result.verdicts()), symptom);
        } catch (IOException | CommandFailedException e) {
            return "The run failed: " + e.getMessage();
        } catch (RuntimeException e) {
            return "The run failed: " + e;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "The run was interrupted.";
        }
    }

    private static String describe(Optional<Symptom> found, Symptom expected) {
        if (found.isEmpty()) return "One run had no violation. The finding may need exact timing.";
        return found.get().equals(expected)
                ? "The same symptom appeared."
                : "Another symptom appeared: " + found.get();
    }

    /// Waits for the runs that have been submitted.
    @Override
    public void close() {
        if (pendingCount.get() > 0)
            progress.accept(
                    "Waiting for %s runs in real time, of about 2 minutes each."
                            .formatted(pendingCount));
        executor.close();
        CommandFailedException failure = writeFailure.get();
        if (failure != null) throw failure;
    }
}
