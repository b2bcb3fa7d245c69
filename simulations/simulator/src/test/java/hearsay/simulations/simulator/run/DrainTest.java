package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.metric.MetricId;
import org.junit.jupiter.api.Test;

class DrainTest {
    /// Some clients stay with a master that never answers again.
    private static final String HUNG_MASTER =
            """
            world.node-timeout = 1s
            workloads = [
              { kind = counters, rate = 10, clients = 2, until = 8s, timeout = 1s, retry { attempts = 6, backoff = 500ms } }
              { kind = sets, rate = 10, clients = 2, until = 8s, arrivals = independent }
            ]
            faults = [{ at = 2s, pause = 7000 }]
            """;

    @Test
    void final_healing_answers_no_waiting_request() {
        assertSame(MetricId.AVAILABILITY, HUNG_MASTER, "8s", "30s");
    }

    @Test
    void final_healing_does_not_restart_an_empty_master_before_its_failover() {
        String scenario =
                """
                world.node-timeout = 4s
                workloads = [{ kind = sets, rate = 40, clients = 2, until = 4s, timeout = 200ms }]
                faults = [{ at = 3500ms, crash = 7000 }]
                """;

        assertThat(assertSame(MetricId.LOST_WRITES, scenario, "4s", "20s")).isZero();
    }

    @Test
    void final_healing_does_not_save_the_writes_of_a_master_that_is_about_to_be_replaced() {
        String scenario =
                """
                world { masters = 1, sentinels { count = 3, down-after = 2s } }
                workloads = [{ kind = sets, rate = 40, clients = 2, until = 4s }]
                faults = [{ at = 3s, isolate = 7000, clients = everywhere }]
                """;

        assertThat(assertSame(MetricId.LOST_WRITES, scenario, "4s", "20s")).isPositive();
    }

    @Test
    void failover_that_only_the_healing_allows_is_not_counted() {
        var result =
                ScenarioFixture.run(
                        """
                        world { masters = 1, sentinels { count = 3, down-after = 1s } }
                        faults = [{ at = 0s, pause = all sentinels }, { at = 1s, send = 7000, command = "REPLICAOF 10.9.9.9 1" }]
                        lasts = 3s
                        """);

        assertThat(result.eventLog().entries()).anyMatch(entry -> entry.isPromotion());
        assertThat(result.shards().failovers()).isEmpty();
    }

    @Test
    void outage_that_only_clients_have_is_followed_to_its_end() {
        var result =
                ScenarioFixture.run(
                        """
                        world { managed { endpoint = dns, down-after = 1s }, dns.ttl = 60s }
                        workloads = [{ kind = counters, rate = 20, clients = 2, timeout = 200ms }]
                        faults = [{ at = 3500ms, crash = master }]
                        lasts = 4s
                        """);

        assertThat(result.shards().failovers()).hasSize(1);
        assertThat(result.service().ranges().getFirst().downtime().longest().high())
                .isBetween(4_000.0, 62_000.0);
    }

    @Test
    void refusals_that_begin_just_before_the_end_are_no_short_outage() {
        var result =
                ScenarioFixture.run(
                        """
                        world { standalone = yes, redis-conf.requirepass = old }
                        workloads = [{ kind = counters, rate = 50, clients = 2, reads = 0 }]
                        faults = [{ at = 1800ms, send = 7000, command = "ACL SETUSER default -@write" }]
                        lasts = 2s
                        """);

        assertThat(result.service().ranges().getFirst().downtime().longest().high()).isInfinite();
    }

    private static double assertSame(
            MetricId metric, String scenario, String end, String laterEnd) {
        double value =
                ScenarioFixture.metric(metric, ScenarioFixture.run(scenario + "lasts = " + end));
        assertThat(
                        ScenarioFixture.metric(
                                metric, ScenarioFixture.run(scenario + "lasts = " + laterEnd)))
                .isEqualTo(value);
        return value;
    }

    @Test
    void requests_of_a_client_that_never_connects_have_failed() {
        var result =
                ScenarioFixture.run(
                        """
                        world { masters = 1, sentinels.count = 1, redis-conf.maxclients = 12 }
                        workloads = [{ kind = counters, rate = 40, clients = 40, arrivals = independent }]
                        lasts = 8s
                        """);

        assertThat(ScenarioFixture.metric(MetricId.AVAILABILITY, result)).isLessThan(75);
        assertThat(ScenarioFixture.answer(result)).contains("got no connection");
    }

    @Test
    void node_that_still_saves_before_its_exit_is_started_by_the_healing() {
        var result =
                ScenarioFixture.run(
                        """
                        world { managed.down-after = 1s, data { size = 400mb, snapshot = 40mb } }
                        faults = [{ at = 1s, send = 7000, command = SHUTDOWN SAVE }]
                        lasts = 2s
                        """);

        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }
}
