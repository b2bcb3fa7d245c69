package hearsay.simulations.simulator.load.workload;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.TimeLimit;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.WorkerRecords;
import hearsay.simulations.simulator.world.ClientProcess;
import hearsay.simulations.simulator.world.JdkShims;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// A worker that runs blocking code in rounds, on a thread of its process.
final class ProgramWorker extends AbstractClient {

    private final Program program;
    private final Demonstration demonstration;
    private final ClientProcess process;
    private final int masterCount;
    private final long startNanos;
    private final long endNanos;
    private final BooleanSupplier isExtended;
    private final List<RedisClient> masters = new ArrayList<>();
    private final WorkerApi api;

    /// @param indexInProgram its index among the workers of this program
    /// @param client its number among all clients
    /// @param masterCount the initial number of masters
    /// @param nowNanos the origin of the program's start and end times
    /// @param isExtended whether it begins further rounds after the program's end
    ProgramWorker(
            int indexInProgram,
            int client,
            Program program,
            ClientProcess process,
            int masterCount,
            long nowNanos,
            BooleanSupplier isExtended,
            ClientEnvironment environment,
            History history,
            RandomGenerator rng,
            RandomGenerator clientRng) {
        super(client, environment, history, rng, clientRng);
        this.program = program;
        this.process = process;
        this.isExtended = isExtended;
        api = new WorkerApi(process, indexInProgram, history.workerRecords());
        this.masterCount = masterCount;
        demonstration = JdkShims.callIn(process, program::instantiate);
        startNanos = nowNanos + program.start().toNanos();
        endNanos = nowNanos + program.end().toNanos();
    }

    @Override
    RetryPolicy retryPolicy() {
        var defaults = RetryPolicy.DEFAULT;
        return new RetryPolicy(
                defaults.attemptsMax(),
                defaults.firstPauseMillis(),
                defaults.pauseMaxMillis(),
                new TimeLimit(program.timeout().toMillis()));
    }

    @Override
    void onConnected() {
        process.start(this::work);
    }

    @Override
    void onIdle() {}

    @Override
    void close() {
        api.abandonSpans();
        for (var item : masters) item.close();
        super.close();
    }

    /// Runs rounds until the program's end time.
    private void work() {
        process.sleep(Duration.ofNanos(Math.max(0, startNanos - nanos())));
        while (nanos() < endNanos || isExtended.getAsBoolean()) {
            api.runRound(demonstration);
            process.sleep(program.nextPause(rng()));
        }
        close();
    }

    /// Opens a client for each initial master. Nodes are in port order, masters first.
    private List<RedisClient> openMasters() {
        var nodes = environment().seeds().subList(0, masterCount);
        return nodes.stream().map(this::clientFor).toList();
    }

    /// The worker API exposed to the program's code.
    private final class WorkerApi extends WorkerRecorder {

        WorkerApi(ClientProcess process, int indexInProgram, WorkerRecords records) {
            super(process, indexInProgram, records);
        }

        @Override
        public RedisClient redis() {
            return reader();
        }

        @Override
        public List<RedisClient> masters() {
            if (masters.isEmpty()) masters.addAll(openMasters());
            return List.copyOf(masters);
        }

        @Override
        public TimeAndChance world() {
            return process;
        }
    }
}
