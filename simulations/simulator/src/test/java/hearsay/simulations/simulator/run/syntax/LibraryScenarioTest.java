package hearsay.simulations.simulator.run.syntax;

import static hearsay.simulations.simulator.experiment.rerun.AdviceFixture.advice;
import static hearsay.simulations.simulator.run.ScenarioFixture.answer;
import static hearsay.simulations.simulator.run.ScenarioFixture.failedInvariants;
import static hearsay.simulations.simulator.run.ScenarioFixture.metric;
import static hearsay.simulations.simulator.run.ScenarioFixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.ScenarioFixture;
import hearsay.simulations.simulator.run.ScenarioRun;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Clients that imitate a library")
class LibraryScenarioTest {

    private static final String SINGLE = "world { standalone = yes, replicas = 0 }\n";
    private static final String CLUSTER = "world.node-timeout = 500ms\n";
    private static final String SENTINELS =
            "world { masters = 1, sentinels { count = 1, quorum = 1, down-after = 1500ms } }\n";

    /// Ends 25 s after the fault, when the libraries were judged on a plain server.
    private static final String STORM =
            """
            lasts = 31s, settles = 1s, world.capacity { commands = 50, connection = 100us }
            workloads = [{ kind = counters, reads = 1, clients = 1, rate = 15, timeout = 500ms, retry.attempts = 6, connection.%s }]
            faults = [{ at = 2s, %s = 7000, for = 4s }]
            """;

    /// Returns the result of the first seed that decides.
    private static Recovery.State recovery(String scenario) {
        return LongStream.rangeClosed(1, 5)
                .mapToObj(seed ->
                        ScenarioRun.start(
                                RunPlan.of(ScenarioFixture.parse(scenario), seed),
                                ScenarioRun::complete))
                .map(withoutReruns -> withoutReruns.load().orElseThrow().summary().worst().state())
                .filter(state -> state != Recovery.State.CANNOT_TELL)
                .findFirst()
                .orElse(Recovery.State.CANNOT_TELL);
    }

    private static String writer(String keys) {
        return "lasts = 6s, workloads = [{ kind = counters, reads = 0, clients = 1, rate = 20, timeout = 200ms, retry.attempts = 1, %s }]\n"
                .formatted(keys);
    }

    /// `SimulatedLibrariesIT` runs the first four rows with the real libraries.
    @ParameterizedTest
    @CsvSource({
        "mode = shared, crash, STAYS_DOWN",
        "mode = shared, pause, STAYS_DOWN",
        "library = jedis, crash, RECOVERS",
        "library = jedis, pause, RECOVERS",
        "mode = pooled, pause, RECOVERS",
        "offline-queue = no, crash, RECOVERS"
    })
    void held_commands_start_a_storm_and_a_handshake_prevents_one(
            String key, String fault, Recovery.State expected) {
        assertThat(recovery(SINGLE + STORM.formatted(key, fault))).isEqualTo(expected);
    }

    /// Jedis throws CLUSTERDOWN at once, where redis-py sleeps and tries again.
    @ParameterizedTest
    @CsvSource({"jedis, false", "redis-py, true", "'redis-py, attempts = 1', false"})
    void libraries_retry_by_their_own_rules(String library, boolean survives) {
        String load = writer("connection { library = %s }".formatted(library));
        var result =
                run(
                        CLUSTER
                                + load
                                + "faults = [{ at = 1s, error-reply = all, error = CLUSTERDOWN, command = INCR, for = 1s }]");

        assertThat(metric(MetricId.AVAILABILITY, result) == 100).isEqualTo(survives);
    }

    @Test
    void jedis_repeats_failed_connections_in_a_cluster() {
        String crash =
                "world { masters = 1, replicas = 0 }, faults = [{ at = 1s, crash = 7000, for = 200ms }]\n";
        var repeated = run(crash + writer("connection.library = jedis").replace("200ms", "2s"));
        var single =
                run(
                        crash
                                + writer("connection { library = jedis, attempts = 1 }")
                                        .replace("200ms", "2s"));

        assertThat(
                        repeated.service()
                                .ranges()
                                .getFirst()
                                .errors()
                                .getOrDefault("no connection", 0L))
                .isLessThan(single.service().ranges().getFirst().errors().get("no connection"));
    }

    @ParameterizedTest
    @CsvSource({"redis-py-7, 100, 100", "redis-py, 74, 84"})
    void full_pool_of_redis_py_8_refuses_at_once(String library, double low, double high) {
        String load =
                "lasts = 10s, workloads = [{ kind = counters, reads = 0, clients = 1, rate = 100, timeout = 5s, retry.attempts = 1, connection.library = %s }]\n";
        var result =
                run(
                        SINGLE
                                + load.formatted(library)
                                + "faults = [{ at = 3s, pause = 7000, for = 3s }]");

        assertThat(metric(MetricId.AVAILABILITY, result)).isBetween(low, high);
    }

    @Test
    void saved_scenario_of_format_1_keeps_a_pool_without_attempts_of_its_own() {
        String saved =
                ScenarioFormatter.of(ScenarioFixture.parse(writer("connection.library = jedis")));
        String older =
                saved.replace("format = " + ScenarioFormat.CURRENT, "format = 1")
                        .replace("attempts = 5, pool-size", "pool-size");

        assertThat(saved).contains("attempts = 5, pool-size");
        assertThat(ScenarioFormatter.of(QuickScenario.read(older, "old.conf", new TreeMap<>())))
                .contains("attempts = 1, pool-size");
    }

    @Test
    void rejected_commands_do_not_take_the_time_of_slow_ones() {
        String cluster = "world { masters = 1, replicas = 0, node-timeout = 15s }\n";

        assertThat(recovery(cluster + STORM.formatted("mode = shared", "crash")))
                .isEqualTo(Recovery.State.RECOVERS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "arrivals = independent",
                "retry.reconnect = yes",
                "retry {}, connection.mode = pooled"
            })
    void clients_are_connected_at_the_start(String keys) {
        String load =
                "lasts = 6s, settles = 1s, world.capacity { commands = 250, connection = 50ms }, workloads = [{ kind = sets, reads = 0, clients = 40, rate = 40, timeout = 400ms, %s }]";

        assertThat(recovery(SINGLE + load.formatted(keys))).isEqualTo(Recovery.State.KEEPS_UP);
    }

    @ParameterizedTest
    @CsvSource({
        "library = lettuce, true",
        "library = ioredis, true",
        "refresh = 1s, false",
        "library = jedis, false",
        "library = redis-py, false"
    })
    void a_timeout_does_not_make_a_shared_client_leave_a_hung_master(String key, boolean stays) {
        for (String world : List.of(CLUSTER, SENTINELS)) {
            // Any CLUSTERDOWN would make ioredis refresh its slots.
            var result =
                    run(
                            world
                                    + writer("keys = 5, connection." + key)
                                    + "world.redis-conf.cluster-require-full-coverage = no, faults = [{ at = 200ms, pause = 7000 }]");

            assertThat(MetricId.OUTAGE.read(result.metrics()).isNever()).as(world).isEqualTo(stays);
            assertThat(advice(result).contains("connection.refresh")).as(world).isEqualTo(stays);
            assertThat(failedInvariants(result)).isEmpty();
        }
    }

    /// `SimulatedLateWritesIT` shows the same for the real Lettuce.
    @ParameterizedTest
    @CsvSource({"lettuce, false, false", "lettuce, true, true", "ioredis, false, true"})
    void some_libraries_send_commands_that_have_timed_out(
            String library, boolean isCluster, boolean sendsAll) {
        var result =
                run(
                        (isCluster ? "world { masters = 1, replicas = 0 }\n" : SINGLE)
                                + writer("keys = 1, connection.library = " + library)
                                        .replace("6s", "12s")
                                + "faults = [{ at = 0s, crash = 7000, for = 5s }]");

        var all = new RedisReply.Number((long) metric(MetricId.OPERATIONS, result));
        assertThat(result.history().reply(result.history().size() - 1).equals(all))
                .isEqualTo(sendsAll);
        assertThat(failedInvariants(result)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "ioredis"})
    void a_command_that_has_timed_out_is_not_sent_again_on_an_open_connection(String library) {
        var result =
                run(
                        "world { masters = 1, replicas = 0 }\n"
                                + writer("keys = 1, connection.library = " + library)
                                        .replace("6s", "12s")
                                + "faults = [{ at = 1s, pause = 7000, for = 8s }]");

        assertThat(answer(result)).doesNotContain("may be applied twice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "ioredis"})
    void redis_is_not_blamed_for_commands_that_a_reconnect_resends(String library) {
        var result =
                run(
                        SINGLE
                                + writer(
                                        "keys = 1, connection { socket-timeout = 50ms, library = %s }"
                                                .formatted(library))
                                + "faults = [{ at = 1s, drop-reply = all, command = INCR, for = 2s }]");

        assertThat(answer(result)).contains("may be applied twice");
        assertThat(failedInvariants(result)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lettuce_leaves_a_dead_master_only_with_adaptive_refresh(boolean adapts) {
        var result =
                run(
                        CLUSTER
                                + writer("keys = 5, connection.adaptive-refresh = " + adapts)
                                        .replace("6s", "12s")
                                + "faults = [{ at = 0s, crash = 7000 }]");

        assertThat(MetricId.OUTAGE.read(result.metrics()).isNever()).isEqualTo(!adapts);
    }

    @Test
    void answer_names_the_library() {
        var result = run(SINGLE + writer("connection.mode = pooled"));

        assertThat(Answer.of(result).premises())
                .contains("The clients behave like redis-py 8.2 (connection.library).");
    }
}
