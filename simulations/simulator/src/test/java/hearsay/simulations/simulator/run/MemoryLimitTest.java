package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.ResultJson;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The shard has 1000 MB in a million keys. A snapshot takes 4 s, in which 100,000 writes make the
/// kernel copy about 403 MB.
class MemoryLimitTest {

    private static final String BASE =
            """
            world {
              masters = 1, node-timeout = 60s
              data { size = 1000mb, keys = 1e6, write-rate = 25000, writes = 2mb }
              data { snapshot = 250mb, load = 1000mb, free = 100gb }
              redis-conf { repl-diskless-sync-delay = 0 }
            }
            lasts = 10s, settles = 8s
            faults = [{ at = 1s, restart = 7001 }]
            """;
    private static final String ORDER = "faults = [{ at = 1s, send = 7000, command = %s }]";

    private static RunResult run(String... changes) {
        return SeedRuns.of(parse(String.join("\n", changes)), 1);
    }

    private static Scenario parse(String changes) {
        var options = ConfigRenderOptions.concise().setFormatted(true).setJson(false);
        return ScenarioFixture.parse(
                ConfigFactory.parseString(BASE + changes).root().render(options));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 2mb, PASSED, memory peaks",
        "9, 2mb, UNDECIDED, which elements",
        "9, 80mb, VIOLATED, is killed"
    })
    void write_to_a_collection_copies_pages_and_not_its_whole_value(
            int pages, String writes, Outcome outcome, String text) {
        var result =
                run(
                        "world.memory = 1135mb",
                        "world.data { keys = 100, pages-per-write = %s, writes = %s }"
                                .formatted(pages, writes));

        assertThat(Verdict.of(result).outcome()).isEqualTo(outcome);
        assertThat(ScenarioFixture.answer(result)).contains(text);
    }

    @ParameterizedTest
    @CsvSource({
        "1200mb, VIOLATED,  true,  is killed at its memory limit of 1.2 GB during a full sync",
        "1350mb, UNDECIDED, true,  too close to tell",
        "1500mb, UNDECIDED, false, too close to tell",
        "1700mb, PASSED,    false, MB to a container: memory peaks on 7000 at 1.4 GB of its 1.7 GB"
    })
    void all_views_agree(String limit, Outcome outcome, boolean isKilled, String text) {
        var result = run("world.memory = " + limit);

        String field = "\"result\":{\"outcome\":\"" + outcome.label();
        assertThat(ScenarioFixture.answer(result)).contains(text, "MB of copy-on-write");
        assertThat(Verdict.of(result).exitCode()).isEqualTo(outcome.exitCode());
        assertThat(ScenarioFixture.metric(MetricId.OOM_KILLS, result) > 0).isEqualTo(isKilled);
        assertThat(ResultJson.of(result).toString()).contains(field, "copyOnWrite", "Assumed");
        assertThat(new RunData(result, "").json()).contains(field, text, "\"causes\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "memory = 900mb",
                "memory = 1gb, data.fragmentation = 2",
                "nodes.7000.memory = 900mb"
            })
    void data_above_the_limit_is_a_kill_and_no_bad_input(String keys) {
        var result = run("world { " + keys + " }");

        assertThat(Verdict.of(result).outcome()).isEqualTo(Outcome.VIOLATED);
        assertThat(ScenarioFixture.answer(result)).contains("7000 is killed at its memory limit");
    }

    @Test
    void a_limit_that_is_not_reached_does_not_change_the_run() {
        assertThat(run("world.memory = 2Gi").hash()).isEqualTo(run().hash());
    }

    @Test
    void a_sweep_passes_only_with_a_value_that_clearly_fits() {
        var close = Verdict.of(run("world.memory = 1500mb"));
        var ample = Verdict.of(run("world.memory = 2gb"));

        assertThat(Verdict.ofChoice(List.of(close)).outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(Verdict.ofChoice(List.of(close, ample)).outcome()).isEqualTo(Outcome.PASSED);
    }

    @ParameterizedTest
    @CsvSource({
        "'',                                      1411",
        "world.data.written-keys = 10,            1010",
        "world.data.fragmentation = 1.5,          1911",
        "world.data.copy-on-write = 100mb,        1108",
        "world.redis-conf.repl-backlog-size = 500mb, 1903"
    })
    void each_cause_counts(String change, double megabytes) {
        assertThat(ScenarioFixture.metric(MetricId.PEAK_MEMORY, run(change)))
                .isCloseTo(megabytes, withinPercentage(2));
    }

    @Test
    void measured_copies_grow_if_the_child_outlives_a_save() {
        var result = run("world.data { copy-on-write = 100mb, transfer = 100mb }");

        assertThat(result.memory().nodes().getFirst().peak().copyOnWrite() >> 20)
                .isBetween(245L, 260L);
    }

    @Test
    void the_need_of_a_killed_node_is_its_peak_without_a_limit() {
        long need = run("world.memory = 1200mb").memory().kills().getFirst().need().orElseThrow();

        assertThat(need)
                .isCloseTo(run().memory().nodes().getFirst().peak().total(), withinPercentage(3));
    }

    @ParameterizedTest
    @CsvSource({"BGSAVE, a background save", "BGREWRITEAOF, an AOF rewrite"})
    void only_the_child_is_killed_on_request(String command, String work) {
        var result = run("world { memory = 1200mb, oom-kills = child }", ORDER.formatted(command));

        assertThat(ScenarioFixture.answer(result)).contains("child process of 7000", work);
        assertThat(result.eventLog().entries())
                .noneMatch(entry -> entry.is(WorldEvent.CRASH))
                .anyMatch(entry -> entry.text().contains("signal 9"));
    }

    @Test
    void a_kill_while_the_last_requests_retry_is_after_the_healing_too() {
        String text =
                """
                about = test, lasts = 12s
                world { managed.down-after = 2s, memory = 110mb, data { size = 100mb, writes = 1mb } }
                world.redis-conf { appendonly = yes, repl-diskless-sync-delay = 0 }
                workloads = [{ kind = registers, rate = 20, clients = 2, keys = 6, retry.attempts = 8 }]
                faults = [{ at = 6s, crash = master, for = 6s }, { at = 2s, pause = master, for = 5s }]
                """;
        var result = SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 130_292);

        assertThat(result.memory().kills()).isNotEmpty();
        assertThat(result.verdicts()).noneMatch(InvariantResult::isFailure);
    }

    @Test
    void a_kill_after_healing_is_not_blamed_on_the_protocol() {
        var result = run("world { memory = 1200mb, oom-kills = child }");

        assertThat(result.memory().kills()).hasSizeGreaterThan(2);
        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
        assertThat(Verdict.of(result).outcome()).isEqualTo(Outcome.VIOLATED);
    }

    @Test
    void swapdb_needs_room_for_both_data_sets() {
        String swapdb = "world.redis-conf { save = \"3600 1\", repl-diskless-load = swapdb }";
        String fault = "faults = [{ at = 1s, crash = 7001, for = 2s }]";
        String limit = "world.nodes.7001.memory = 1700mb";

        assertThat(ScenarioFixture.metric(MetricId.PEAK_MEMORY, run(swapdb, fault)))
                .isBetween(2000.0, 2020.0);
        assertThat(ScenarioFixture.answer(run(swapdb, fault, limit)))
                .contains("Node 7001 is killed", "data being loaded by swapdb");
        var flushed = run(swapdb.replace("swapdb", "disabled"), fault, limit);
        assertThat(flushed.memory().kills()).isEmpty();
    }

    @Test
    void kubernetes_restarts_a_killed_container() {
        var result = run("world { memory = 1200mb, kubernetes {} }", ORDER.formatted("BGSAVE"));

        assertThat(ScenarioFixture.metric(MetricId.CONTAINER_RESTARTS, result)).isEqualTo(1);
    }

    @Test
    void stored_keys_fill_a_node_without_declared_data() {
        String fill = ORDER.formatted("\"SETRANGE large 3000000 x\"");
        var result =
                ScenarioFixture.run("world { masters = 1, memory = 2mb }, lasts = 2s, " + fill);

        assertThat(ScenarioFixture.answer(result)).contains("LIMIT EXCEEDED", "MB of data");
    }

    @Test
    void a_run_that_ends_before_the_peak_does_not_pass() {
        var result =
                run(
                        "world { memory = 1800mb, data.snapshot = 10mb }",
                        "lasts = 2s, settles = 1s",
                        ORDER.formatted("BGSAVE"));

        assertThat(ScenarioFixture.answer(result)).contains("Limit undecided", "still rising");
        assertThat(Verdict.of(result).outcome()).isEqualTo(Outcome.UNDECIDED);
    }

    @Test
    void an_early_end_waits_for_a_save_that_begins_after_it() {
        var result =
                run(
                        "world { memory = 4gb, age = young, redis-conf.save = \"2 1\" }",
                        "lasts = 1m, settles = 1s, ends-when-healthy = 1s",
                        "workloads = [{ kind = counters, clients = 1, rate = 5 }]",
                        "faults = [{ at = 1s, pause = 7001, for = 100ms }]");

        assertThat(result.memory().rising()).isEmpty();
        assertThat(Verdict.of(result).outcome()).isEqualTo(Outcome.PASSED);
    }

    @ParameterizedTest
    @CsvSource({"20gb, 1ms", "20gb, 60ms", "20gb, 150ms", "20gb, 400ms", "1gb, 500ms"})
    void a_run_that_ends_just_after_its_first_fork_does_not_pass(String fork, String wait) {
        var result =
                run(
                        "faults = [], world.memory = 1250mb, world.data.fork = " + fork,
                        "steps = [{ wait = 2s }",
                        "{ send = 7000, client = saver, command = BGSAVE, pending = yes }",
                        "{ wait = %s }]".formatted(wait));

        assertThat(Verdict.of(result).outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(ScenarioFixture.answer(result))
                .contains("still rising")
                .doesNotContain("had no snapshot");
    }

    @Test
    void declared_writes_reach_a_save_point() {
        String world = "faults = [], world { memory = 1200mb, redis-conf.save = \"2 %s\" }";

        assertThat(ScenarioFixture.answer(run(world.formatted(10_000))))
                .contains("LIMIT EXCEEDED", "during a background save");
        assertThat(run(world.formatted(10_000_000)).memory().hasForked()).isFalse();
    }

    @Test
    void an_earlier_peak_does_not_hide_a_growing_output_buffer() {
        var result =
                run("world { memory = 2gb, network.bandwidth = 1mb }", ORDER.formatted("BGSAVE"));

        assertThat(ScenarioFixture.answer(result)).contains("Limit undecided", "still rising");
    }

    @Test
    void a_sync_loop_is_named_during_its_third_attempt() {
        var result =
                run(
                        "world.data.snapshot = 50mb",
                        "world.redis-conf.client-output-buffer-limit = \"replica 12mb 0 0\"");

        assertThat(ScenarioFixture.answer(result)).contains("is in a full-sync loop", "2 times");
    }

    @Test
    void measured_copies_grow_up_to_the_resident_data() {
        var result =
                run("world.data { copy-on-write = 1000mb, fragmentation = 2, transfer = 100mb }");

        assertThat(result.memory().nodes().getFirst().peak().copyOnWrite() >> 20)
                .isBetween(2000L, 2010L);
    }

    @ParameterizedTest
    @CsvSource({"1200mb, 100, UNDECIDED", "1200mb, 0, PASSED", "2gb, 100, PASSED"})
    void an_aof_rewrite_that_did_not_happen_must_clearly_fit(
            String limit, int percentage, Outcome outcome) {
        var result =
                run(
                        "faults = [], world.redis-conf.appendonly = yes, world.memory = " + limit,
                        "world.redis-conf.auto-aof-rewrite-percentage = " + percentage);

        assertThat(Verdict.of(result).outcome()).isEqualTo(outcome);
    }

    @Test
    void a_sync_loop_does_not_show_that_a_sync_fits() {
        var result =
                run(
                        "world.memory = 3gb, invariants.views-converge = off",
                        "world.redis-conf.repl-diskless-sync = no",
                        "world.redis-conf.client-output-buffer-limit = \"replica 4mb 0 0\"");

        assertThat(Verdict.of(result).limits())
                .extracting(LimitResult::outcome)
                .containsExactly(Outcome.UNDECIDED, Outcome.VIOLATED);
        assertThat(ScenarioFixture.answer(result))
                .contains("no full sync finished", "above 18 MB", "hard and soft");
    }

    @Test
    void a_killed_replica_is_not_blamed_for_a_sync_that_outlasts_the_run() {
        var result =
                run(
                        "world.nodes.7001.memory = 1200mb, world.data.transfer = 20mb",
                        "faults = [{ at = 1s, send = 7001, command = BGSAVE }]");

        assertThat(Verdict.of(result).notObservable()).containsKey("views-converge");
        assertThat(Verdict.of(result).outcome()).isEqualTo(Outcome.VIOLATED);
    }

    @Test
    void a_full_node_stops_a_reshard_of_slots_without_stored_keys() {
        var result =
                run(
                        "world { masters = 2, redis-conf.maxmemory = 1005mb }",
                        "faults = [{ at = 1s, reshard = 7001, slots = 0-99 }]");

        assertThat(ScenarioFixture.answer(result)).contains("reshard was stopped", "OOM command");
    }

    @Test
    void the_answer_lists_its_assumptions() {
        assertThat(ScenarioFixture.answer(run("world.memory = 2gb, faults = []")))
                .contains("1,000,000 keys;", "over all keys (default)", "had no snapshot");
    }

    @ParameterizedTest
    @CsvSource({
        "none,   worst peak memory < 1.2gb,      VIOLATED",
        "none,   worst peak memory < 1500mb,     UNDECIDED",
        "none,   worst peak memory < 2Gi,        PASSED",
        "2gb,    worst peak memory share < 50%,  VIOLATED",
        "2gb,    worst peak memory share < 70%,  UNDECIDED",
        "1350mb, worst oom kills = 0,            UNDECIDED",
        "1200mb, worst oom kills = 0,            VIOLATED",
        "1200mb, 'oom kills <= 3\", \"shards that lost their declared data <= 1', PASSED"
    })
    void limits_use_the_metrics(String memory, String limit, Outcome outcome) {
        var result = run("world.memory = " + memory, "limits = [\"" + limit + "\"]");

        assertThat(Verdict.of(result).outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    memory = 4                            | memory: must be at least 1mb
                    memory = -1gb                         | memory:
                    oom-kills = child                     | oom-kills has no effect
                    data.keys = 0                         | keys must be at least 1
                    data.keys = 1.5                       | keys:
                    data.keys = 1e9                       | keys is 1000000000
                    data.written-keys = 2e6               | written-keys must be at most keys
                    data.write-rate = 0                   | write-rate of
                    data.writes = 0                       | write-rate of
                    data.fragmentation = 0.5              | fragmentation must be from 1
                    data.copy-on-write = 5gb              | copy-on-write is
                    """)
    void impossible_sizes_are_refused_by_name(String keys, String message) {
        assertThatThrownBy(() -> parse("world { " + keys + " }"))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(message);
    }

    @Test
    void a_possible_kill_does_not_count_against_a_limit_that_allows_some() {
        var result = run("world.memory = 1500mb", "limits = [\"worst oom kills <= 3\"]");

        assertThat(Verdict.of(result).limits())
                .extracting(limit -> limit.outcome())
                .containsExactly(Outcome.PASSED, Outcome.UNDECIDED);
    }

    @Test
    void a_bound_in_bytes_is_not_taken_for_megabytes() {
        assertThatThrownBy(() -> parse("limits = [\"worst peak memory < 4000000000\"]"))
                .hasMessageContaining("counts megabytes");
    }

    @Test
    void a_saved_scenario_keeps_the_keys() {
        var scenario =
                parse(
                        """
                        world { memory = 1.7gb, oom-kills = child, nodes.7001.memory = 3gb }
                        world.data { written-keys = 7, pages-per-write = 1.5, fragmentation = 1.25, copy-on-write = 5mb }
                        """);

        assertThat(ScenarioFixture.saveAndLoad(scenario).world()).isEqualTo(scenario.world());
    }
}
