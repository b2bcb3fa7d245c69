package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnfinishedSyncTest {

    private static final String RESTART = "faults = [{ at = 1s, kill = 7001, for = 1s }]\n";
    private static final String LARGE = "world.data.size = 4gb\n";
    private static final String LOOP =
            """
            world.data { size = 200mb, writes = 14mb }
            world.redis-conf.client-output-buffer-limit = "replica 16mb 0 0"
            """;

    private static RunResult run(String text) {
        return run(3, 10, text);
    }

    private static RunResult run(int lastsSeconds, int settlesSeconds, String text) {
        return ScenarioFixture.run(
                """
                world { masters = 1, replicas = 1, redis-conf.repl-diskless-sync-delay = 0 }
                lasts = %ss, settles = %ss
                %s
                """
                        .formatted(lastsSeconds, settlesSeconds, text));
    }

    private static void assertUnbounded(MetricId id, double lowMillis, RunResult result) {
        Reading reading = id.read(result.metrics());
        assertThat(reading.low()).isGreaterThanOrEqualTo(lowMillis);
        assertThat(reading.high()).isInfinite();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "world.sentinels.count = 3"})
    void a_sync_that_outlasts_the_run_is_unfinished_and_no_violation(String world) {
        var result = run(LARGE + RESTART + world);

        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
        assertThat(Verdict.of(result).notObservable())
                .containsValue("the full sync of 7001 was unfinished, so raise settles");
        assertUnbounded(MetricId.LONGEST_FULL_SYNC, 9_000, result);
        assertUnbounded(
                world.isEmpty() ? MetricId.VIEW_CONVERGENCE : MetricId.SENTINEL_CONVERGENCE,
                9_000,
                result);
    }

    @Test
    void a_load_that_outlasts_the_run_is_unfinished_and_no_violation() {
        var result =
                run(
                        "world { data.size = 40gb, redis-conf.appendonly = yes }, faults = [{ at = 1s, kill = 7000, for = 100ms }]");

        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
        assertUnbounded(MetricId.LONGEST_LOAD, 9_000, result);
    }

    @Test
    void run_waits_for_a_master_that_still_loads() {
        String text =
                """
                world { data.size = 40gb, redis-conf.appendonly = yes }
                workloads = [{ kind = sets, rate = 10, keys = 1 }]
                faults = [{ at = 1s, kill = 7000, for = 100ms }]
                limits = ["worst lost writes = 0"]
                """;

        assertThat(ScenarioFixture.answer(run(text)))
                .containsPattern("refuses writes for 2\\d\\d")
                .contains("Limit met: worst lost writes = 0");
    }

    @Test
    void a_sync_loop_has_no_longest_sync_and_does_not_converge() {
        var result = run(RESTART + LOOP);

        assertThat(ScenarioFixture.failedInvariants(result)).contains("views-converge");
        assertUnbounded(MetricId.LONGEST_FULL_SYNC, 0, result);
        assertUnbounded(MetricId.PEAK_REPLICATION_LAG, 0, result);
    }

    @Test
    void a_lag_that_only_the_final_healing_ends_has_no_peak() {
        var result = run(LARGE + "world.data.writes = 1mb, faults = [{ at = 1s, pause = 7001 }]");

        assertUnbounded(MetricId.PEAK_REPLICATION_LAG, 1_500, result);
    }

    @Test
    void an_earlier_peak_does_not_hide_a_rising_lag() {
        var result =
                run(
                        8,
                        10,
                        LARGE
                                + "world.data.writes = 1mb, faults = [{ at = 1s, pause = 7001, for = 3s }, { at = 6s, pause = 7001 }]");

        assertUnbounded(MetricId.PEAK_REPLICATION_LAG, 2_500, result);
    }

    @Test
    void a_sync_that_receives_nothing_is_a_violation() {
        var result =
                run(
                        3,
                        15,
                        LARGE
                                + "faults = [{ at = 0s, kill = 7001, for = 100ms }, { at = 2s, power-cut = 7000 }]");

        assertThat(ScenarioFixture.failedInvariants(result)).contains("views-converge");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data.size = 400gb",
                "data.size = 40gb, redis-conf.repl-diskless-sync = no",
                "data { size = 100mb, load = 1mb }",
                "data.size = 40gb, version = redis-8.4"
            })
    void a_slow_phase_of_a_sync_is_no_hang(String world) {
        var result = run(3, 40, RESTART + "world { " + world + " }");

        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }

    @Test
    void a_sync_that_a_promotion_has_ended_is_not_outstanding() {
        var result =
                run(
                        LARGE
                                + """
                                world.managed.down-after = 1s
                                faults = [{ at = 0s, kill = 7001, for = 100ms }, { at = 2s, kill = 7000 }]
                                """);

        assertThat(MetricId.LONGEST_FULL_SYNC.read(result.metrics()).high())
                .isFinite()
                .isGreaterThan(500);
    }
}
