package hearsay.simulations.simulator.run;

import static hearsay.simulations.simulator.run.ScenarioFixture.metric;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Declared and stored bytes take time and bandwidth, count against `maxmemory`, and follow slots.
class DataCostTest {

    private static final String CRASH_REPLICA = "{ at = 1s, crash = 7001, for = 1s }";
    private static final String POPULATE =
            "{ at = 0s, send = 7000, command = \"EVAL \\\"for i=1,400 do redis.call('SETRANGE', KEYS[1]..i, 10400, 'v') end\\\" 1 {k}\" }";

    private static RunResult run(String world, String... faults) {
        return run(1, world, faults);
    }

    private static RunResult run(int masters, String world, String... faults) {
        return ScenarioFixture.run(
                """
                world { masters = %s, node-timeout = 60s, redis-conf.repl-diskless-sync-delay = 0 }
                world { %s }
                lasts = 20s, settles = 1s
                faults = [%s]
                """
                        .formatted(masters, world, String.join("\n", faults)));
    }

    private static String send(int second, int port, String command) {
        return "{ at = %ss, send = %s, command = \"%s\" }".formatted(second, port, command);
    }

    private static List<String> lines(RunResult result, String text) {
        return result.eventLog().entries().stream()
                .map(entry -> entry.source() + " " + entry.text())
                .filter(line -> line.contains(text))
                .toList();
    }

    private static double secondsAt(RunResult result, String text) {
        return result.eventLog().entries().stream()
                        .filter(entry -> entry.text().contains(text))
                        .findFirst()
                        .orElseThrow()
                        .nanos()
                / 1e9;
    }

    @ParameterizedTest
    @CsvSource({"100kb, 7500", "200kb, 5000", "450kb, 0"})
    void declared_writes_lag_behind_a_slow_link(String bandwidth, double millis) {
        var result =
                run(
                        "data { size = 1mb, writes = 400kb }",
                        "{ at = 1s, bandwidth = 7000 to 7001, bytes = %s, for = 10s }"
                                .formatted(bandwidth));

        assertThat(metric(MetricId.PEAK_REPLICATION_LAG, result))
                .isBetween(millis - 400, millis * 1.05);
    }

    @Test
    void replicas_share_the_bandwidth_of_their_master() {
        var result =
                run(
                        "replicas = 2, network.bandwidth = 10mb, data { size = 1mb, writes = 10mb }",
                        "{ at = 10s, power-cut = 7000 }");

        assertThat(metric(MetricId.PEAK_REPLICATION_LAG, result)).isBetween(4600.0, 5200.0);
    }

    @Test
    void declared_writes_behind_a_slow_link_reach_the_output_limit() {
        var result =
                run(
                        "data { size = 1mb, writes = 4mb }, redis-conf.client-output-buffer-limit = replica 15mb 0 0",
                        send(1, 7000, "ECHO begins"),
                        "{ at = 1s, bandwidth = 7000 to 7001, bytes = 1mb, for = 8s }");

        assertThat(secondsAt(result, "overcoming of output") - secondsAt(result, "ECHO begins"))
                .isBetween(4.9, 5.5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void a_slow_link_slows_a_declared_snapshot(String diskless) {
        var result =
                run(
                        "data { size = 50mb, snapshot = 9gb, load = 9gb }, redis-conf.repl-diskless-sync = "
                                + diskless,
                        CRASH_REPLICA,
                        "{ at = 0s, bandwidth = 7000 to 7001, bytes = 10mb }");

        assertThat(metric(MetricId.LONGEST_FULL_SYNC, result)).isBetween(4800.0, 5400.0);
    }

    @ParameterizedTest
    @CsvSource({
        "repl-diskless-sync = yes, 6000",
        "repl-diskless-sync = no, 7000",
        "repl-diskless-load = swapdb, 4000"
    })
    void stored_keys_take_the_time_of_their_size(String directive, double millis) {
        var result =
                run(
                        "data { size = 0, snapshot = 2mb, transfer = 4mb, load = 1mb }, redis-conf."
                                + directive,
                        POPULATE,
                        CRASH_REPLICA);

        assertThat(metric(MetricId.LONGEST_FULL_SYNC, result))
                .isBetween(millis - 200, millis + 1000);
        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1gb, -OOM", "30gb, +OK"})
    void declared_data_counts_against_maxmemory(String maxmemory, String reply) {
        var result =
                run("data = 20gb, redis-conf.maxmemory = " + maxmemory, send(1, 7000, "SET a b"));

        assertThat(lines(result, "SET a b: " + reply)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"8mb, 1", "30mb, 0"})
    void writes_wait_at_the_master_while_a_replica_loads_its_file(String limit, int drops) {
        String write = "EVAL \\\"redis.call('SET', KEYS[1], string.rep('v', 5e6))\\\" 1 k";
        var result =
                run(
                        "data { size = 70mb, load = 10mb }, redis-conf { repl-diskless-sync = no, client-output-buffer-limit = replica %s 0 0 }"
                                .formatted(limit),
                        CRASH_REPLICA,
                        send(5, 7000, write),
                        send(6, 7000, write),
                        send(7, 7000, write),
                        send(8, 7000, write),
                        send(9, 7000, write));

        assertThat(lines(result, "overcoming of output")).hasSize(drops);
    }

    @Test
    void an_eviction_of_declared_data_reaches_the_replica_and_the_aof() {
        var result =
                run(
                        "data { size = 900mb, load = 9gb }, redis-conf { maxmemory-policy = allkeys-lru, appendonly = yes }",
                        send(1, 7000, "CONFIG SET maxmemory 500mb"),
                        send(2, 7001, "BGSAVE"),
                        "{ at = 4s, crash = 7000, for = 1s }");

        // The replica saves, the restarted master syncs it, and the replica rewrites its AOF.
        assertThat(lines(result, "to fork")).hasSize(3).allMatch(line -> line.endsWith(" 500 MB"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"key-by-key", "atomic"})
    void declared_data_moves_with_its_slots(String method) {
        var result =
                run(
                        2,
                        "version = valkey-9.0, data { size = 640mb, transfer = 2mb }",
                        "{ at = 1s, reshard = 7001, slots = 0-127, method = %s }".formatted(method),
                        send(15, 7002, "BGSAVE"),
                        send(16, 7003, "BGSAVE"));

        assertThat(lines(result, "to fork"))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("630 MB"),
                        line -> assertThat(line).endsWith("650 MB"));
        assertThat(secondsAt(result, "have been moved") - secondsAt(result, "are to be moved"))
                .isBetween(4.9, 7.0);
    }
}
