package hearsay.simulations.simulator.load.workload;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.RedisClient;
import hearsay.simulations.simulator.judge.history.WorkerRecords;
import hearsay.simulations.simulator.world.ClientProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A worker whose code runs in a [Sandbox] and brings its own client library.
final class SandboxedWorker extends WorkerRecorder implements TimeAndChance {

    private final Program program;
    private final Sandbox sandbox;
    private final ClientProcess process;
    private final RandomGenerator rng;
    private final Consumer<Demonstration> onCreated;
    private @Nullable Demonstration code;

    SandboxedWorker(
            Program program,
            int indexInProgram,
            Sandbox sandbox,
            ClientProcess process,
            WorkerRecords records,
            RandomGenerator rng,
            Consumer<Demonstration> onCreated) {
        super(process, indexInProgram, records);
        this.program = program;
        this.sandbox = sandbox;
        this.process = process;
        this.rng = rng;
        this.onCreated = onCreated;
    }

    /// Starts the rounds. The program's times are relative to this call.
    ///
    /// @param isExtended whether it begins further rounds after the program's end
    void start(Predicate<Program> isExtended) {
        long startNanos = nanoTime() + program.start().toNanos();
        long endNanos = nanoTime() + program.end().toNanos();
        sandbox.start(
                number(),
                () -> {
                    sandbox.sleep(Math.max(0, startNanos - nanoTime()));
                    while (nanoTime() < endNanos || isExtended.test(program)) {
                        runRound(this::work);
                        sandbox.sleep(program.nextPause(rng).toNanos());
                    }
                });
    }

    /// The constructor is part of a round, because it may connect. If it fails, the next round
    /// calls it again, as a supervisor would restart an application.
    private void work(Worker worker) throws Exception {
        if (code == null) {
            code = program.instantiate(sandbox.load(program.code().className()));
            onCreated.accept(code);
        }
        code.work(worker);
    }

    @Override
    public RedisClient redis() {
        throw new UnsupportedOperationException(
                "a worker with sandbox = yes has no built-in client; connect your own to 127.0.0.1");
    }

    @Override
    public List<RedisClient> masters() {
        return List.of(redis());
    }

    @Override
    public TimeAndChance world() {
        return this;
    }

    @Override
    public long nanoTime() {
        return process.nanoTime();
    }

    @Override
    public long currentTimeMillis() {
        return process.currentTimeMillis();
    }

    @Override
    public void sleep(Duration duration) {
        sandbox.sleep(duration.toNanos());
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        return schedule(delay, task, false);
    }

    @Override
    public Timer every(Duration pause, Runnable task) {
        if (!pause.isPositive())
            throw new IllegalArgumentException("a pause must be positive, but was " + pause);
        return schedule(pause, task, true);
    }

    private Timer schedule(Duration delay, Runnable task, boolean repeats) {
        var isCancelled = new AtomicBoolean();
        sandbox.start(
                number(),
                () -> {
                    do {
                        sleep(delay);
                        if (isCancelled.get()) return;
                        runRound(_ -> task.run());
                    } while (repeats);
                });
        return () -> isCancelled.set(true);
    }

    @Override
    public RandomGenerator random() {
        return process.random();
    }
}
