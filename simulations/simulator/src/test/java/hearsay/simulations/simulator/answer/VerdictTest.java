package hearsay.simulations.simulator.answer;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.ResultJson;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VerdictTest {

    private static final String LISTS =
            "workloads = [{ kind = lists, clients = 2, rate = 30, keys = 10 }]\n";

    @Test
    void invariant_without_evidence_has_not_held() {
        RunResult run = run(LISTS + "lasts = 2s");
        Verdict verdict = Verdict.of(run);

        assertThat(verdict.notExercised())
                .contains("sums-stay", "wait-is-true", "one-vote-per-epoch", "minority-stops");
        assertThat(verdict.held()).containsEntry("replicas-equal-master", 3L);
        assertThat(verdict.counts()).isEqualTo("9 invariants held; 14 were not exercised");
        assertThat(ResultJson.of(run).toString())
                .doesNotContain("\"invariant\":\"sums-stay\"")
                .contains("\"outcome\":\"passed\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    invariants.wait-is-true = on | the run had no WAIT replies
                    invariants.tilt-does-nothing = on | does not apply
                    world.redis-conf.min-replicas-to-write = 2 | No write was ever acknowledged
                    faults = [{ at = 1s, send = all, command = "CONFIG SET min-replica-to-write 1" }] | Unknown option
                    faults = [{ at = 1s, reshard = 7000, slots = 0 }] | already had those slots
                    faults = [{ at = 0s, pause = 7004, for = 1ms }, { between = [0s, 3s], mean = 200ms, failover = 7000 }] | no node accepted
                    workloads = [{ kind = lists, until = 1s }], faults = [{ at = 2s, crash = 7003 }] | had stopped before the fault
                    """)
    void run_that_misses_its_point_is_undecided(String text, String reason) {
        RunResult run = run((text.startsWith("workloads") ? "" : LISTS) + "lasts = 3s\n" + text);

        assertThat(Verdict.of(run).exitCode()).isEqualTo(4);
        assertThat(String.join(" ", OutcomeReport.of(run))).contains(reason);
        assertThat(Answer.of(run).headline().label()).isEqualTo("UNDECIDED");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at = 1s, reshard = 7004, slots = 0 }",
                "{ at = 1s, reshard = 7001, slots = 20 }, { at = 1s, reshard = 7000, slots = 0-20 }"
            })
    void effect_of_a_reshard_is_not_guessed_from_the_owners_at_its_start(String faults) {
        RunResult run = run(LISTS + "lasts = 3s, faults = [" + faults + "]");

        assertThat(Verdict.of(run).exitCode()).isZero();
        assertThat(Answer.of(run).warnings()).noneMatch(text -> text.contains("had no effect"));
    }

    @Test
    void slots_for_a_replica_are_taken_over_by_its_master() {
        RunResult run =
                run(LISTS + "lasts = 2s, faults = [{ at = 1s, reshard = 7004, slots = 0 }]");

        assertThat(Answer.of(run).headline().reason()).contains("7001 took over slot 0");
    }

    @Test
    void fault_after_the_last_request_is_right_for_a_limit_on_the_data() {
        RunResult run =
                run(
                        "lasts = 3s, workloads = [{ kind = lists, until = 1s }], faults = [{ at = 2s, crash = 7003 }], limits = [\"lost writes = 0\"]");

        assertThat(Verdict.of(run).exitCode()).isZero();
    }

    @Test
    void refused_command_is_the_reason_for_an_undecided_verdict() {
        RunResult run =
                run(LISTS + "lasts = 2s, faults = [{ at = 1s, send = 7003, command = FLUSHALL }]");

        assertThat(Answer.of(run).headline().text())
                .startsWith("UNDECIDED")
                .contains("FLUSHALL", "had no effect", "READONLY", "optional = yes");
    }

    @Test
    void counter_may_decrease_on_a_demoted_master_that_resyncs() {
        assertThat(Verdict.of(SeedRuns.of(ScenarioCatalogue.scenario("managed-dns"), 5)).failures())
                .isEmpty();
    }

    @Test
    void named_invariant_survives_saving() {
        Scenario scenario = read("about = test, invariants.sums-stay = on");

        assertThat(read(ScenarioFormatter.of(scenario)).requiredInvariants())
                .containsExactly("sums-stay");
    }

    @Test
    void failover_of_any_master_promotes_its_replica() {
        assertThat(
                        run("lasts = 3s, faults = [{ at = 1s, failover = any master }]")
                                .faultResults()
                                .getFirst()
                                .hits())
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"masters = 3", "masters = 1, sentinels.count = 3", "managed {}"})
    void failover_does_not_excuse_a_write_that_the_replica_had(String world) {
        String text =
                """
                world { %s }, world.redis-conf.enable-debug-command = yes
                workloads = [{ kind = lists, until = 1s }]
                lasts = 12s, faults = [{ at = 2s, crash = 7000 }%s]
                invariants.acknowledged-writes = on
                """;

        assertThat(Verdict.of(run(text.formatted(world, ""))).exitCode()).isZero();
        assertThat(
                        Verdict.of(
                                        run(
                                                text.formatted(
                                                        world,
                                                        ", { at = 0s, send = best replica of slot 0, command = SAVE }, { at = 11s, send = master of slot 0, command = DEBUG RELOAD NOSAVE }")))
                                .failures())
                .singleElement()
                .asString()
                .contains("had received it before its promotion");
    }

    @Test
    void replicas_do_not_excuse_the_loss_of_a_synced_write() {
        String text =
                LISTS
                        + "lasts = 6s, world.redis-conf { appendonly = yes, appendfsync = always }\nfaults = [%s]";

        assertThat(
                        Verdict.of(
                                        run(
                                                text.formatted(
                                                        "{ at = 1s, send = 7000, command = CONFIG SET appendonly no }, { at = 3s, restart = 7000 }")))
                                .violated())
                .contains("synced-writes");
        assertThat(Verdict.of(run(text.formatted("{ at = 3s, restart = 7000 }"))).held())
                .containsKey("synced-writes");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    replicas = 0 | 7000 has no replica
                    redis-conf.cluster-replica-no-failover = yes | have cluster-replica-no-failover yes
                    masters = 1, sentinels { count = 3, priorities = 0 } | no replica that they may promote
                    """)
    void answer_says_why_no_failover_happened(String world, String reason) {
        RunResult run =
                run(
                        LISTS
                                + "lasts = 9s, faults = [{ at = 1s, crash = 7000 }], world { "
                                + world
                                + " }");

        assertThat(String.join(" ", OutcomeReport.of(run))).contains(reason);
    }

    @Test
    void password_in_a_command_reaches_no_page() {
        RunResult run =
                run(
                        "lasts = 1s, faults = [{ at = 0s, send = all, command = CONFIG SET masterauth hunter2 }, { at = 0s, send = all, command = CONFI SET masterauth hunter2 }]");

        assertThat(new RunData(run, "").json())
                .contains("masterauth (redacted)")
                .doesNotContain("hunter2");
    }

    private static RunResult run(String text) {
        return SeedRuns.of(read("about = test\n" + text), 1);
    }

    private static Scenario read(String text) {
        return QuickScenario.read(text, "test.conf", new TreeMap<>());
    }
}
