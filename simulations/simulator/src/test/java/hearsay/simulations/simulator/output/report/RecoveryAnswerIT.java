package hearsay.simulations.simulator.output.report;

import static hearsay.simulations.simulator.experiment.rerun.AdviceFixture.advice;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.OutcomeReport;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.answer.Suggestion;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.rerun.AdviceFixture;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ComputeOnly
class RecoveryAnswerIT {
    private static final String SCENARIO =
            """
            about = test, lasts = 18s, settles = 1s
            invariants { views-converge = off, one-master-in-the-end = off }
            parameters { rate = 20, capacity = 50 }
            world { masters = 1, replicas = 0, capacity = ${capacity} }
            workloads = [{ kind = sets, reads = 0, clients = 1, rate = ${rate}, timeout = 500ms, %s }]
            faults = [{ at = 2s, pause = 7000, for = 2s }]
            %s
            """;
    private static final String ONCE = "retry.attempts = 1";
    private static final String STORM = "retry.attempts = 4";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    retry.attempts = 1              | PASSED    | recovers    | the service recovers after
                    retry.attempts = 4              | VIOLATED  | stays down  | The service stays down
                    retry.attempts = 4, until = 10s | VIOLATED  | stays down  | The service stays down
                    retry.attempts = 1, until = 7s  | UNDECIDED | cannot tell | let the load run longer
                    arrivals = after-reply          | UNDECIDED | not tested  | hides a collapse
                    retry.attempts = 4, queue = 2   | PASSED    | recovers    | were dropped by the client
                    """)
    void text_verdict_json_and_page_agree(
            String workload, Outcome outcome, String state, String sentence) {
        RunResult run = run(workload, "");

        assertThat(answer(run)).contains(sentence);
        assertThat(Verdict.of(run).outcome()).isEqualTo(outcome);
        assertThat(ResultJson.of(run).toString())
                .containsIgnoringWhitespaces("\"recovery\":{\"shard\":0,\"state\":\"" + state);
        assertThat(new RunData(run, "").json())
                .contains(sentence, "\"offered\"", "\"useful\"", '"' + outcome.label() + '"');
    }

    @Test
    void reruns_equal_runs_at_those_capacities() {
        String workload = "retry.attempts = 2";
        RunResult run = run(workload, "limits = [\"worst recovery time at half capacity < 1m\"]");
        var reruns = summary(run).reruns().orElseThrow();

        assertThat(reruns.atHalf()).isEqualTo(summary(run(workload, "", "capacity=25")).worst());
        assertThat(reruns.atTwice()).isEqualTo(summary(run(workload, "", "capacity=100")).worst());
        assertThat(answer(run))
                .contains("At half the capacity the service stays down", "maximum: never");
    }

    @Test
    void healthy_shards_do_not_hide_one_that_stays_down() {
        RunResult run =
                run(STORM, "world.node-timeout = 60s", "rate=60", "lasts=10s", "world.masters=3");

        assertThat(answer(run)).contains("The shard of slot 0 stays down");
        assertThat(MetricId.SHARDS_DOWN.require(run.metrics())).isEqualTo(1);
    }

    @Test
    void one_collapse_among_the_seeds_rules_a_setting_out() {
        RunResult good = run(ONCE, "limits = [\"median recovery time < 1m\"]");
        var results =
                new Results(List.of(VariantResults.of(List.of(good, run(STORM, ""), good))), true);

        assertThat(results.approved()).isEmpty();
        assertThat(new SweepReport(results, (_, _) -> "", "").summary())
                .contains("STAYS DOWN", "a capacity of 50")
                .doesNotContain("no overload");
        assertThat(String.join("\n", results.first().answer().sentences()))
                .contains("stays down in 1 of 3 runs");
        assertThat(new MetricTable(results.first().runs()).toTable().toString())
                .containsPattern("recovery time  .*never");
    }

    @Test
    void a_collapse_is_not_blamed_on_a_failover_that_was_never_due() {
        RunResult run = run(STORM, "world.node-timeout = 15s", "world.replicas=1");

        assertThat(advice(run)).contains("What helps: --set workloads.retry.attempts=1");
        assertThat(answer(run)).doesNotContain("take over", "has not recovered");
    }

    @Test
    void a_replica_that_falls_behind_does_not_keep_up() {
        String text =
                """
                about = test, world { masters = 1, capacity = 100, nodes.7001.capacity = 20 }, lasts = 20s
                workloads = [{ kind = sets, reads = 0, rate = 30, timeout = 500ms, retry.attempts = 1 }]
                """;
        RunResult run = SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1);

        assertThat(summary(run).worst().reason()).contains("no idle time");
    }

    @Test
    void nodes_of_unlimited_capacity_get_a_warning() {
        RunResult run =
                run(ONCE, "world.nodes.7000.capacity = 50", "capacity=none", "world.replicas=1");

        assertThat(answer(run)).contains("take no time on 1 of 2 nodes");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    nodes.7000.capacity = 100      | failover = 7001 | UNDECIDED | take no time on its master
                    nodes.7001.capacity = 100      | failover = 7001 | PASSED    | Under load
                    capacity.durations.keys = 1s   | send = 7000, command = "KEYS *" | UNDECIDED | take no time on its master
                    capacity.durations.sadd = 10ms | failover = 7001 | PASSED    | Under load
                    """)
    void only_a_master_with_a_capacity_for_the_load_shows_a_recovery(
            String world, String fault, Outcome outcome, String sentence) {
        RunResult run = runShard(world, "sets", fault);

        assertThat(answer(run)).contains(sentence);
        assertThat(Verdict.of(run).outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    kubernetes.pre-stop = sleep 15s | delete-pod = 7000    | the run has none
                    kubernetes.budget.max-unavailable = 0 | drain = 7000   | is unfinished
                    standalone = yes | send = 7000, command = DBSIZE, takes = 10500ms | after the last fault
                    """)
    void a_fault_is_not_over_when_it_has_been_ordered(String world, String fault, String reason) {
        RunResult run = runShard("capacity = 1000, " + world, "sets", fault);

        assertThat(summary(run).worst().reason()).contains(reason);
        assertThat(Verdict.of(run).outcome()).isEqualTo(Outcome.UNDECIDED);
    }

    @ParameterizedTest
    @CsvSource({"'send = 7000, command = SCRIPT KILL'", "'crash = 7000, for = 1s'"})
    void a_slow_script_that_is_killed_has_had_an_effect(String kill) {
        String script = "send = 7000, command = \"EVAL return 0\", takes = 9s";
        RunResult run = runShard("standalone = yes", "sets", script + " }, { at = 7s, " + kill);

        assertThat(answer(run)).doesNotContain("had no effect");
    }

    @Test
    void the_setup_of_accounts_is_not_the_usual_load() {
        RunResult run =
                runShard("standalone = yes, capacity = 200", "transfers", "pause = 7000, for = 1s");

        assertThat(answer(run)).contains("Under load, the service recovers");
    }

    @Test
    void the_healthy_time_between_two_faults_is_no_recovery_time() {
        RunResult run =
                runStandalone(
                        "100",
                        25,
                        ONCE,
                        "{ at = 1s, pause = 7000, for = 1s }, { at = 12s, pause = 7000, for = 2s }");

        assertThat(summary(run).worst().millis()).isBetween(2000L, 5000L);
    }

    @Test
    void a_backlog_that_a_full_accept_queue_caps_is_not_shrinking() {
        RunResult run =
                runStandalone(
                        "100",
                        12,
                        "retry.attempts = 5, connection.mode = per-request",
                        "{ at = 500ms, pause = 7000, for = 1s }");

        assertThat(answer(run))
                .contains("The service stays down", "At half the capacity the service stays down");
        assertThat(AdviceFixture.tried(run))
                .contains("retry.attempts=1")
                .doesNotContain("world.replicas");
    }

    @Test
    void a_connection_storm_suggests_open_connections() {
        RunResult run =
                runStandalone(
                        "{ commands = 100, connection = 30ms }",
                        12,
                        ONCE + ", connection.mode = pooled",
                        "{ at = 1s, pause = 7000, for = 1s }");

        assertThat(RunSummary.of(run).suggestions())
                .contains(Suggestion.of("workloads.connection.mode=shared"));
    }

    @Test
    void a_scenario_may_demand_a_collapse() {
        String limit = "limits = [\"least shards that stay down > 0\"]";

        assertThat(Verdict.of(run(STORM, limit)).outcome()).isEqualTo(Outcome.PASSED);
        assertThat(Verdict.of(run(ONCE, limit)).outcome()).isEqualTo(Outcome.VIOLATED);
    }

    @Test
    void an_early_end_leaves_time_to_show_the_recovery() {
        RunResult run = run(ONCE, "ends-when-healthy = 1s", "lasts=60s");

        assertThat(summary(run).worst().serves()).isTrue();
    }

    @Test
    void a_run_that_the_queue_limit_ends_has_not_recovered() {
        RunResult run = run(STORM, "world.nodes.7000.capacity.queue-limit = 50");

        assertThat(summary(run).worst().reason()).contains("queue-limit");
    }

    @Test
    void a_world_without_a_capacity_is_not_judged() {
        RunResult run = run(STORM, "", "capacity=none");

        assertThat(Verdict.of(run).limits()).isEmpty();
        assertThat(ResultJson.of(run).toString()).doesNotContain("recovery", "backlog");
    }

    private static RunResult run(String workload, String more, String... settings) {
        var values = new TreeMap<String, String>();
        for (String setting : settings)
            values.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        return SeedRuns.of(
                QuickScenario.read(SCENARIO.formatted(workload, more), "test.conf", values), 1);
    }

    private static RunResult runStandalone(
            String capacity, int seconds, String workload, String faults) {
        String text =
                """
                about = test, world { standalone = yes, replicas = 0, capacity = %s }, lasts = %ss
                workloads = [{ kind = sets, reads = 0, clients = 1, rate = 40, timeout = 100ms, %s }]
                faults = [%s]
                """
                        .formatted(capacity, seconds, workload, faults);
        return SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1);
    }

    private static RunResult runShard(String world, String kind, String fault) {
        String text =
                """
                about = test, world { masters = 1, %s }, lasts = 12s
                workloads = [{ kind = %s, clients = 1, rate = 10, timeout = 500ms, retry.attempts = 1 }]
                faults = [{ at = 1s, %s }]
                """
                        .formatted(world, kind, fault);
        return SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1);
    }

    private static RecoverySummary summary(RunResult run) {
        return run.load().orElseThrow().summary();
    }

    private static String answer(RunResult run) {
        return String.join("\n", OutcomeReport.of(run));
    }
}
