package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the count of the lost writes that no workload reads back.
class OtherWritesTest {

    private static final String SINGLE =
            "world { standalone = yes, replicas = 0 }, lasts = 3s, settles = 1s\n";

    private static Reading lost(RunResult result) {
        return MetricId.LOST_WRITES.read(result.metrics());
    }

    private static String send(int millis, int port, String command) {
        return "{ at = %dms, send = %d, command = \"\"\"%s\"\"\" }\n"
                .formatted(millis, port, command);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "appendonly = no | PING | 3",
                "appendonly = no | SAVE | 2",
                "appendonly = yes, appendfsync = always | PING | 0",
                "appendonly = yes, appendfsync = always | BGREWRITEAOF | 0",
                "appendonly = yes, appendfsync = always | CONFIG SET appendonly no | 2"
            })
    void a_restart_loses_the_writes_that_its_files_lack(
            String settings, String command, int count) {
        var result =
                ScenarioFixture.run(
                        SINGLE
                                + "world.redis-conf { %s }, faults = [".formatted(settings)
                                + send(100, 7000, "MSET a 1 b 2")
                                + send(500, 7000, command)
                                + send(1000, 7000, "DEL a")
                                + send(1100, 7000, "DEL missing")
                                + send(
                                        1200,
                                        7000,
                                        "EVAL \"redis.call('INCR', 'b') redis.call('INCR', 'b')\" 0")
                                + "{ at = 2s, power-cut = 7000, for = 100ms }]");

        assertThat(ScenarioFixture.metric(MetricId.ACKNOWLEDGED_WRITES, result)).isEqualTo(3);
        assertThat(lost(result)).isEqualTo(Reading.exact(count));
    }

    @Test
    void a_write_whose_reply_never_came_is_not_lost() {
        var result =
                ScenarioFixture.run(
                        SINGLE
                                + """
                                faults = [
                                  { at = 100ms, send = 7000, command = SET a 1 }
                                  { at = 1s, send = 7000, command = SET b 1, takes = 1s }
                                  { at = 1500ms, crash = 7000, for = 100ms }
                                ]
                                """);

        assertThat(lost(result)).isEqualTo(Reading.exact(1));
        assertThat(ScenarioFixture.answer(result)).contains("The SET on 7000 was undone.");
    }

    @Test
    void a_busy_script_is_one_write() {
        String script = "for i = 1, 3 do for j = 1, 300000 do end redis.call('INCR', 'a') end";
        var result =
                ScenarioFixture.run(
                        SINGLE
                                + "world.redis-conf.busy-reply-threshold = 1, faults = ["
                                + send(100, 7000, "EVAL \"%s\" 0".formatted(script))
                                + "{ at = 2500ms, restart = 7000 }]");

        assertThat(lost(result)).isEqualTo(Reading.exact(1));
    }

    @Test
    void a_transaction_of_steps_is_one_write() {
        var result =
                ScenarioFixture.run(
                        SINGLE
                                + """
                                steps = [
                                  { send = 7000, command = MULTI }, { send = 7000, command = SET a 1 }
                                  { send = 7000, command = SET b 1 }, { send = 7000, command = EXEC }
                                  { restart = 7000 }, { send = 7000, command = PING, within = 1s }
                                ]
                                """);

        assertThat(lost(result)).isEqualTo(Reading.exact(1));
    }

    @ParameterizedTest
    @CsvSource({"no, true", "yes, false"})
    void the_writes_of_workers_count(String appendOnly, boolean loses) {
        var result =
                ScenarioFixture.run(
                        SINGLE
                                + """
                                world.redis-conf.appendonly = %s
                                workloads = [{ kind = counter, clients = 1 }]
                                faults = [{ at = 2s, crash = 7000, for = 100ms }]
                                """
                                        .formatted(appendOnly));

        assertThat(ScenarioFixture.metric(MetricId.ACKNOWLEDGED_WRITES, result)).isPositive();
        assertThat(lost(result).isExact()).isTrue();
        assertThat(lost(result).seen() > 0).isEqualTo(loses);
    }

    /// The key `{b}kept` has two writes, and `{b}gone` has two that end in its deletion.
    @ParameterizedTest
    @CsvSource({
        "redis-7.2, 7000, 0",
        "redis-7.2, 7001, 2",
        "valkey-9.0, 7000, 0",
        "valkey-9.0, 7001, 2"
    })
    void a_migrated_key_shares_the_fate_of_its_new_master(String version, int emptied, int count) {
        var result =
                ScenarioFixture.run(
                        "world { version = %s, replicas = 0, node-timeout = 1s }, lasts = 4s, faults = ["
                                        .formatted(version)
                                + send(100, 7000, "SET {b}kept 1")
                                + send(200, 7000, "INCR {b}kept")
                                + send(300, 7000, "SET {b}gone 1")
                                + send(400, 7000, "DEL {b}gone")
                                + "{ at = 1s, move-slots = 7001, slots = 3300 }\n"
                                + "{ at = 3s, restart = %d }]".formatted(emptied));

        assertThat(lost(result)).isEqualTo(Reading.exact(count));
    }

    @Test
    void a_write_that_a_script_keeps_from_the_replicas_gets_no_all_clear_after_a_failover() {
        var result =
                ScenarioFixture.run(
                        "world.managed.down-after = 1s, lasts = 3s, faults = ["
                                + send(
                                        100,
                                        7000,
                                        "EVAL \"redis.set_repl(redis.REPL_NONE) redis.call('SET', 'a', 1)\" 0")
                                + send(200, 7000, "SET b 1")
                                + "{ at = 1s, failover = master }]");

        assertThat(lost(result).high()).isEqualTo(1);
        assertThat(ScenarioFixture.answer(result))
                .contains("No write is known to be lost, but up to 1 may be");
    }

    @Test
    void evicted_declared_keys_count() {
        var result =
                ScenarioFixture.run(
                        SINGLE
                                + "world { data { size = 100mb, keys = 1000 }, redis-conf.maxmemory-policy = allkeys-lru }\n"
                                + "faults = [%s%s]"
                                        .formatted(
                                                send(100, 7000, "CONFIG SET maxmemory 50mb"),
                                                send(1000, 7000, "CONFIG RESETSTAT")));

        assertThat(ScenarioFixture.metric(MetricId.EVICTED_KEYS, result)).isBetween(500.0, 550.0);
    }
}
