package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.metric.MetricId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each shard has 1000 MB, which take 2 s to save, 4 s to send and 5 s to load.
class DeclaredDataTest {

    private static final String CRASH_REPLICA = "{ at = 1s, crash = 7001, for = 1s }";

    private static RunResult run(String data, String directives, String faults) {
        return ScenarioFixture.run(
                """
                world {
                  masters = 1, node-timeout = 60s
                  data { size = 1000mb, fork = 10000mb, snapshot = 500mb, transfer = 250mb, load = 200mb, %s }
                  redis-conf { repl-diskless-sync-delay = 0, %s }
                }
                lasts = 30s, settles = 1s
                faults = [%s]
                """
                        .formatted(
                                data.contains("free") ? data : "free = 1000gb, " + data,
                                directives,
                                faults));
    }

    private static void assertMillis(MetricId id, RunResult result, double expected) {
        assertThat(ScenarioFixture.metric(id, result)).isBetween(expected - 250, expected + 500);
    }

    private static long count(RunResult result, String text) {
        return result.eventLog().entries().stream()
                .filter(entry -> entry.text().contains(text))
                .count();
    }

    @ParameterizedTest
    @CsvSource({
        "repl-diskless-sync = yes,     9000",
        "repl-diskless-sync = no,      9000",
        "repl-diskless-load = swapdb,  5000"
    })
    void a_full_sync_takes_the_time_of_its_phases(String directive, double millis) {
        var result = run("", directive, CRASH_REPLICA);
        // Through a file, the snapshot is saved before it is sent.
        assertMillis(
                MetricId.LONGEST_FULL_SYNC, result, millis + (directive.endsWith("no") ? 2000 : 0));
        assertMillis(MetricId.LONGEST_LOAD, result, 5000);
        assertThat(ScenarioFixture.metric(MetricId.LONGEST_FORK, result)).isEqualTo(100);
        assertThat(ScenarioFixture.metric(MetricId.FULL_SYNCS, result)).isEqualTo(1);
        assertThat(ScenarioFixture.metric(MetricId.EMPTIED_SHARDS, result)).isZero();
        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"save = \"3600 1\"", "appendonly = yes"})
    void a_master_loads_its_data_from_disk(String directive) {
        var result = run("", directive, "{ at = 1s, crash = 7000, for = 1s }");
        assertMillis(MetricId.LONGEST_LOAD, result, 5000);
        assertThat(ScenarioFixture.metric(MetricId.EMPTIED_SHARDS, result)).isZero();
    }

    @Test
    void a_master_without_persistence_returns_empty_and_empties_its_replica() {
        var result = run("", "", "{ at = 1s, crash = 7000, for = 1s }");
        assertThat(ScenarioFixture.metric(MetricId.EMPTIED_SHARDS, result)).isEqualTo(1);
        assertThat(ScenarioFixture.answer(result))
                .contains("One shard has lost all its declared data.");
    }

    @Test
    void no_buffer_is_advised_for_writes_that_outrun_the_shared_link() {
        var result =
                ScenarioFixture.run(
                        """
                        world { standalone = yes, replicas = 2, network.bandwidth = 30mb, data { size = 100mb, writes = 20mb } }
                        world.redis-conf.client-output-buffer-limit = replica 16mb 0 0
                        lasts = 30s, settles = 1s
                        """);

        assertThat(ScenarioFixture.answer(result))
                .contains("looped too.", "a link that carries more than the 20 MB")
                .doesNotContain("client-output-buffer-limit");
    }

    @Test
    void old_values_of_changed_keys_do_not_stall_a_diskless_sync() {
        var result =
                ScenarioFixture.run(
                        """
                        world { masters = 1, data = 200mb }
                        lasts = 20s
                        workloads = [{ kind = streams, reads = 0, rate = 200 }]
                        faults = [{ at = 8s, restart = 7001 }]
                        """);
        assertThat(ScenarioFixture.metric(MetricId.FULL_SYNCS, result)).isEqualTo(1);
        assertThat(ScenarioFixture.metric(MetricId.UNFINISHED_FULL_SYNCS, result)).isZero();
    }

    @Test
    void a_replica_that_frees_its_old_data_does_not_time_out() {
        var result =
                run(
                        "free = 125mb",
                        "repl-timeout = 3, repl-ping-replica-period = 1, appendonly = yes",
                        "{ at = 1s, restart = 7000 }");
        assertThat(count(result, "stalls for 8.0 s to free 1000 MB")).isEqualTo(1);
        assertThat(count(result, "timedout replica")).isZero();
        assertMillis(MetricId.LONGEST_FULL_SYNC, result, 4000 + 8000 + 5000);
    }

    @Test
    void a_transfer_stands_still_during_a_partition() {
        var result =
                run(
                        "",
                        "",
                        CRASH_REPLICA + ", { on = syncing, after = 1s, hold = 7001, for = 6s }");
        assertMillis(MetricId.LONGEST_FULL_SYNC, result, 9000 + 5800);
    }

    @ParameterizedTest
    @CsvSource({"8mb, 1", "12mb, 0"})
    void declared_writes_count_against_the_backlog(String backlog, int fullSyncs) {
        var result =
                run(
                        "writes = 1mb",
                        "repl-backlog-size = " + backlog,
                        "{ at = 1s, pause = 7001, for = 10s }, { at = 1050ms, reset-links = 7001 }");
        assertThat(ScenarioFixture.metric(MetricId.FULL_SYNCS, result)).isEqualTo(fullSyncs);
    }

    @ParameterizedTest
    @CsvSource({"80mb, true", "100mb, false"})
    void declared_writes_of_a_whole_sync_must_fit_the_output_buffer(
            String limit, boolean overflows) {
        var result =
                run(
                        "writes = 10mb",
                        "client-output-buffer-limit = replica " + limit + " 0 0",
                        CRASH_REPLICA);
        assertThat(count(result, "overcoming of output buffer limits") > 0).isEqualTo(overflows);
        // A replica that is dropped while it loads finishes the load first, as Redis does.
        assertMillis(MetricId.LONGEST_LOAD, result, 5000);
    }

    @Test
    void a_busy_script_is_silent_until_the_threshold_and_then_answers_busy() {
        var result =
                run(
                        "",
                        "busy-reply-threshold = 2000",
                        """
                        { at = 1s, busy = 7000, kind = script, for = 5s }
                        { at = 2s, send = 7000, command = "ECHO early" }
                        { at = 7s, send = 7000, command = PING }
                        """);
        var entries = result.eventLog().entries();
        long start =
                entries.stream()
                        .filter(e -> e.is(WorldEvent.PAUSE))
                        .findFirst()
                        .orElseThrow()
                        .nanos();
        var busy =
                entries.stream()
                        .filter(e -> e.text().startsWith("ECHO early"))
                        .findFirst()
                        .orElseThrow();
        assertThat(busy.text()).contains("-BUSY");
        assertThat((busy.nanos() - start) / 100_000_000).isEqualTo(20);
        assertThat(count(result, "PING: +PONG")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"FLUSHALL, 2", "FLUSHDB, 2", "FLUSHALL ASYNC, 0", "FLUSHDB ASYNC, 0"})
    void a_flush_frees_the_data_and_stalls_unless_it_is_lazy(String command, int stallCount) {
        var result =
                run(
                        "free = 125mb",
                        "",
                        "{ at = 1s, send = 7000, command = %s }".formatted(command));
        assertThat(count(result, "stalls for 8.0 s to free 1000 MB")).isEqualTo(stallCount);
        assertThat(ScenarioFixture.metric(MetricId.EMPTIED_SHARDS, result)).isZero();
    }

    @Test
    void a_long_flush_gets_the_master_replaced_and_the_data_returns() {
        var result =
                ScenarioFixture.run(
                        """
                        world.data { size = 1000mb, free = 125mb }
                        lasts = 12s, settles = 30s
                        faults = [{ at = 1s, send = 7000, command = FLUSHALL }]
                        """);
        assertThat(ScenarioFixture.metric(MetricId.EMPTIED_SHARDS, result)).isZero();
        assertThat(ScenarioFixture.metric(MetricId.FAILOVERS, result)).isEqualTo(1);
    }

    @Test
    void a_flush_does_not_excuse_an_earlier_loss() {
        var result =
                run(
                        "",
                        "",
                        "{ at = 1s, crash = 7000, for = 1s }, { at = 3s, send = 7000, command = FLUSHALL }");
        assertThat(ScenarioFixture.metric(MetricId.EMPTIED_SHARDS, result)).isEqualTo(1);
    }
}
