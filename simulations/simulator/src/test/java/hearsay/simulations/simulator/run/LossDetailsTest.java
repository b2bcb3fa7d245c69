package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LossDetailsTest {

    private static final String LOST_PODS =
            """
            world { masters = 1, sentinels.count = 3, redis-conf.appendonly = yes }
            world.kubernetes { start-delay = 1s, volume = %s }
            workloads = [{ kind = %s, rate = 20, keys = 2, clients = 1 }]
            faults = [{ at = 1s, delete-pod = "%s" }]
            """;

    private static Readings run(String text) {
        var result =
                ScenarioFixture.run(
                        "world.redis-conf.repl-diskless-sync-delay = 0, lasts = 7s, settles = 3s\n"
                                + text);
        assertThat(ScenarioFixture.failedInvariants(result))
                .doesNotContain("acknowledged-writes", "synced-writes");
        return RunSummary.of(result).readings(result.metrics());
    }

    @ParameterizedTest
    @ValueSource(strings = {"counters", "streams", "transfers"})
    void an_unreadable_key_that_no_node_has_is_lost(String kind) {
        Readings run = run(LOST_PODS.formatted("lost", kind, "7000, 7001"));

        assertThat(run.of(MetricId.LOST_WRITES_PERCENT)).isEqualTo(Reading.exact(100));
    }

    @ParameterizedTest
    @ValueSource(strings = {"counters", "streams", "transfers"})
    void an_unreadable_key_that_its_master_has_is_not_lost(String kind) {
        Readings run = run(LOST_PODS.formatted("kept", kind, "7000, 7001"));

        assertThat(run.valueOf(MetricId.UNREADABLE_KEYS)).isEqualTo(2);
        assertThat(run.of(MetricId.LOST_WRITES)).isEqualTo(Reading.exact(0));
    }

    @Test
    void an_unreadable_key_that_only_a_replica_has_may_be_lost() {
        Readings run =
                run(
                        LOST_PODS.formatted("lost", "sets", "7000")
                                + "world.sentinels.down-after = 5h");

        assertThat(run.of(MetricId.LOST_WRITES).isExact()).isFalse();
        assertThat(run.of(MetricId.STALE_MASTER_WRITES)).isEqualTo(Reading.exact(0));
    }

    @Test
    void a_reply_in_flight_at_a_crash_is_not_from_a_replaced_master() {
        Readings run =
                run(
                        """
                        world { standalone = yes, network.latency = 20ms }
                        workloads = [{ kind = sets, rate = 200, until = 2s, clients = 8 }]
                        faults = [{ at = 1s, crash = 7000, for = 1s }]
                        """);

        assertThat(run.of(MetricId.STALE_MASTER_WRITES)).isEqualTo(Reading.exact(0));
    }

    @Test
    void a_replaced_master_counts_although_it_crashes_before_its_demotion() {
        Readings run =
                run(
                        """
                        world { masters = 1, sentinels { count = 3, down-after = 1s } }
                        workloads = [{ kind = sets, rate = 20 }]
                        faults = [{ at = 1s, isolate = 7000, clients = with-targets }, { at = 6s, crash = 7000 }]
                        """);

        assertThat(run.valueOf(MetricId.STALE_MASTER_WRITES)).isGreaterThan(20);
    }

    @Test
    void a_paused_master_cannot_sync_its_last_writes() {
        Readings run =
                run(
                        """
                        world { standalone = yes, replicas = 0, redis-conf.appendonly = yes }
                        workloads = [{ kind = sets, rate = 40, keys = 2 }]
                        faults = [{ at = 1700ms, pause = 7000 }, { at = 5s, power-cut = 7000, for = 1s }]
                        """);

        assertThat(run.valueOf(MetricId.LOST_WRITES)).isPositive();
    }
}
