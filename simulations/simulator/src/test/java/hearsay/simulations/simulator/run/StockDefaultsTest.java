package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// A scenario that states no setting gets the answer of stock Redis.
class StockDefaultsTest {
    private static Scenario read(String text) {
        return ScenarioFile.read("about = test\n" + text, "test.conf", new TreeMap<>());
    }

    private static RunResult run(String text) {
        return SeedRuns.of(read(text), 1);
    }

    private static double valueOf(MetricId metric, RunResult run) {
        return metric.require(run.metrics());
    }

    @Test
    void master_that_is_back_within_the_stock_timeout_empties_its_shard() {
        var run =
                run(
                        """
                        workloads = [{ kind = sets, rate = 10 }], lasts = 20s
                        faults = [{ at = 5s, crash = master of slot 0, for = 8s }]
                        """);

        assertThat(valueOf(MetricId.FAILOVERS, run)).isZero();
        assertThat(valueOf(MetricId.LOST_WRITES, run)).isPositive();
    }

    @Test
    void sigterm_saves_the_data() {
        var run =
                run(
                        """
                        world { standalone = yes, replicas = 0 }, lasts = 4s
                        workloads = [{ kind = sets, rate = 30 }]
                        faults = [{ at = 2s, restart = 7000, signal = term }]
                        """);

        assertThat(valueOf(MetricId.LOST_WRITES, run)).isZero();
    }

    @Test
    void sentinels_wait_30_s_unless_the_scenario_states_a_timeout() {
        String sentinels = "world { masters = 1, sentinels.count = 3 }\n";

        assertThat(read(sentinels).world().detectionTimeout()).isEqualTo(Duration.ofSeconds(30));
        assertThat(read(sentinels + "world.node-timeout = 3s").world().detectionTimeout())
                .isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void replica_without_masterauth_never_takes_over() {
        String text =
                """
                world { node-timeout = 1s, redis-conf { requirepass = secret %s } }, lasts = 6s
                workloads = [{ kind = sets, rate = 10 }], faults = [{ at = 1s, crash = 7000 }]
                """;

        assertThat(valueOf(MetricId.FAILOVERS, run(text.formatted("")))).isZero();
        assertThat(valueOf(MetricId.FAILOVERS, run(text.formatted(", masterauth = secret"))))
                .isOne();
    }

    @Test
    void connection_costs_four_requests_at_any_capacity() {
        assertThat(read("world.capacity = 500").world().platform().capacity().connectionNanos())
                .isEqualTo(8_000_000);
    }

    @Test
    void request_that_a_waiting_client_held_back_beyond_its_deadline_has_failed() {
        String text =
                """
                world { standalone = yes, replicas = 0 }, lasts = 10s
                workloads = [{ kind = sets, clients = 1, rate = 100, timeout = 500ms %s }]
                faults = [{ at = 2s, delay = 7000, latency = 50ms, for = 8s }]
                """;

        assertThat(valueOf(MetricId.AVAILABILITY, run(text.formatted("")))).isEqualTo(100);
        assertThat(valueOf(MetricId.AVAILABILITY, run(text.formatted(", arrivals = after-reply"))))
                .isLessThan(35);
    }

    @Test
    void waiting_client_that_is_a_moment_behind_at_the_end_fails_no_request() {
        var run =
                run(
                        """
                        world { standalone = yes, replicas = 0, network.latency = 6ms }, lasts = 2s
                        workloads = [{ kind = sets, clients = 1, rate = 100, arrivals = after-reply }]
                        """);

        assertThat(valueOf(MetricId.AVAILABILITY, run)).isEqualTo(100);
    }

    @Test
    void write_that_wait_does_not_confirm_has_failed_and_is_not_lost() {
        var run =
                run(
                        """
                        world { standalone = yes, replicas = 1 }, lasts = 8s
                        workloads = [{ kind = sets, reads = 0, clients = 4, rate = 20, wait { replicas = 1, timeout = 20ms } }]
                        faults = [{ at = 4s, crash = 7001 }]
                        """);

        assertThat(valueOf(MetricId.AVAILABILITY, run)).isCloseTo(50, within(5.0));
        assertThat(valueOf(MetricId.ACKNOWLEDGED_WRITES, run))
                .isEqualTo(valueOf(MetricId.CONFIRMED_WRITES, run));
    }

    @Test
    void keepalive_of_lettuce_finds_a_dead_machine_only_on_an_idle_connection() {
        String text =
                """
                world.node-timeout = 1s, lasts = 130s, faults = [{ at = 1s, power-cut = 7000 }]
                workloads = [{ kind = sets, clients = 1, rate = 3, from = %s, connection.library = lettuce }]
                """;

        assertThat(valueOf(MetricId.AVAILABILITY, run(text.formatted("110s")))).isEqualTo(100);
        assertThat(valueOf(MetricId.AVAILABILITY, run(text.formatted("0s")))).isLessThan(80);
    }

    @Test
    void scenario_of_format_3_keeps_its_settings_and_its_client() {
        String text =
                """
                format = 3, accept = [decisive-default, few-seeds]
                limits = ["worst possible availability > 90%", "worst operations that only waited < 5"]
                world { masters = 1, node-timeout = 2s, sentinels.count = 3, capacity { commands = 500 } }
                world.redis-conf { requirepass = secret, hearsay-separate-elections = yes }
                world.origins { hearsay = [cluster-node-timeout] }
                workloads = [
                  { kind = sets }
                  { kind = lists, retry.attempts = 2, connection.library = redis-py }
                  { kind = counters, retry.attempts = 2, connection.library = redis-py-8 }
                ]
                """;

        String saved = ScenarioFormatter.of(read(text));

        assertThat(saved)
                .contains(
                        "\"save\" = \"\\\"\\\"\"",
                        "\"rdb-del-sync-files\" = \"yes\"",
                        "\"masterauth\" =",
                        "auth-pass",
                        "\"hearsay-rules\" = \"separate-elections\"",
                        "connection = 100us",
                        "arrivals = after-reply",
                        "library = hearsay",
                        "library = redis-py-7,",
                        "library = redis-py-8.1,",
                        "accept = [few-seeds]",
                        "worst availability > 90%")
                .doesNotContain("only waited");
        assertThat(ScenarioFormatter.of(ScenarioFile.read(saved, "test.conf", new TreeMap<>())))
                .isEqualTo(saved);
    }
}
