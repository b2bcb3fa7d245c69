package hearsay.simulations.simulator.load.workload;

import hearsay.client.demonstration.Demonstration;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// All workers of a scenario that run their own code, alongside the workload clients.
public final class WorkerGroup {

    /// The first client number for workers. Workload clients have lower numbers.
    private static final int FIRST_CLIENT_NUMBER = 10_000;

    private final World world;
    private final ClientEnvironment environment;
    private final History history;
    private final List<ProgramWorker> workers = new ArrayList<>();
    private final List<SandboxedWorker> sandboxedWorkers = new ArrayList<>();

    /// The sandboxed programs of which no instance exists yet, so that their promises are unknown.
    private final List<Program> unstarted = new ArrayList<>();

    /// The end of the programs that go on for now; read by the threads of the workers.
    private volatile Optional<Duration> extendedEnd = Optional.empty();

    private WorkerGroup(World world, ClientEnvironment environment, History history) {
        this.world = world;
        this.environment = environment;
        this.history = history;
    }

    /// Starts the programs. Their times are relative to this call.
    ///
    /// @param sandbox null if no program needs one
    public static WorkerGroup begin(
            List<Program> programs,
            World world,
            ClientEnvironment environment,
            History history,
            @Nullable Sandbox sandbox) {
        var group = new WorkerGroup(world, environment, history);
        for (var program : programs) {
            switch (program.code()) {
                case Program.Loaded _ -> group.add(program);
                case Program.Sandboxed _ -> group.add(program, Objects.requireNonNull(sandbox));
            }
        }
        for (var worker : group.workers) worker.open();
        for (var worker : group.sandboxedWorkers) worker.start(group::isExtended);
        return group;
    }

    private void add(Program program) {
        history.workerRecords().addGuarantees(program.instantiate().promises());
        for (int i = 0; i < program.workerCount(); i++)
            workers.add(
                    new ProgramWorker(
                            i,
                            FIRST_CLIENT_NUMBER + nextNumber(),
                            program,
                            world.worker(nextNumber()),
                            world.plan().masters(),
                            world.nanos(),
                            () -> isExtended(program),
                            environment.with(program.connection()),
                            history,
                            world.simulation().nextRandom(),
                            world.simulation().nextRandom()));
    }

    private void add(Program program, Sandbox sandbox) {
        var hasPromises = new AtomicBoolean();
        unstarted.add(program);
        Consumer<Demonstration> onCreated =
                code -> {
                    if (hasPromises.getAndSet(true)) return;
                    history.workerRecords().addGuarantees(code.promises());
                    unstarted.remove(program);
                };
        for (int i = 0; i < program.workerCount(); i++)
            sandboxedWorkers.add(
                    new SandboxedWorker(
                            program,
                            i,
                            sandbox,
                            world.worker(nextNumber()),
                            history.workerRecords(),
                            world.simulation().nextRandom(),
                            onCreated));
    }

    /// Lets the programs that end at this time go on until [#endWindow].
    public void extendWindow(Duration end) {
        extendedEnd = Optional.of(end);
    }

    public void endWindow() {
        extendedEnd = Optional.empty();
    }

    private boolean isExtended(Program program) {
        return extendedEnd.equals(Optional.of(program.end()));
    }

    private int nextNumber() {
        return workers.size() + sandboxedWorkers.size();
    }

    /// Returns one sentence for each program whose code never started.
    public List<Doubt> findGaps() {
        return unstarted.stream()
                .map(program -> "No worker could create " + program.code().className() + ".")
                .map(Kind.MISSING_LOAD::of)
                .toList();
    }

    /// Stops all workers. An activity that a worker has begun but not ended (an open `Worker.Span`)
    /// is recorded in the history with the end time `Entry.NEVER`.
    public void stop() {
        for (var worker : workers) worker.close();
        for (var worker : sandboxedWorkers) worker.abandonSpans();
    }
}
