package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Correct nodes violate no invariant when something delays their work.
class HinderedNodesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "send = 7000, command = DBSIZE, takes = 5s",
                "clock-jump = 7000, by = -1m",
                "full-disk = 7000"
            })
    void a_node_that_cannot_start_an_fsync_may_lose_older_writes(String fault) {
        assertNoViolation(
                """
                lasts = 7s, world { standalone = yes, redis-conf.appendonly = yes }
                workloads = [{ kind = sets, rate = 40, keys = 2, clients = 1 }]
                faults = [{ at = 1800ms, %s }, { at = 6s, power-cut = 7000, for = 100ms }]
                """
                        .formatted(fault));
    }

    @Test
    void a_reply_that_arrives_after_a_restart_may_be_from_the_old_process() {
        assertNoViolation(
                """
                lasts = 5s, world { standalone = yes, network.latency = 20ms, redis-conf.save = "1 1" }
                workloads = [{ kind = sets, rate = 100, keys = 2, clients = 8 }]
                faults = [{ at = 500ms, crash = 7000, for = 1ms }, { at = 4s, crash = 7000, for = 1ms }]
                """);
    }

    @Test
    void an_element_may_survive_through_an_earlier_attempt() {
        assertNoViolation(
                """
                lasts = 4s, world { standalone = yes, replicas = 0, redis-conf.save = "3600 1" }
                workloads = [{ kind = sets, rate = 40, reads = 0, keys = 2, clients = 2, timeout = 200ms, retry { attempts = 2, backoff = 1s, jitter = 0% }, connection.mode = per-request }]
                faults = [
                  { at = 1s, drop-reply = 7000, command = SADD, times = 1 }
                  { at = 1500ms, send = 7000, command = SAVE }
                  { at = 3s, crash = 7000, for = 100ms }
                ]
                """);
    }

    @Test
    void a_master_that_waits_for_its_disk_cannot_notice_its_isolation() {
        assertNoViolation(
                """
                lasts = 6s, world { node-timeout = 1s, replicas = 0, redis-conf { appendonly = yes, appendfsync = always } }
                workloads = [{ kind = sets, rate = 40, keys = 6, clients = 2 }]
                faults = [{ at = 100ms, slow-disk = 7000, sync = 5s, for = 1s }, { at = 101ms, isolate = 7000 }]
                """);
    }

    @Test
    void a_rewrite_makes_its_new_file_durable_before_it_goes_on() {
        var result =
                ScenarioFixture.run(
                        """
                        lasts = 2s, world { masters = 4, replicas = 0, data { size = 1gb, fork = 100mb }, disk.file-system = worst, redis-conf.appendonly = yes }
                        faults = [{ at = 100ms, send = all, command = BGREWRITEAOF }, { at = 1s, power-cut = all, for = 100ms }]
                        """);

        assertThat(result.eventLog().entries())
                .filteredOn(
                        entry -> entry.text().startsWith("Opening AOF incr file appendonly.aof.2"))
                .hasSize(4);
    }

    @Test
    void a_replica_may_restart_before_the_reply_to_wait_arrives() {
        assertNoViolation(
                """
                lasts = 3s, world { masters = 1, redis-conf.repl-diskless-sync-delay = 2 }
                workloads = [{ kind = sets, rate = 40, reads = 0, clients = 1, wait.replicas = 1 }]
                faults = [{ at = 500ms, delay-reply = 7000, command = WAIT, by = 1s, times = 1 }, { at = 1s, restart = 7001 }]
                """);
    }

    @Test
    void a_master_that_forks_at_the_last_moment_is_not_down() {
        assertNoViolation(
                """
                lasts = 1s, settles = 2s
                world { masters = 1, node-timeout = 30s, data { size = 100mb, writes = 1kb, fork = 20mb }, nodes.7000.redis-conf.save = "1 1" }
                """);
    }

    private static void assertNoViolation(String scenario) {
        assertThat(ScenarioFixture.failedInvariants(ScenarioFixture.run(scenario))).isEmpty();
    }
}
