package hearsay.simulations.run.realtime;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Ports;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.load.workload.ClientEnvironment;
import hearsay.simulations.simulator.load.workload.WorkloadRunner;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator.SplittableGenerator;
import org.jspecify.annotations.Nullable;

/// Runs a scenario's clients against real processes. They are the same code as in virtual time, but
/// use real connections and share one dedicated thread.
final class RealClients implements AutoCloseable {

    private static final int READ_BACK_TIMEOUT_SECONDS = 60;
    private static final int WARM_UP_OPERATIONS = 20;
    private static final int WARM_UP_SECONDS = 3;

    /// The event loop's name. It is unique because other clusters may have clients at the same
    /// time.
    private final String loopName;

    private final Ports ports;
    private final WorkloadRunner workloadRunner;
    private final boolean hasNoWorkloads;

    /// @param originNanos the start of the history, from [System#nanoTime]
    /// @param rng the generator that is split for each client before the constructor returns
    RealClients(
            Scenario scenario,
            ProcessGroup group,
            History history,
            long originNanos,
            SplittableGenerator rng) {
        loopName = "clients-of-" + scenario.world().firstPort();
        ports = group.access().ports(loopName);
        var environment =
                new ClientEnvironment(
                        group.seeds(),
                        sentinelsOf(scenario.world()),
                        _ -> ports,
                        endpoint -> Integer.toString(endpoint.port()),
                        originNanos,
                        group.access().applyTo(ConnectionSettings.DEFAULT));
        hasNoWorkloads = scenario.workloads().isEmpty();
        workloadRunner = new WorkloadRunner(scenario.workloads(), environment, rng::split, history);
        workloadRunner.stayAfter(scenario.duration());
    }

    private static ClientEnvironment.@Nullable Sentinels sentinelsOf(WorldPlan plan) {
        if (plan.sentinelPlan().isNone()) return null;
        return new ClientEnvironment.Sentinels(
                SentinelPlan.MASTER_NAME,
                SentinelPorts.of(plan).stream()
                        .map(port -> new Endpoint(ProcessGroup.HOST, port))
                        .toList(),
                plan.sentinelPlan().sentinelsPerClient());
    }

    /// Runs the workloads briefly to load the client code, whose slow first use would delay the
    /// scenario. Leaves data on the nodes.
    static void warmUp(Scenario scenario, ProcessGroup group) throws InterruptedException {
        var history = new History();
        var served = new CountDownLatch(WARM_UP_OPERATIONS);
        history.setListener(_ -> served.countDown());
        var rng = SplittableGenerator.of("L64X128MixRandom");
        try (var clients = new RealClients(scenario, group, history, System.nanoTime(), rng)) {
            if (clients.hasNoWorkloads) return;
            clients.begin();
            // Ignore a timeout: workloads that are slow or start late never reach
            // WARM_UP_OPERATIONS.
            var _ = served.await(WARM_UP_SECONDS, TimeUnit.SECONDS);
            clients.stop();
            if (!clients.readBack())
                throw new CommandFailedException("The clients cannot connect to the nodes.");
        }
    }

    /// Starts the workloads. Their times are relative to this call.
    void begin() throws InterruptedException {
        apply(WorkloadRunner::begin);
    }

    /// Applies an action to the workloads on their event loop, and waits for it.
    void apply(Consumer<WorkloadRunner> action) throws InterruptedException {
        if (hasNoWorkloads) return;
        callOnLoop(() -> {
            action.accept(workloadRunner);
            return true;
        });
    }

    /// See [WorkloadRunner#isBusy].
    boolean isBusy() throws InterruptedException {
        return !hasNoWorkloads && callOnLoop(workloadRunner::isBusy);
    }

    /// See [WorkloadRunner#takeIsServed].
    boolean takeIsServed() throws InterruptedException {
        return callOnLoop(workloadRunner::takeIsServed);
    }

    /// Stops the clients now. Operations in flight are recorded as unanswered.
    void stop() throws InterruptedException {
        apply(WorkloadRunner::stop);
    }

    /// Reads back every key and records the reads in the history.
    ///
    /// @return true if all keys could be read
    boolean readBack() throws InterruptedException {
        if (hasNoWorkloads) return true;
        return await(
                done -> workloadRunner.readBack(() -> done.complete(true)),
                READ_BACK_TIMEOUT_SECONDS);
    }

    @Override
    public void close() {
        NettyLoop.close(loopName);
    }

    private boolean callOnLoop(Callable<Boolean> task) throws InterruptedException {
        return await(
                result -> {
                    try {
                        result.complete(task.call());
                    } catch (Exception e) {
                        result.completeExceptionally(e);
                    }
                },
                READ_BACK_TIMEOUT_SECONDS);
    }

    private boolean await(Consumer<CompletableFuture<Boolean>> task, int timeoutSeconds)
            throws InterruptedException {
        var result = new CompletableFuture<Boolean>();
        ports.loop().execute(() -> task.accept(result));
        try {
            return result.get(timeoutSeconds, TimeUnit.SECONDS);
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
