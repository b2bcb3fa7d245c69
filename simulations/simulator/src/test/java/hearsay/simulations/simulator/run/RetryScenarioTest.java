package hearsay.simulations.simulator.run;

import static hearsay.simulations.simulator.experiment.rerun.AdviceFixture.advice;
import static hearsay.simulations.simulator.run.ScenarioFixture.answer;
import static hearsay.simulations.simulator.run.ScenarioFixture.failedInvariants;
import static hearsay.simulations.simulator.run.ScenarioFixture.metric;
import static hearsay.simulations.simulator.run.ScenarioFixture.parse;
import static hearsay.simulations.simulator.run.ScenarioFixture.run;
import static hearsay.simulations.simulator.run.ScenarioFixture.saveAndLoad;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A workload that retries or changes its rate")
class RetryScenarioTest {

    private static final String PAUSE = "faults = [{ at = 500ms, pause = 7000, for = 1s }]\n";

    private static String scenario(String workload) {
        return """
        world { standalone = yes, replicas = 0 }
        lasts = 2s, settles = 1s
        workloads = [{ clients = 1, keys = 1, timeout = 100ms, %s }]
        """
                .formatted(workload);
    }

    private static IntStream writes(History history) {
        return IntStream.range(0, history.size()).filter(i -> history.call(i).writes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"shared", "per-request"})
    void every_attempt_reaches_a_server_that_does_not_reply(String mode) {
        var history =
                run(scenario(
                                        "kind = counters, reads = 0, rate = 300, retry {}, connection.mode = "
                                                + mode)
                                + "faults = [{ at = 500ms, pause = 7000, for = 400ms }]")
                        .history();

        assertThat(writes(history).count()).isBetween(570L, 630L);
        assertThat(writes(history).map(history::attemptCount).max()).hasValue(3);
        assertThat(history.reply(history.size() - 1))
                .isEqualTo(new RedisReply.Number(writes(history).map(history::attemptCount).sum()));
    }

    @ParameterizedTest
    @CsvSource({"0%, 100", "50%, 50"})
    void backoff_doubles_up_to_its_maximum(String jitter, int leastPercent) {
        var history =
                run(scenario(
                                        "kind = counters, retry { attempts = 4, backoff = 40ms, max-backoff = 100ms, jitter = %s }"
                                                .formatted(jitter))
                                + PAUSE)
                        .history();

        long[] pausesMillis = {40, 80, 100};
        for (int n : new int[] {0, 1, 2}) {
            var percent =
                    writes(history)
                            .filter(i -> history.attemptCount(i) == 4)
                            .mapToLong(i ->
                                    history.attemptNanos(i, n + 1) - history.attemptNanos(i, n))
                            .mapToDouble(nanos -> 100 * (nanos / 1e6 - 100) / pausesMillis[n])
                            .summaryStatistics();
            assertThat(percent.getMax()).isBetween(90.0, 103.0);
            assertThat(percent.getMin()).isBetween(leastPercent - 3.0, leastPercent + 10.0);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "counters",
                "registers",
                "lists",
                "sets",
                "transfers",
                "scripts",
                "pubsub",
                "streams"
            })
    void redis_is_not_blamed_for_repeated_writes(String kind) {
        var result = run(scenario("retry.reconnect = yes, kind = " + kind) + PAUSE);

        assertThat(failedInvariants(result)).isEmpty();
        assertThat(metric(MetricId.NONLINEARIZABLE_KEYS, result)).isZero();
    }

    @Test
    void runs_once_reports_a_retried_write() {
        var result =
                run(
                        scenario("kind = counters, retry {}")
                                + PAUSE
                                + "invariants.runs-once.command = INCR");

        assertThat(failedInvariants(result)).containsExactly("runs-once");
        assertThat(answer(result)).contains("may be applied twice");
        assertThat(advice(result)).contains("What helps: --set workloads.connection.resend=no");
    }

    @Test
    void without_resend_only_reads_are_retried_after_a_timeout() {
        var history =
                run(scenario("kind = counters, retry {}, connection.resend = no") + PAUSE)
                        .history();

        assertThat(writes(history).map(history::attemptCount).max()).hasValue(1);
        assertThat(IntStream.range(0, history.size()).map(history::attemptCount).max()).hasValue(3);
    }

    @ParameterizedTest
    @CsvSource({"shared, 1, true", "shared, 5, false", "pooled, 1, true", "per-request, 5, false"})
    void retries_keep_a_server_down_after_a_pause(String mode, int attempts, boolean recovers) {
        var result =
                run(
                        scenario(
                                                "kind = sets, reads = 0, rate = 40, retry.attempts = %s, connection.mode = %s"
                                                        .formatted(attempts, mode))
                                        .replace("lasts = 2s", "lasts = 12s")
                                + PAUSE
                                + "world.capacity { commands = 100, connection = 40us }");

        var history = result.history();
        assertThat(history.dropped().total()).isZero();
        assertThat(writes(history).skip(400).boxed())
                .hasSizeGreaterThan(60)
                .allMatch(i -> history.get(i).isOk() == recovers);
    }

    @ParameterizedTest
    @CsvSource({"sets", "counters"})
    void retries_do_not_conceal_an_empty_restart(String kind) {
        var result =
                run(
                        scenario("retry {}, kind = " + kind)
                                + "faults = [{ at = 100ms, crash = 7000, for = 100ms }, { at = 100ms, drop-reply = all, for = 1s }]");

        assertThat(answer(result))
                .contains("acknowledged writes")
                .doesNotContain("may hide", "Nothing that was acknowledged");
    }

    @Test
    void final_read_waits_for_retries_that_outlast_the_scenario() {
        var result =
                run(
                        scenario("kind = sets, reads = 0, retry { backoff = 3s, jitter = 1 }")
                                + "faults = [{ at = 1s, pause = 7000, for = 1100ms }]");

        assertThat(metric(MetricId.UNANSWERED_OPERATIONS, result)).isLessThan(10);
        assertThat(failedInvariants(result)).isEmpty();
    }

    @Test
    void slow_client_does_not_sleep_through_a_burst() {
        var result =
                run(
                        scenario(
                                "kind = counters, rate = 0.01, rate-changes = [{ at = 1s, rate = 400 }, { at = 1500ms, rate = 0.01 }]"));

        assertThat(metric(MetricId.OPERATIONS, result)).isBetween(185.0, 215.0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "retry {}, connection.resend = no, arrivals = after-reply",
                "retry {}, connection.library = hearsay",
                "retry {}, connection { library = jedis, pool-size = none, refresh = 5s }",
                "retry {}, connection { adaptive-refresh = no, offline-queue = no }",
                "retry { attempts = 2, backoff = 5ms, jitter = 1 }, connection.mode = per-request",
                "retry.reconnect = yes, queue = 5, rate-changes = [{ at = 1s, rate = 2.5 }]"
            })
    void saved_scenario_keeps_the_workload(String keys) {
        var scenario = parse(scenario("kind = sets, " + keys));

        assertThat(saveAndLoad(scenario).workloads()).isEqualTo(scenario.workloads());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    retry.attempts = 0 | includes the first
                    connection.refresh = 5s | refresh needs a library
                    retry {}, connection { library = jedis, mode = shared } | mode = pooled for Jedis
                    retry {}, connection.pool-size = 4 | needs a pool
                    retry {}, connection { library = jedis, pool-size = 0 } | at least 1
                    retry { backoff = 2s, max-backoff = 1s } | at least the backoff
                    retry.reconnect = no, connection.mode = pooled | only a shared connection
                    rate-changes = [{ at = 2s, rate = 1 }] | before the workload ends
                    rate-changes = [{ at = 1s, rate = 0 }] | above 0
                    rate-changes = [{ at = 1s, rate = 1 }, { at = 1s, rate = 2 }] | in order of time
                    rate = 0, rate-changes = [{ at = 1s, rate = 1 }] | to start from
                    """)
    void refuses_contradictions(String keys, String message) {
        assertThatThrownBy(() -> parse(scenario("kind = sets, " + keys)))
                .hasMessageContaining(message);
    }
}
