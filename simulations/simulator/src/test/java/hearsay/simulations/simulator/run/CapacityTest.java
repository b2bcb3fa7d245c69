package hearsay.simulations.simulator.run;

import static hearsay.simulations.simulator.run.ScenarioFixture.answer;
import static hearsay.simulations.simulator.run.ScenarioFixture.metric;
import static hearsay.simulations.simulator.run.ScenarioFixture.parse;
import static hearsay.simulations.simulator.run.ScenarioFixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.syntax.CapacitySyntax;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Settlement;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityTest {

    private static final String OVERLOAD =
            """
            world { masters = 1, capacity { commands = %s, queue-limit = %s } }
            lasts = 5s
            workloads = [{ kind = counters, rate = 300, timeout = 500ms, retry.attempts = 1 }]
            """;

    @ParameterizedTest
    @CsvSource({"5, false, false", "15, false, true", "50, true, false"})
    void a_long_round_causes_a_failover(int clients, boolean failsOver, boolean warns) {
        var result =
                run(
                        """
                        world.capacity.durations { incr = 100ms, get = 100ms }
                        lasts = 15s
                        workloads = [{ kind = counters, keys = 1, clients = %s, rate = 0, timeout = 30s }]
                        """
                                .formatted(clients));

        assertThat(metric(MetricId.FAILOVERS, result) > 0).isEqualTo(failsOver);
        assertThat(result.doubts().toString().contains("real servers may fail over"))
                .isEqualTo(warns);
        assertThat(Verdict.of(result).violated()).isEmpty();
    }

    @Test
    void clients_that_answer_while_replies_are_written_fill_every_round() {
        var result =
                run(
                        """
                        world { capacity.durations { incr = 100ms, get = 100ms }, network.latency = 20us }
                        lasts = 15s
                        workloads = [{ kind = counters, keys = 1, clients = 15, rate = 0, timeout = 30s }]
                        """);

        assertThat(metric(MetricId.FAILOVERS, result)).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"20, keeps up", "80, stays down", "15000, declared writes alone need"})
    void declared_writes_use_capacity(int rate, String finding) {
        var result =
                run(
                        """
                        world { standalone = yes, replicas = 0, capacity = 100 }
                        world.data { size = 10mb, writes = 1mb, write-rate = %s }
                        lasts = 8s
                        workloads = [{ kind = counters, clients = 1, rate = 40, retry.attempts = 1 }]
                        """
                                .formatted(rate));

        assertThat(result.load().orElseThrow().summary().toJson().toString()).contains(finding);
        assertThat(Verdict.of(result).outcome() == Outcome.PASSED).isEqualTo(rate == 20);
    }

    @Test
    void a_full_queue_stops_the_run_and_fails_its_campaign() {
        var stopped = run(OVERLOAD.formatted(100, 200));
        var passed = Verdict.of(run("world.masters = 1, lasts = 1s"));

        assertThat(answer(stopped)).contains("more than 200 commands were waiting");
        assertThat(Verdict.of(stopped).violated()).isEmpty();
        assertThat(stopped.history().size()).isLessThan(900);
        assertThat(passed.outcome()).isEqualTo(Outcome.PASSED);
        assertThat(
                        Verdict.ofRuns(
                                        List.of(passed, Verdict.of(stopped)),
                                        List.of(),
                                        2,
                                        stopped.scenario(),
                                        Settlement.NONE)
                                .outcome())
                .isNotEqualTo(Outcome.PASSED);
    }

    @Test
    void a_backlog_that_outlasts_the_run_violates_no_invariant() {
        var result = run(OVERLOAD.formatted(10, 10_000));

        assertThat(Verdict.of(result).violated()).isEmpty();
        assertThat(Verdict.of(result).outcome()).isNotEqualTo(Outcome.PASSED);
        assertThat(run(OVERLOAD.formatted(10, 10_000)).hash()).isEqualTo(result.hash());
    }

    @Test
    void a_backlog_that_needs_hours_does_not_pass() {
        // A cluster client would wait for its slot map, and so build no backlog.
        var result =
                run(OVERLOAD.formatted(0.01, 10_000) + "world { standalone = yes, replicas = 0 }");

        assertThat(Verdict.of(result).outcome()).isNotEqualTo(Outcome.PASSED);
        assertThat(result.load().orElseThrow().summary().worst().serves()).isFalse();
    }

    @Test
    void a_node_in_a_long_command_is_not_blamed_for_its_stale_view() {
        var result =
                run(
                        "lasts = 2s, faults = [{ at = 1s, send = 7000, command = DBSIZE, takes = 60s }]");

        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }

    @Test
    void a_single_command_takes_time_without_a_capacity() {
        var scenario =
                parse(
                        "lasts = 10s, faults = [{ at = 1s, send = 7000, command = DBSIZE, takes = 6s }]");

        var result = SeedRuns.of(scenario, 1);
        assertThat(metric(MetricId.FAILOVERS, result)).isOne();
        assertThat(answer(result)).contains("A running master was replaced");
        assertThat(ScenarioFixture.saveAndLoad(scenario).faults()).isEqualTo(scenario.faults());
        assertThat(RuntimeKind.values())
                .filteredOn(kind -> kind.supports(scenario.faults().getFirst().fault()))
                .containsExactly(RuntimeKind.SIMULATED);
    }

    @Test
    void a_duration_that_never_applied_is_named() {
        assertThat(run("lasts = 1s, world { masters = 1, capacity.scripts.typo = 1s }").doubts())
                .map(Doubt::text)
                .anyMatch(caveat -> caveat.contains("'typo' had no effect"));
    }

    @Test
    void a_saved_scenario_keeps_the_values_that_a_node_inherits_and_overrides() {
        String common =
                "connection = 1ms, durations { \"CLUSTER SLOTS\" = 5ms }, scripts.f = 2s, queue-limit = 9";
        var scenario =
                parse(
                        "world { capacity { commands = 0.5, %s }, nodes.7001.capacity = 7 }"
                                .formatted(common));

        var world = ScenarioFixture.saveAndLoad(scenario).world();
        assertThat(world.capacityOf(7000))
                .contains(CapacitySyntax.parse("commands = 0.5, " + common));
        assertThat(world.capacityOf(7001))
                .contains(CapacitySyntax.parse("commands = 7, " + common));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    world.capacity = 0                        | commands a second, but was 0
                    world.capacity {}                         | nothing takes time
                    world.capacity.queue-limit = 5            | nothing takes time
                    world.nodes.7000.capacity.queue-limit = 5 | nothing takes time
                    world.capacity.durations.kyes = 1s        | unknown name 'kyes'
                    world.sentinels.count = 3, faults = [{ at = 1s, send = any sentinel, command = PING, takes = 1s }] | not apply to a Sentinel
                    world.capacity.connection = 2h            | from 0s to 1h
                    world { capacity = 5, heartbeats = fast } | would not wait
                    world.heartbeats = fast, faults = [{ at = 1s, send = 7000, command = PING, takes = 1s }] | would not wait
                    """)
    void refuses_what_it_cannot_apply(String text, String message) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(message);
    }
}
