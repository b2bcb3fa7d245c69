package hearsay.simulations.simulator.load.workload;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Loop;
import hearsay.client.connection.Ports;
import hearsay.node.link.Links;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.invariant.LinearizabilityChecker;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs workloads for a few seconds on a simulated cluster of three masters and three replicas.
class WorkloadRunnerTest {

    private static final long SECOND = 1_000_000_000;

    private final History history = new History();

    @Test
    void final_counter_values_match_acknowledged_increments() {
        run(workload(Workload.Kind.COUNTERS, 500, 4), _ -> {});
        var increments = new TreeMap<String, Long>();
        for (var operation : successfulOperations(ClientCall.INCR))
            increments.merge(operation.key(), 1L, Long::sum);
        assertThat(successfulOperations(ClientCall.INCR)).hasSizeBetween(900, 1_100);
        assertThat(successfulOperations(ClientCall.GET)).hasSizeBetween(900, 1_100);
        assertThat(readBack(ClientCall.GET)).hasSize(increments.size());
        for (var read : readBack(ClientCall.GET))
            assertThat(replyOf(read))
                    .isEqualTo(new RedisReply.Number(increments.getOrDefault(read.key(), 0L)));
        assertThat(history.keys()).hasSize(20);
    }

    @Test
    void register_workload_is_linearizable() {
        run(workload(Workload.Kind.REGISTERS, 500, 4), _ -> {});
        assertThat(successfulOperations(ClientCall.SET)).hasSizeGreaterThan(600);
        assertThat(successfulOperations(ClientCall.GETSET)).hasSizeGreaterThan(100);
        assertThat(
                        successfulOperations(ClientCall.SET).stream()
                                .map(Operation::argument)
                                .distinct()
                                .count())
                .isEqualTo(successfulOperations(ClientCall.SET).size());
        assertThat(LinearizabilityChecker.of(history).violations()).isEmpty();
        assertThat(LinearizabilityChecker.of(history).keyCount()).isEqualTo(20);
        assertThat(readBack(ClientCall.GET)).hasSize(20);
    }

    @Test
    void lists_keep_all_elements_in_consistent_order() {
        run(workload(Workload.Kind.LISTS, 300, 4), _ -> {});
        for (var read : readBack(ClientCall.LRANGE))
            assertThat(numbers(read))
                    .containsExactlyInAnyOrderElementsOf(addedValues(ClientCall.RPUSH, read.key()));
        assertThat(LinearizabilityChecker.of(history).violations()).isEmpty();
        assertThat(readBack(ClientCall.LRANGE)).hasSize(20);
    }

    @Test
    void sets_keep_all_added_members() {
        run(workload(Workload.Kind.SETS, 300, 4), _ -> {});
        for (var read : readBack(ClientCall.SMEMBERS))
            assertThat(new TreeSet<>(numbers(read)))
                    .isEqualTo(new TreeSet<>(addedValues(ClientCall.SADD, read.key())));
        assertThat(readBack(ClientCall.SMEMBERS)).hasSize(20);
    }

    @ParameterizedTest
    @EnumSource(names = {"TRANSFERS", "SCRIPTS"})
    void transfers_preserve_total_balance(Workload.Kind kind) {
        run(workload(kind, 300, 4), _ -> {});
        assertThat(successfulOperations(ClientCall.MSET)).hasSize(20);
        assertThat(successfulOperations(ClientCall.TRANSFER)).hasSizeGreaterThan(400);
        assertThat(successfulOperations(ClientCall.MGET)).hasSizeGreaterThan(400);
        for (var read : successfulOperations(ClientCall.MGET))
            assertThat(numbers(read).stream().mapToLong(n -> n).sum()).isEqualTo(4_000);
        assertThat(readBack(ClientCall.MGET)).hasSize(20);
    }

    @Test
    void every_subscriber_receives_every_message() {
        run(workload(Workload.Kind.PUBSUB, 100, 4), _ -> {});
        assertThat(successfulOperations(ClientCall.PUBLISH)).hasSizeBetween(350, 450);
        // Messages published before a client subscribed are missed.
        assertThat(successfulOperations(ClientCall.MESSAGE).size())
                .isBetween(
                        successfulOperations(ClientCall.PUBLISH).size() * 4 - 40,
                        successfulOperations(ClientCall.PUBLISH).size() * 4);
    }

    @Test
    void consumer_group_reads_each_message_once_and_claims_pending() {
        run(workload(Workload.Kind.STREAMS, 100, 4), _ -> {});
        var addedMessages = new TreeSet<Long>();
        for (var operation : successfulOperations(ClientCall.XADD))
            addedMessages.add(operation.argument());
        var read =
                successfulOperations(ClientCall.XREADGROUP).stream()
                        .flatMap(o -> numbers(o).stream())
                        .toList();
        assertThat(addedMessages).hasSizeGreaterThan(350);
        assertThat(read).doesNotHaveDuplicates();
        assertThat(new TreeSet<>(read)).isEqualTo(addedMessages);
        assertThat(
                        successfulOperations(ClientCall.XAUTOCLAIM).stream()
                                .mapToLong(o -> numbers(o).size())
                                .sum())
                .isPositive();
        assertThat(successfulOperations(ClientCall.XACK)).hasSizeGreaterThan(300);
        var storedMessages =
                readBack(ClientCall.XRANGE).stream().flatMap(o -> numbers(o).stream()).toList();
        assertThat(new TreeSet<>(storedMessages)).isEqualTo(addedMessages);
    }

    @Test
    void pipelines_writes_and_confirms_them_with_wait() {
        var base = workload(Workload.Kind.COUNTERS, 200, 4);
        run(
                new Workload(
                        base.kind(),
                        2,
                        200,
                        base.keys(),
                        new KeyDistribution.Zipf(1.1),
                        10,
                        0,
                        1,
                        Duration.ofMillis(500),
                        Workload.DEFAULT_TIMEOUT,
                        1,
                        base.start(),
                        base.end()),
                _ -> {});
        assertThat(successfulOperations(ClientCall.WAIT))
                .hasSameSizeAs(successfulOperations(ClientCall.INCR));
        assertThat(successfulOperations(ClientCall.WAIT))
                .allMatch(o -> replyOf(o).equals(new RedisReply.Number(1)));
        var bursts = new TreeMap<Long, Integer>();
        for (var operation : successfulOperations(ClientCall.INCR))
            if (operation.client() == 0) bursts.merge(operation.invokedNanos(), 1, Integer::sum);
        assertThat(bursts.values()).containsOnly(10);
    }

    @Test
    void unthrottled_client_sends_operations_sequentially() {
        run(workload(Workload.Kind.COUNTERS, 0, 1), _ -> {});
        long previousCompletedNanos = 0;
        for (var operation : operations()) {
            if (operation.client() != 0) continue;
            assertThat(operation.invokedNanos()).isGreaterThanOrEqualTo(previousCompletedNanos);
            previousCompletedNanos = operation.completedNanos();
        }
        assertThat(history.size()).isGreaterThan(1_000);
    }

    @Test
    void failover_leaves_few_operations_unanswered() {
        run(
                workload(Workload.Kind.COUNTERS, 500, 12),
                world -> {
                    var _ = world.eventQueue().after(2 * SECOND, world.host(7000)::crash);
                });
        long unknownCount =
                operations().stream()
                        .filter(o -> o.outcome() instanceof OperationOutcome.Unknown)
                        .count();
        assertThat(unknownCount).isBetween(0L, 20L);
        assertThat(successfulOperations(ClientCall.INCR)).hasSizeGreaterThan(1_500);
        assertThat(successfulOperations(ClientCall.INCR).stream().map(Operation::node).distinct())
                .contains("7000", "7001", "7002")
                .hasSizeGreaterThan(3);
        assertThat(readBack(ClientCall.GET)).hasSize(20);
    }

    @Test
    void transactions_stay_atomic_under_power_cut_and_pause() {
        run(
                workload(Workload.Kind.TRANSFERS, 300, 12),
                world -> {
                    var eventQueue = world.eventQueue();
                    var _ =
                            List.of(
                                    eventQueue.after(2 * SECOND, world.host(7001)::powerCut),
                                    eventQueue.after(3 * SECOND, world.host(7002)::pause),
                                    eventQueue.after(8 * SECOND, world.host(7002)::resume));
                });
        assertThat(successfulOperations(ClientCall.TRANSFER)).hasSizeGreaterThan(500);
        for (var read : successfulOperations(ClientCall.MGET))
            assertThat(numbers(read).stream().mapToLong(n -> n).sum()).isEqualTo(4_000);
        assertThat(readBack(ClientCall.MGET)).hasSize(20);
    }

    @Test
    void history_is_deterministic_per_seed() {
        run(workload(Workload.Kind.REGISTERS, 300, 4), _ -> {});
        var secondRun = new WorkloadRunnerTest();
        secondRun.run(workload(Workload.Kind.REGISTERS, 300, 4), _ -> {});
        assertThat(secondRun.history.hash()).isEqualTo(history.hash());
        assertThat(secondRun.history.size()).isEqualTo(history.size());
    }

    private static Workload workload(Workload.Kind kind, double rate, int seconds) {
        return new Workload(
                kind,
                4,
                rate,
                20,
                new KeyDistribution.Uniform(),
                1,
                0.5,
                0,
                Duration.ZERO,
                Workload.DEFAULT_TIMEOUT,
                16,
                Duration.ZERO,
                Duration.ofSeconds(seconds));
    }

    private void run(Workload workload, Consumer<World> injectFaults) {
        try (var world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1)) {
            world.runFor(8 * SECOND);
            var runner =
                    new WorkloadRunner(
                            List.of(workload),
                            clientEnvironment(world),
                            world.simulation()::nextRandom,
                            history);
            runner.begin();
            injectFaults.accept(world);
            world.runFor(workload.end().toNanos() + 3 * SECOND);
            assertThat(runner.isFinished()).isTrue();
            var read = new boolean[1];
            runner.readBack(() -> read[0] = true);
            world.runFor(SECOND);
            assertThat(read[0]).isTrue();
            runner.stop();
        }
    }

    static ClientEnvironment clientEnvironment(World world) {
        var links = new TreeMap<Integer, Links>();
        Loop loop = new SimulatedEventLoop(world.eventQueue());
        return new ClientEnvironment(
                world.hosts().stream().map(WorkloadRunnerTest::endpoint).toList(),
                number ->
                        new Ports(
                                links.computeIfAbsent(
                                        number,
                                        n -> world.network().attach("10.255.0." + (n + 1)).links()),
                                loop),
                endpoint -> Integer.toString(endpoint.port()),
                0);
    }

    private static Endpoint endpoint(Host host) {
        return new Endpoint(host.ip(), host.port());
    }

    private List<Operation> operations() {
        return java.util.stream.IntStream.range(0, history.size()).mapToObj(history::get).toList();
    }

    private List<Operation> successfulOperations(ClientCall call) {
        return operations().stream()
                .filter(o -> o.client() >= 0 && o.call() == call && o.isOk())
                .toList();
    }

    private List<Operation> readBack(ClientCall call) {
        return operations().stream()
                .filter(o -> o.client() == Operation.READ_BACK && o.call() == call && o.isOk())
                .toList();
    }

    private List<Long> addedValues(ClientCall call, String key) {
        return successfulOperations(call).stream()
                .filter(o -> o.key().equals(key))
                .map(Operation::argument)
                .toList();
    }

    private static RedisReply replyOf(Operation operation) {
        return ((OperationOutcome.Ok) operation.outcome()).reply();
    }

    private static List<Long> numbers(Operation operation) {
        return Arrays.stream(((RedisReply.Numbers) replyOf(operation)).values()).boxed().toList();
    }
}
