package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Ports;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.invariant.LinearizabilityChecker;
import hearsay.simulations.simulator.load.workload.ClientEnvironment;
import hearsay.simulations.simulator.load.workload.KeyDistribution;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.load.workload.WorkloadRunner;
import hearsay.tiers.Eventually;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/// Runs the simulator's workloads against real nodes.
class RealTrafficIT {

    private static final Ports PORTS = NettyLoop.ports("traffic-test");
    private static OneJvmCluster cluster;

    private History history = new History();

    @BeforeAll
    static void startCluster() throws Exception {
        cluster = OneJvmCluster.start(3, 1);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
        NettyLoop.close("traffic-test");
    }

    @Test
    void simulator_workloads_run_against_real_nodes() {
        // A busy machine may complete too few operations in a run for the rare calls to occur.
        for (int seconds = 2; seconds <= 16 && !isComplete(); seconds *= 2)
            runFromScratch(Duration.ofSeconds(seconds));
        assertThat(operations())
                .allMatch(o -> o.isOk() || o.outcome().equals(OperationOutcome.CONFLICT));
        for (var call : ClientCall.values())
            if (call != ClientCall.SREM)
                assertThat(operationsOf(call)).as(call.name()).isNotEmpty();
        for (var read : operationsOf(ClientCall.MGET))
            assertThat(Arrays.stream(numbers(read)).sum()).isEqualTo(4_000);
        for (var read : operationsOf(ClientCall.LRANGE))
            if (read.client() == Operation.READ_BACK)
                assertThat(numbers(read))
                        .containsExactlyInAnyOrder(
                                operationsOf(ClientCall.RPUSH).stream()
                                        .filter(o -> o.key().equals(read.key()))
                                        .mapToLong(Operation::argument)
                                        .toArray());
        assertThat(LinearizabilityChecker.of(history).violations()).isEmpty();
        assertEachMessageIsDeliveredOnce();
    }

    private boolean isComplete() {
        return !dueMessages().isEmpty()
                && Arrays.stream(ClientCall.values())
                        .allMatch(call -> call == ClientCall.SREM || !operationsOf(call).isEmpty());
    }

    private void runFromScratch(Duration length) {
        for (int port : cluster.ports()) {
            try (var node = new Jedis("127.0.0.1", port, 60_000)) {
                if (node.role().getFirst().equals("master")) node.flushAll();
            }
        }
        history = new History();
        run(Arrays.stream(Workload.Kind.values()).map(kind -> workload(kind, length)).toList());
    }

    private void assertEachMessageIsDeliveredOnce() {
        assertThat(dueMessages()).isNotEmpty();
        assertThat(groupReads().stream().flatMap(read -> Arrays.stream(numbers(read)).boxed()))
                .doesNotHaveDuplicates()
                .containsAll(dueMessages())
                .isSubsetOf(
                        operationsOf(ClientCall.XADD).stream().map(Operation::argument).toList());
    }

    /// The readers may stop before a delayed writer's last messages. So a message need only be
    /// delivered if a later read found its stream drained.
    private List<Long> dueMessages() {
        List<Operation> reads = groupReads();
        return operationsOf(ClientCall.XADD).stream()
                .filter(write -> reads.stream().anyMatch(read -> isDrainedAfter(read, write)))
                .map(Operation::argument)
                .toList();
    }

    private List<Operation> groupReads() {
        return operationsOf(ClientCall.XREADGROUP).stream()
                .filter(o -> o.client() != Operation.READ_BACK && o.isOk())
                .toList();
    }

    private static boolean isDrainedAfter(Operation read, Operation write) {
        return read.key().equals(write.key())
                && read.invokedNanos() > write.completedNanos()
                && numbers(read).length == 0;
    }

    private void run(List<Workload> workloads) {
        var seeds = cluster.ports().stream().map(p -> new Endpoint("127.0.0.1", p)).toList();
        var random = new SplittableRandom(1);
        var runner =
                new WorkloadRunner(
                        workloads,
                        new ClientEnvironment(
                                seeds,
                                _ -> PORTS,
                                endpoint -> Integer.toString(endpoint.port()),
                                PORTS.loop().nanoTime()),
                        random::split,
                        history);
        var read = new CompletableFuture<Void>();
        callOnLoop(() -> {
            runner.begin();
            return true;
        });
        Eventually.holds(() -> assertThat(callOnLoop(runner::isFinished)).isTrue());
        callOnLoop(() -> {
            runner.readBack(() -> read.complete(null));
            return true;
        });
        read.join();
        callOnLoop(() -> {
            runner.stop();
            return true;
        });
    }

    private static <T> T callOnLoop(Callable<T> task) {
        var done = new CompletableFuture<T>();
        PORTS.loop()
                .execute(() -> {
                    try {
                        done.complete(task.call());
                    } catch (Exception e) {
                        done.completeExceptionally(e);
                    }
                });
        return done.join();
    }

    private static Workload workload(Workload.Kind kind, Duration length) {
        return new Workload(
                kind,
                2,
                100,
                5,
                new KeyDistribution.Hot(0.5),
                1,
                0.5,
                kind == Workload.Kind.REGISTERS ? 1 : 0,
                Duration.ofMillis(500),
                Duration.ofMinutes(1),
                8,
                Duration.ZERO,
                length);
    }

    private List<Operation> operations() {
        return IntStream.range(0, history.size()).mapToObj(history::get).toList();
    }

    private List<Operation> operationsOf(ClientCall call) {
        return operations().stream().filter(o -> o.call() == call).toList();
    }

    private static long[] numbers(Operation operation) {
        var ok = (OperationOutcome.Ok) operation.outcome();
        return ((RedisReply.Numbers) ok.reply()).values();
    }
}
