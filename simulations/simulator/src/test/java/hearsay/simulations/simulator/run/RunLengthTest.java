package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.world.HeartbeatMode;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunLengthTest {
    private static final long SECOND = 1_000_000_000;
    private static final String LOAD =
            "lasts = 4s, workloads = [{ kind = sets, reads = 0, rate = 20, clients = 2, timeout = 1s }]\n";

    private static RunResult run(String text) {
        String common = "about = test, world.redis-conf.repl-diskless-sync-delay = 0\n";
        return SeedRuns.of(QuickScenario.read(common + text, "test.conf", new TreeMap<>()), 1);
    }

    private static RunResult runStandalone(String text) {
        return run(LOAD + "world { standalone = yes, replicas = 0 }\n" + text);
    }

    private static Reading outageOf(RunResult run) {
        return MetricId.OUTAGE.read(run.metrics());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2   | pause = 7000, for = 2s
                    200 | crash = 7000, for = 200s
                    200 | send = 7000, command = CLIENT PAUSE 200000 WRITE
                    20  | silence = 7000, command = SADD, for = 20s
                    """)
    void outage_at_the_end_is_followed_until_it_ends(int seconds, String fault) {
        RunResult run = runStandalone("faults = [{ at = 3s, %s }]".formatted(fault));

        assertThat(outageOf(run).low()).isGreaterThan(900.0 * seconds);
        assertThat(outageOf(run).high()).isLessThan(1100.0 * seconds + 1000);
        assertThat(run.service().dueCount()).as("the requests of the window").isBetween(70L, 90L);
    }

    @Test
    void outage_that_nothing_can_end_is_never() {
        assertThat(outageOf(runStandalone("faults = [{ at = 3900ms, crash = 7000 }]")).isNever())
                .isTrue();
    }

    @Test
    void run_stops_when_an_outage_has_exceeded_its_limit() {
        RunResult run =
                runStandalone(
                        "faults = [{ at = 1s, crash = 7000, for = 6h }], limits = [\"worst outage < 5s\"]");

        assertThat(outageOf(run).isNever()).isFalse();
        assertThat(outageOf(run).low()).isBetween(5000.0, 300_000.0);
    }

    @Test
    void clients_that_stay_cut_off_are_no_outage_of_a_shard_that_serves() {
        RunResult run =
                run(
                        """
                        lasts = 4s, world.node-timeout = 1s
                        faults = [{ at = 1s, isolate = 7003, clients = both-sides }]
                        workloads = [{ kind = sets, reads = 0, clients = 2, rate = 60, arrivals = independent, timeout = 1s }]
                        """);

        assertThat(outageOf(run).high()).isLessThan(2000);
        assertThat(MetricId.CLIENT_OUTAGE.read(run.metrics()).low()).isGreaterThan(60_000);
    }

    @Test
    void window_lasts_until_an_operation_has_ended() {
        String restart = "faults = [{ at = 1s, rolling-restart = all, gap = 20s }]";
        RunResult run = run(LOAD + "world { standalone = yes, replicas = 1 }, " + restart);

        assertThat(run.operations()).singleElement().matches(OperationResult::isCompleted);
        assertThat(run.service().dueCount()).isGreaterThan(20 * 20);
        assertThat(outageOf(run).low()).as("the restart of the master").isPositive();
    }

    @Test
    void limit_on_the_availability_gets_the_whole_window() {
        RunResult run =
                runStandalone(
                        """
                        ends-when-healthy = 500ms, faults = [{ at = 0s, pause = 7000, for = 100ms }]
                        limits = ["worst availability > 50%"]
                        """);

        assertThat(run.shards().endNanos() - run.shards().startNanos()).isEqualTo(4 * SECOND);
    }

    @Test
    void run_does_not_wait_for_the_backlog_of_a_service_that_stays_down() {
        RunResult run =
                run(
                        """
                        lasts = 12s, world { standalone = yes, replicas = 0, capacity.durations.sadd = 1m }
                        workloads = [{ kind = sets, reads = 0, rate = 20, clients = 2, arrivals = independent }]
                        """);

        assertThat(MetricId.SHARDS_DOWN.require(run.metrics())).isOne();
        assertThat(run.clock().nanos(run.nanos())).isLessThan(600 * SECOND);
    }

    @Test
    void slow_disk_needs_exact_heartbeats() {
        String text =
                "about = test, world.masters = 50, faults = [{ at = 1s, slow-disk = 7000, sync = 1s }]";

        assertThat(QuickScenario.read(text, "test.conf", new TreeMap<>()).world().heartbeatMode())
                .isEqualTo(HeartbeatMode.EXACT);
    }
}
