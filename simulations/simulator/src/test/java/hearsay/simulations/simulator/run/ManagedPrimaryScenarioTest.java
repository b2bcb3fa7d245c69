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

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.syntax.InvalidScenarioException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A managed primary in a scenario")
class ManagedPrimaryScenarioTest {

    private static String scenario(String connection, String faults) {
        return """
        world { replicas = 1, managed { down-after = 1s }, redis-conf { repl-diskless-sync-delay = 0 } }
        lasts = 6s, settles = 5s
        workloads = [{ kind = counters, clients = 2, rate = 20, keys = 2, connection { %s } }]
        faults = [%s]
        """
                .formatted(connection, faults);
    }

    @ParameterizedTest
    @CsvSource({
        "close,    '',                      ''",
        "readonly, on-readonly = reconnect, ''",
        "readonly, '',                      on-readonly = reconnect",
        "silent,   socket-timeout = 1s,     ''",
        "silent,   '',                      socket-timeout = 1s"
    })
    void clients_recover_from_a_failover_only_if_they_reconnect(
            String mode, String connection, String remedy) {
        String fault = "{ at = 1s, failover = any master, old-connections = %s }".formatted(mode);
        var scenario = parse(scenario(connection, fault));

        var result = SeedRuns.of(scenario, 1);

        assertThat(failedInvariants(result)).isEmpty();
        assertThat(metric(MetricId.FAILOVERS, result)).isEqualTo(1);
        assertThat(metric(MetricId.LOST_WRITES, result)).isZero();
        if (remedy.isEmpty()) assertThat(answer(result)).doesNotContain("has not recovered");
        else
            assertThat(answer(result) + advice(result))
                    .contains(
                            "has not recovered",
                            "What helps: --set workloads.connection." + remedy.replace(" ", ""));
        assertThat(saveAndLoad(scenario)).isEqualTo(scenario);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause", "isolate"})
    void service_replaces_a_master_that_it_cannot_reach(String fault) {
        var result =
                run(scenario("", "{ at = 1s, %s = master of slot 0, for = 3s }".formatted(fault)));

        assertThat(failedInvariants(result)).isEmpty();
        assertThat(metric(MetricId.FAILOVER, result)).isBetween(500.0, 2500.0);
        assertThat(MetricId.TIME_TO_FIRST_WRITE.find(result.metrics())).isPresent();
        assertThat(answer(result)).doesNotContain("restarted empty");
    }

    @Test
    void loss_is_attributed_to_the_node_behind_the_address() {
        var result =
                run(
                        scenario("", "{ at = 2s, restart = 7000 }")
                                .replace("replicas = 1", "replicas = 0"));

        assertThat(failedInvariants(result)).isEmpty();
        assertThat(answer(result)).contains("7000 restarted empty");
    }

    @Test
    void restart_between_promotion_and_address_move_is_not_blamed_for_lost_writes() {
        String faults =
                "{ at = 1s, hold = 7000 to 7001, for = 2s }, { at = 2s, crash = 7000, for = 500ms }";

        assertThat(answer(run(scenario("", faults))))
                .contains("acknowledged writes were lost")
                .doesNotContain("restarted empty");
    }

    @Test
    void reader_address_serves_reads_from_a_replica() {
        var history = run(scenario("address = reader", "")).history();

        assertThat(history.of("counter:0"))
                .filteredOn(operation -> operation.client() != Operation.READ_BACK)
                .extracting(operation -> operation.call() + " " + operation.node())
                .containsOnly("INCR 7000", "GET 7001");
    }

    @Test
    void failover_without_a_replica_makes_the_run_undecided() {
        String faults = "{ at = 1s, crash = 7001 }, { at = 3s, failover = any master }";

        assertThat(answer(run(scenario("", faults)))).contains("did not replace the master");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "world.masters = 2                                   | a managed primary has one master",
                "world.sentinels.count = 3                           | managed cannot be combined with sentinels",
                "world.managed.old-connections = dropped             | needs real sockets",
                "world.managed.old-connections = read-only           | expected 'readonly'",
                "faults = [{ at = 1s, failover = any replica }]      | expected failover = any master",
                "faults = [{ at = 1s, reshard = 7000, slots = 0-9 }] | reshard needs a cluster",
                "faults = [{ at = 1s, isolate = 7000, clients = both-sides }] | share one address"
            })
    void rejects_bad_input(String text, String message) {
        assertThatThrownBy(() -> parse("world { managed {} }\n" + text))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(message);
    }
}
