package hearsay.simulations.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.answer.Verdict;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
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
        return ScenarioFixture.run(
                """
                world { masters = 1, replicas = 1, redis-conf.repl-diskless-sync-delay = 0 }
                lasts = 3s, settles = 10s
                """
                        + text);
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
                        LARGE
                                + "world.redis-conf.appendonly = yes, faults = [{ at = 1s, kill = 7000, for = 100ms }]");

        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
        assertUnbounded(MetricId.LONGEST_LOAD, 9_000, result);
    }

    @Test
    void writes_to_a_master_that_still_loads_may_be_lost() {
        String text =
                """
                world { data.size = 40gb, redis-conf.appendonly = yes }
                workloads = [{ kind = sets, rate = 10, keys = 1 }]
                faults = [{ at = 1s, kill = 7000, for = 100ms }]
                limits = ["worst lost writes = 0"]
                """;

        assertThat(ScenarioFixture.answer(run(text))).contains("some keys could not be read back");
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
}
