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
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.syntax.InvalidScenarioException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Client faults and the command log in a scenario")
class ClientFaultScenarioTest {

    private static final String RUNS_ONCE = "invariants { runs-once { command = INCR } }";

    private static String scenario(String connection, String faults, String more) {
        return """
        world { masters = 1, replicas = 0 }
        lasts = 2s, settles = 1s
        workloads = [{ kind = counters, clients = 2, rate = 20, keys = 2, reads = 0, arrivals = after-reply, connection { %s } }]
        faults = [%s]
        %s
        """
                .formatted(connection, faults, more);
    }

    @Test
    void resent_incr_runs_twice_when_its_reply_is_lost() {
        var result =
                run(
                        scenario(
                                "resend = yes",
                                "{ at = 1s, drop-reply = all, times = 2, command = INCR }",
                                RUNS_ONCE));

        assertThat(failedInvariants(result)).containsExactly("nothing-twice", "runs-once");
        assertThat(answer(result))
                .contains("Client faults hit 2 commands.", "2 repeated executions");
        assertThat(advice(result)).contains("What helps: --set workloads.connection.resend=no");
        assertThat(((InvariantResult.Violated) result.verdicts().getLast()).text())
                .matches(
                        "INCR counter:\\d was executed on 7000 at .* \\(reply lost\\), and again on 7000 .*");
    }

    @Test
    void incr_that_never_ran_does_not_hide_one_that_ran_twice() {
        String text =
                """
                world { masters = 1, replicas = 0 }
                lasts = 12s, settles = 1s
                workloads = [
                  { kind = counters, clients = 1, rate = 5, keys = 1, reads = 0, connection { resend = yes } }
                ]
                faults = [
                  { at = 500ms, reset-connection = all, command = INCR, for = 8s }
                  { at = 11s, drop-reply = all, command = INCR, times = 1 }
                ]
                """;

        assertThat(run(text + RUNS_ONCE).verdicts().getLast())
                .isInstanceOf(InvariantResult.Unknown.class)
                .asString()
                .contains("more often than it was acknowledged");
    }

    @Test
    void lost_reply_without_resending_is_decided() {
        String faults = "{ at = 1s, drop-reply = all, times = 3, command = INCR }";

        assertThat(run(scenario("resend = no", faults, RUNS_ONCE)).verdicts().getLast())
                .isInstanceOf(InvariantResult.Satisfied.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "resend = no;  drop-reply = all; 1; 0",
                "resend = no;  cut-reply = 7000; 1; 0",
                "resend = no;  delay-reply = all, by = 1s; 0; 0",
                "socket-timeout = 500ms; delay-reply = all, by = 1s; 1; 0",
                "resend = no;  delay-command = all, by = 100ms; 0; 0",
                "resend = no;  slow-reply = all, bytes = 20; 0; 0",
                "resend = no;  silence = all, for = 200ms; 0; 0",
                "resend = no;  error-reply = all, error = OOM no memory; 0; 1",
                "resend = no;  reset-connection = all; 1; 0",
                "resend = yes; reset-connection = all; 0; 0"
            })
    void fault_hits_once_and_nothing_runs_twice(
            String connection, String fault, int unanswered, int refused) {
        String faults = "{ at = 500ms, %s, command = INCR, times = 1 }".formatted(fault);
        var scenario = parse(scenario(connection, faults, RUNS_ONCE));

        var result = SeedRuns.of(scenario, 1);

        assertThat(failedInvariants(result)).isEmpty();
        assertThat(metric(MetricId.CLIENT_FAULT_HITS, result)).isEqualTo(1);
        assertThat(metric(MetricId.UNANSWERED_OPERATIONS, result)).isEqualTo(unanswered);
        assertThat(metric(MetricId.REFUSED_OPERATIONS, result)).isEqualTo(refused);
        assertThat(saveAndLoad(scenario)).isEqualTo(scenario);
    }

    @Test
    void fault_matches_the_client_name_and_triggers_another_fault() {
        String faults =
                """
                { at = 500ms, drop-reply = all, client = "bill*", command = INCR, times = 1 }
                { on = client-fault, error-reply = it, error = OOM, command = INCR, times = 3 }
                """;
        var scenario = parse(scenario("name = billing", faults, ""));

        var result = SeedRuns.of(scenario, 1);

        assertThat(metric(MetricId.REFUSED_OPERATIONS, result)).isEqualTo(3);
        assertThat(saveAndLoad(scenario)).isEqualTo(scenario);
    }

    @Test
    void fault_that_never_matched_makes_the_run_undecided() {
        var result = run(scenario("", "{ at = 1s, drop-reply = all, key = conter }", ""));

        assertThat(answer(result))
                .startsWith(
                        "UNDECIDED: The fault 'at = 1s, drop-reply = all, key = \"conter\"' never matched a command.");
    }

    @Test
    void random_fault_that_never_matched_is_reported() {
        String faults =
                """
                { at = 100ms, pause = 7000, for = 10ms }
                { between = [200ms, 1s], drop-reply = all, key = conter }
                """;

        assertThat(answer(run(scenario("", faults, ""))))
                .contains("UNDECIDED", "conter", "no command matched it");
    }

    @Test
    void used_up_rules_make_room_but_unlimited_ones_do_not() {
        String often = "{ every = 10ms, delay-reply = all, by = 1ms, %s }";

        assertThat(
                        run(scenario("", often.formatted("times = 1"), "")
                                        .replace("rate = 20", "rate = 200"))
                                .coverageGaps())
                .isEmpty();
        assertThat(answer(run(scenario("", often.formatted("skip = 1"), ""))))
                .contains("UNDECIDED", "100 were already active");
    }

    @Test
    void command_log_does_not_change_the_run() {
        var scenario = parse(scenario("", "{ at = 1s, crash = 7000, for = 100ms }", ""));

        assertThat(SeedRuns.of(scenario.withCommandLog(), 1).hash())
                .isEqualTo(SeedRuns.of(scenario, 1).hash());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command-log = 5\n" + RUNS_ONCE,
                "invariants { runs-once { command = INCR, key = conter } }"
            })
    void runs_once_is_undecided_if_the_log_is_full_or_nothing_matches(String more) {
        assertThat(run(scenario("", "", more)).verdicts().getLast())
                .isInstanceOf(InvariantResult.Unknown.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "faults = [{ at = 1s, drop-reply = all, command = INKR }] | command: expected a command such as INCR",
                "faults = [{ at = 1s, drop-reply = all, comand = INCR }]  | unknown word 'comand'; expected 'command'",
                "faults = [{ at = 1s, delay-reply = all }]                | by: expected a duration",
                "faults = [{ at = 1s, drop-reply = 7000 to 7001 }]        | only network faults apply to links",
                "faults = [{ at = 1s, lose-reply = all }]                 | expected 'drop-reply'",
                "invariants { runs-once = on }                            | runs-once needs the commands to check",
                "invariants { runs-once { key = a } }                     | 'command' is missing",
                "command-log = off, invariants.runs-once.command = INCR   | runs-once needs the command log",
                "command-log = 2000000                                    | a capacity from 1 to 1000000",
                "workloads = [{ kind = lock, connection.resend = yes }]   | resend does not apply to code",
                "workloads = [{ kind = sets, connection.address = reader }] | only a managed primary has a reader address"
            })
    void rejects_bad_input(String text, String message) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(message);
    }
}
