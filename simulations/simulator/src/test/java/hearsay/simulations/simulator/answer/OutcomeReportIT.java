package hearsay.simulations.simulator.answer;

import static hearsay.simulations.simulator.experiment.rerun.AdviceFixture.advice;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.rerun.AdviceFixture;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.Evidence;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The summary answer of a run")
@ComputeOnly
class OutcomeReportIT {
    private static final Scenario CLUSTER = ScenarioCatalogue.scenario("kill-master");

    private static final long SECOND_NANOS = 1_000_000_000;

    private static RunSummary run(long seed, double outageSeconds, double lost) {
        return run(seed, outageSeconds, lost, Verdict.of(List.of(), List.of()), List.of());
    }

    private static RunSummary run(
            long seed, double outageSeconds, double lost, Verdict verdict, List<Alarm> alarms) {
        return new RunSummary(
                seed,
                List.of(),
                Optional.empty(),
                outageSeconds == 0
                        ? List.of()
                        : List.of(
                                new Outage(
                                        0,
                                        (long) (outageSeconds * SECOND_NANOS),
                                        false,
                                        List.of(),
                                        0)),
                outageSeconds == 0 ? 3_000_000 : 0,
                new FailedOperations(40_000, new TreeMap<>()),
                new ConnectionFindings(
                        0, List.of(), OptionalLong.empty(), Optional.empty(), 0, Optional.empty()),
                outageSeconds == 0
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(outageSeconds * 1000 - 200),
                OptionalDouble.of(40_000),
                OptionalDouble.of(lost),
                OptionalDouble.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false,
                verdict,
                alarms,
                false,
                List.of(Evidence.values()),
                MemoryFindings.NONE,
                Optional.empty(),
                List.of(),
                new Course(
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        new Course.Counts(0, 0, 0),
                        TimelineText.NONE),
                List.of(),
                Optional.empty());
    }

    @Test
    void single_run_reports_outage_failover_and_losses() {
        assertThat(describe(List.of(run(7, 8.7, 0))))
                .containsExactly(
                        "Clients cannot write to the shard of slot 0 for 8.7 s.",
                        "Nothing that was acknowledged was lost.");
    }

    @ParameterizedTest
    @CsvSource({"900ms, 6s, false", "1100ms, 6s, true", "900ms, 12s, false", "1100ms, 12s, true"})
    void a_flush_that_no_successor_has_received_is_a_loss(
            String at, String lasts, boolean isUndone) {
        String text =
                """
                about = "A master is flushed before or after its replicas are cut off."
                world { node-timeout = 1s, replicas = 2 }, lasts = %s
                workloads = [{ kind = counters, rate = 50 }]
                faults = [
                  { at = %s, send = 7000, command = FLUSHALL }
                  { at = 1s, isolate = replicas of slot 0, for = 300ms }
                  { at = 1200ms, power-cut = 7000 }
                  %s
                ]
                """
                        .formatted(
                                lasts,
                                at,
                                lasts.equals("6s") ? "" : "{ at = 7s, crash = master of slot 0 }");
        var run =
                RunSummary.of(
                        SeedRuns.of(QuickScenario.read(text, "flush.conf", new TreeMap<>()), 1));

        assertThat(run.firstUndone().isPresent()).isEqualTo(isUndone);
        if (isUndone)
            assertThat(String.join(" ", describe(List.of(run))))
                    .contains("The FLUSHALL on 7000 was undone")
                    .doesNotContain("Nothing that was");
    }

    @Test
    void multiple_runs_report_median_and_worst_seed() {
        assertThat(describe(List.of(run(1, 8.7, 0), run(2, 9.6, 12), run(3, 8.0, 0))))
                .containsExactly(
                        "A replica takes over after 8.5 s (median; 9.4 s at worst, with seed 2).",
                        "Clients cannot write to the shard of slot 0 for 8.7 s (median; 9.6 s at worst, with seed 2).",
                        "In 1 of 3 runs acknowledged writes were lost: at worst 12 of 40,000 acknowledged writes, with seed 2.");
    }

    @Test
    void no_request_is_said_to_fail_only_at_a_certain_availability_of_100_percent() {
        RunSummary run = run(7, 0, 0);
        var sampled = MetricId.AVAILABILITY.of(Reading.between(100, 77, 100, "it is a sample"));

        assertThat(
                        OutcomeReport.findings(
                                        CLUSTER,
                                        List.of(run),
                                        List.of(run.toRow(List.of(sampled))),
                                        false)
                                .main())
                .noneMatch(sentence -> sentence.contains("No request fails"));
    }

    @Test
    void run_without_outage_reports_slowest_write() {
        assertThat(describe(List.of(run(7, 0, 0))))
                .containsExactly(
                        "No request fails, and the slowest write takes 3 ms.",
                        "Nothing that was acknowledged was lost.");
    }

    @Test
    void operations_without_reply_interrupt_writes_even_without_an_outage() {
        var scenario =
                QuickScenario.read(
                        """
                        about = "Connections are reset while requests are in flight."
                        world { masters = 1, replicas = 0, network { latency = 10ms } }
                        workloads = [{ kind = counters, rate = 200, reads = 0 }]
                        faults = [{ at = 500ms, reset-links = 7000 }]
                        lasts = 1s
                        settles = 1s
                        """,
                        "reset.conf",
                        new TreeMap<>());
        var first = RunSummary.of(SeedRuns.of(scenario, 1));

        assertThat(describe(List.of(first)).getFirst())
                .matches("(\\d+) of \\d+ requests failed: \\1 got no reply.");
        assertThat(describe(List.of(first, run(7, 0, 0))).getFirst())
                .startsWith("At worst, with seed 1, ");
    }

    @Test
    void kill_master_reports_the_failover_and_its_outage() {
        RunResult result = SeedRuns.of(ScenarioCatalogue.scenario("kill-master"), 7);
        RunSummary runSummary = RunSummary.of(result);

        assertThat(runSummary.outages().getFirst().slot()).isZero();
        assertThat(runSummary.outages().getFirst().nanos())
                .isBetween(15 * SECOND_NANOS, 24 * SECOND_NANOS);
        assertThat(runSummary.outages()).noneMatch(Outage::isOngoing);
        assertThat(runSummary.lost()).hasValue(0);
        assertThat(MetricId.OUTAGE.read(result.metrics()))
                .as("the metric and the summary agree on the outage's length")
                .isEqualTo(Reading.exact(runSummary.outages().getFirst().nanos() / 1e6));
        assertThat(OutcomeReport.of(result).getFirst()).startsWith("7003 replaced 7000 after ");
    }

    @Test
    void reports_empty_restart_with_advice() throws Exception {
        assertThat(summarizeWithFault("{ at = 3s, crash = 7000, for = 200ms }"))
                .anyMatch(sentence -> sentence.contains("7000 is back before a majority"))
                .contains(
                        "7000 restarted empty before a replica had taken over, and its replicas copied the empty data set.");
        assertThat(advice(runWithFault("{ at = 3s, crash = 7000, for = 200ms }")))
                .containsPattern(
                        "What helps: .*appendonly=yes cuts the lost writes from \\d+ to 0");
    }

    @Test
    void tries_a_longer_timeout_if_the_replaced_master_was_only_paused() throws Exception {
        assertThat(
                        RunSummary.of(runWithFault("{ at = 2s, pause = 7000, for = 6s }"))
                                .suggestions()
                                .getFirst()
                                .settings())
                .containsEntry("world.node-timeout", "8s");
    }

    @Test
    void explains_missed_failover_without_master_majority() throws Exception {
        assertThat(summarizeWithFault("{ at = 3s, crash = \"7000, 7001\", for = 5s }"))
                .contains(
                        "No replica takes over from 7000: 2 of 3 masters were down, and only a majority of them can elect one.",
                        "Ideas that were not tried: spreading the masters so that no single failure affects half of them.");
    }

    @Test
    void attributes_lost_writes_to_partitioned_master() throws Exception {
        assertThat(
                        summarizeWithFault(
                                "{ at = 3s, isolate = 7000, clients = both-sides, for = 5s }"))
                .anyMatch(sentence ->
                        sentence.matches(
                                "7000 acknowledged .*lost writes after it had been cut off."));
    }

    @Test
    void takeover_does_not_hide_why_no_replica_was_elected() throws Exception {
        assertThat(
                        answerTo(
                                """
                                faults = [{ at = 1s, crash = "7000, 7001" }
                                  { at = 22s, failover = best replica of slot 0, kind = takeover }
                                  { at = 22s, failover = best replica of slot 8000, kind = takeover }]
                                """))
                .contains(
                        "by itself: 2 of 3 masters were down",
                        "At an operator's order, a replica takes over")
                .doesNotContain("full-coverage");
    }

    @Test
    void loss_at_the_final_healing_is_not_blamed_on_the_scenario() throws Exception {
        assertThat(
                        answerTo(
                                """
                                world.standalone = yes, faults = [{ at = 2s, stop = 7000 }]
                                limits = ["worst lost writes < 1"]
                                """))
                .contains(
                        "LIMIT EXCEEDED",
                        "are lost if their master restarts empty",
                        "After the end, Hearsay restarted 7000")
                .doesNotContain("appendonly");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    redis-conf.rename-command = ["CONFIG X"] | { at = 1s, send = 7000, command = PING } | did not confirm its promotion
                    replicas = 1 | { at = 1s, send = all sentinels, command = "ACL SETUSER default -sentinel" } | 3 Sentinels found 7000 down
                    replicas = 1 | { at = 1s, isolate = all sentinels to all sentinels } | 3 Sentinels found 7000 down
                    sentinels.quorum = 1 | { at = 1s, crash = "26379, 26380" } | which is twice the failover-timeout
                    kubernetes.announce = hostname | { at = 2s, failed-lookup = 7000, takes = 3s } | slow DNS lookups
                    """)
    void missed_failover_names_the_step_at_which_the_sentinels_stopped(
            String world, String fault, String reason) throws Exception {
        assertThat(
                        answerTo(
                                """
                                world { masters = 1, sentinels.count = 3, %s }
                                faults = [%s, { at = 2s, power-cut = 7000 }]
                                """
                                        .formatted(world, fault)))
                .contains(reason);
    }

    @Test
    void missed_failover_names_the_tilt_mode_that_a_master_has_outlasted() throws Exception {
        assertThat(
                        answerTo(
                                """
                                world { masters = 1, sentinels.count = 3, replicas = 1 }
                                faults = [{ at = 1s, pause = all sentinels, for = 3s }, { at = 2s, crash = 7000, for = 20s }]
                                """))
                .contains("were in TILT mode");
    }

    @Test
    void clients_in_tcp_backoff_are_not_called_a_refusing_shard() throws Exception {
        assertThat(
                        answerTo(
                                "world.standalone = yes, faults = [{ at = 1s, power-cut = 7000, for = 15s }]"))
                .contains("Clients cannot write to the service for")
                .doesNotContain("refuses writes");
    }

    @Test
    void debug_sleep_is_a_stall_with_a_start() throws Exception {
        assertThat(
                        answerTo(
                                """
                                world { masters = 1, sentinels.count = 3, redis-conf.enable-debug-command = yes }
                                faults = [{ at = 1s, send = master, command = DEBUG SLEEP 10 }]
                                """))
                .contains("A command blocked master 7000");
    }

    @Test
    void no_timeout_is_advised_for_clients_that_have_lost_their_sentinels() throws Exception {
        assertThat(
                        answerTo(
                                """
                                world { masters = 1, sentinels { count = 1, quorum = 1 } }
                                faults = [{ at = 1s, restart = 26379, address = new }, { at = 5s, crash = master }]
                                """))
                .contains("IP addresses that the Sentinels gave up", "clients that use host names")
                .doesNotContain("a down-after below");
    }

    @Test
    void full_sync_after_one_overflow_has_its_cause() throws Exception {
        assertThat(
                        answerTo(
                                """
                                world { standalone = yes, redis-conf { repl-backlog-size = 16kb, client-output-buffer-limit = "replica 32kb 0 0" } }
                                faults = [{ at = 1s, send = master, command = "EVAL \\"return redis.call('SET',KEYS[1],string.rep('x',3e6))\\" 1 big" }]
                                """))
                .contains("7001 needed a full sync", "its output buffer overflowed");
    }

    @Test
    void cache_that_cannot_reach_its_maxmemory_has_a_warning() throws Exception {
        String cache =
                """
                world { standalone = yes, replicas = 0, memory = 12gb, data { size = 8gb, writes = 1mb, fragmentation = 1.2 } }
                world.redis-conf { maxmemory-policy = allkeys-lru, maxmemory = %s }
                """;

        assertThat(answerTo(cache.formatted("11gb"))).contains("would need 13 GB");
        assertThat(answerTo(cache.formatted("9gb"))).doesNotContain("would need");
    }

    @Test
    void halves_of_a_single_node_have_no_target() throws Exception {
        assertThat(
                        answerTo(
                                "world { masters = 1, replicas = 0 }, faults = [{ at = 1s, halves = all }]"))
                .startsWith("UNDECIDED");
    }

    private static String answerTo(String keys) throws Exception {
        String text =
                "about = x, lasts = 25s, workloads = [{ kind = counters, rate = 20 }]\n" + keys;
        var result = SeedRuns.of(QuickScenario.read(text, "it.conf", new TreeMap<>()), 1);
        var answer = AdviceFixture.settled(result);
        return answer.headline().text()
                + answer.sentences()
                + answer.verdict().doubts(Doubt.Level.WARNING);
    }

    private static List<String> summarizeWithFault(String fault) {
        return OutcomeReport.of(runWithFault(fault));
    }

    private static RunResult runWithFault(String fault) {
        String text =
                """
                about = "Something goes wrong", lasts = 10s, settles = 5s
                workloads = [{ kind = counters, rate = 200, clients = 20 }]
                faults = [%s]
                """
                        .formatted(fault);
        return SeedRuns.of(QuickScenario.read(text, "it.conf", new TreeMap<>()), 1);
    }

    @Test
    void explains_denied_vote() throws Exception {
        var scenario = ScenarioCatalogue.find("museum/outdated-replica", new TreeMap<>());
        assertThat(OutcomeReport.of(SeedRuns.of(scenario, 1)))
                .anyMatch(line ->
                        line.matches(
                                "No replica takes over from 7000: 700[12] refused its vote to 7003: it knows only epoch 1 of slot 0, not 7."));
    }

    @Test
    void warns_that_more_clients_would_lose_more_writes() throws Exception {
        String text =
                """
                about = "A master is cut off with half of the clients", lasts = 12s, settles = 5s
                parameters { clients = 0 }
                workloads = [{ kind = counters, rate = 500, clients = ${clients}, arrivals = after-reply }]
                faults = [{ at = 3s, isolate = 7000, clients = both-sides, for = 8s }]
                """;
        RunResult fewClients =
                SeedRuns.of(QuickScenario.read(text, "few.conf", clientSettings(30)), 1);
        RunResult manyClients =
                SeedRuns.of(QuickScenario.read(text, "many.conf", clientSettings(600)), 1);
        String warning = "more clients would lose more.";

        assertThat(lostWrites(fewClients)).isPositive().isLessThan(lostWrites(manyClients) / 4);
        assertThat(OutcomeReport.of(fewClients))
                .anyMatch(sentence ->
                        sentence.startsWith("The number") && sentence.endsWith(warning));
        assertThat(OutcomeReport.of(manyClients)).noneMatch(sentence -> sentence.endsWith(warning));
    }

    private static TreeMap<String, String> clientSettings(int count) {
        return new TreeMap<>(Map.of("clients", Integer.toString(count)));
    }

    private static double lostWrites(RunResult result) {
        return RunSummary.of(result).lost().orElseThrow();
    }

    @Test
    void explains_metric_that_seems_to_contradict_held_invariant() {
        var invariant = Objects.requireNonNull(Invariants.findByName("linearizable"));
        var metric = Metric.count("keys not linearizable", 16);

        assertThat(
                        MetricExplanations.explain(
                                metric, List.of(new InvariantResult.Satisfied(invariant, 1))))
                .isEqualTo("Redis is linearizable only without faults, so this is no violation");
        assertThat(
                        MetricExplanations.explain(
                                metric,
                                List.of(new InvariantResult.Violated(invariant, "", 0, ""))))
                .isEmpty();
        assertThat(
                        MetricExplanations.explain(
                                Metric.count("keys not linearizable", 0),
                                List.of(new InvariantResult.Satisfied(invariant, 1))))
                .isEmpty();
    }

    @Test
    void violated_run_is_described_although_a_fault_is_missing() {
        var violation = new InvariantResult.Violated(Invariants.STEPS, "", 0, "");

        assertThat(describe(List.of(run(7, 8.7, 0, withMissingFault(violation), List.of()))))
                .isEqualTo(describe(List.of(run(7, 8.7, 0))));
    }

    @Test
    void harm_of_an_undecided_run_is_not_denied() {
        var harmed = run(2, 0, 5, withMissingFault(), List.of(new Alarm.EmptiedShards(1)));

        assertThat(describe(List.of(run(1, 0, 0), harmed)))
                .contains(
                        "1 of 2 runs went wrong. With seed 2: One shard has lost all its declared data.",
                        "In 1 of 2 runs acknowledged writes were lost: at worst 5 of 40,000 acknowledged writes, with seed 2.");
        assertThat(describe(List.of(run(1, 0, 0, withMissingFault(), List.of())))).isEmpty();
    }

    @Test
    void lower_bound_of_an_outage_is_its_certain_part() {
        var run = run(7, 5, 0);
        var outage = Reading.between(5000, 3700, Double.POSITIVE_INFINITY, "the run ended");
        var row = run.toRow(List.of(MetricId.OUTAGE.of(outage)));

        assertThat(OutcomeReport.findings(CLUSTER, List.of(run), List.of(row), false).main())
                .contains("Clients cannot write to the shard of slot 0 for at least 3.7 s.");
    }

    private static Verdict withMissingFault(InvariantResult... failures) {
        return Verdict.of(
                List.of(failures), List.of(Doubt.Kind.MISSING_FAULT.of("It hit no node.")));
    }

    private static List<String> describe(List<RunSummary> runs) {
        var findings =
                OutcomeReport.findings(
                        CLUSTER, runs, runs.stream().map(OutcomeReportIT::rowOf).toList(), false);
        var losses =
                findings.details().stream()
                        .filter(sentence -> sentence.contains("acknowledged writes"));
        return Stream.concat(findings.main().stream(), losses).toList();
    }

    private static RunRow rowOf(RunSummary run) {
        var metrics =
                List.of(
                        MetricId.OUTAGE.of(
                                run.outages().stream().mapToLong(Outage::nanos).sum() / 1e6),
                        MetricId.FAILOVERS.of(run.failoverMillis().stream().count()),
                        MetricId.AVAILABILITY.of(run.outages().isEmpty() ? 100 : 90),
                        MetricId.LOST_WRITES.of(run.lost().orElse(0)));
        return new RunRow(
                run.seed(),
                run.verdict().outcome(),
                run.verdict().hasGap(),
                run.readings(metrics),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }
}
