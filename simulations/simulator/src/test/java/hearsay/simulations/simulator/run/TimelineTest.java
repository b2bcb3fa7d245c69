package hearsay.simulations.simulator.run;

import static hearsay.simulations.simulator.run.ScenarioFixture.metric;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.Excerpt;
import hearsay.simulations.simulator.answer.StateText;
import hearsay.simulations.simulator.answer.TimelineText;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.report.AnswerText;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimelineTest {
    private static final String SINGLE = "world { standalone = yes, replicas = 0 }, lasts = 2s\n";

    private static String screenOf(String scenario) {
        RunResult result = ScenarioFixture.run(scenario);
        return ScenarioFixture.screenOf(AnswerText.of(result, false), result);
    }

    @Test
    void failover_is_told_in_the_times_of_the_scenario() {
        String screen = screenOf("lasts = 16s, faults = [{ at = 10s, crash = 7000 }]");

        assertThat(screen)
                .startsWith("7003 replaced 7000 after ")
                .containsSubsequence(
                        "10.0 s  7000 crashed\n",
                        "7001-7005 ",
                        "marked 7000 as failed",
                        "7003 replaced 7000 as master of 0-5460 with 2 votes");
    }

    @ParameterizedTest
    @CsvSource({"kept, partial, 1, 0", "lost, full, 0, 1"})
    void restarted_replica_names_and_counts_its_sync(
            String disk, String kind, int partial, int full) {
        var result =
                ScenarioFixture.run(
                        """
                        world { standalone = yes, redis-conf.save = "3600 1" }, lasts = 9s
                        faults = [{ at = 1s, restart = 7001, disk = %s }]
                        """
                                .formatted(disk));

        assertThat(ScenarioFixture.answer(result))
                .matches("(?s)7001 [a-z ]+ by a " + kind + " sync.*");
        assertThat(metric(MetricId.PARTIAL_SYNCS, result)).isEqualTo(partial);
        assertThat(metric(MetricId.FULL_SYNCS, result)).isEqualTo(full);
    }

    @Test
    void replica_that_is_reset_replaces_no_master() {
        assertThat(
                        screenOf(
                                "lasts = 3s, faults = [{ at = 1s, send = 7003, command = CLUSTER RESET }]"))
                .contains("became a master")
                .doesNotContain("replaced 7000");
    }

    @Test
    void replica_logs_the_error_of_its_master_as_redis_does() {
        String scenario =
                """
                world { standalone = yes }, lasts = 4s
                faults = [
                  { at = 1s, send = 7000, command = "ACL SETUSER default -psync -sync" }
                  { at = 2s, send = 7000, command = "CLIENT KILL TYPE replica" }
                ]
                """;

        assertThat(ScenarioFixture.run(scenario).eventLog().entries())
                .anyMatch(entry ->
                        entry.text()
                                .startsWith("MASTER aborted replication with an error: NOPERM"));
    }

    @Test
    void split_cluster_tells_for_how_long_one_side_was_down() {
        var result =
                ScenarioFixture.run(
                        """
                        workloads = [{ kind = counters, rate = 40, arrivals = independent, timeout = 1s }]
                        faults = [{ at = 2s, partition = "7002, 7003, 7004", clients = both-sides, for = 20s }]
                        lasts = 30s
                        """);

        assertThat(metric(MetricId.OUTAGE, result)).isLessThan(6_000);
        assertThat(metric(MetricId.CLIENT_OUTAGE, result)).isGreaterThan(17_000);
        assertThat(AnswerText.of(result, false).toString())
                .containsPattern(
                        "7002-7004 .*refused clients \\(CLUSTERDOWN\\) for (up to )?(1[6-9]|2\\d)\\.\\d s");
    }

    @Test
    void paused_replica_is_not_a_synced_one() {
        var result =
                ScenarioFixture.run(
                        "world.standalone = yes, lasts = 6s, faults = [{ at = 1s, pause = 7001, for = 3s }]");

        assertThat(metric(MetricId.TIME_WITHOUT_REPLICA, result)).isEqualTo(3000);
    }

    @Test
    void replica_behind_a_partition_meets_no_limit_although_its_link_is_up() {
        var result =
                ScenarioFixture.run(
                        "world.standalone = yes, lasts = 6s, faults = [{ at = 1s, isolate = 7001, for = 3s }]");

        assertThat(MetricId.TIME_WITHOUT_REPLICA.read(result.metrics()).high())
                .isGreaterThanOrEqualTo(3000);
    }

    @Test
    void subscribers_miss_messages_only_under_a_fault() {
        String scenario =
                "workloads = [{ kind = pubsub, rate = 50, keys = 9, clients = 12, arrivals = independent }], lasts = 6s\n";

        assertThat(ScenarioFixture.answer(ScenarioFixture.run(scenario)))
                .contains("Subscribers missed 0 messages.");
        assertThat(
                        metric(
                                MetricId.MISSED_MESSAGES,
                                ScenarioFixture.run(
                                        scenario
                                                + "faults = [{ at = 1s, power-cut = \"7003, 7004, 7005\" }]")))
                .isGreaterThan(50);
    }

    @Test
    void replies_are_shown_as_redis_cli_prints_them() {
        String screen =
                screenOf(
                        SINGLE
                                + """
                                faults = [
                                  { at = 100ms, send = 7000, command = "RPUSH list a b" }
                                  { at = 200ms, send = 7000, command = "LRANGE list 0 -1" }
                                  { at = 300ms, send = 7000, command = "INFO keyspace" }
                                ]
                                """);

        assertThat(screen)
                .containsSubsequence(
                        "7000 answered RPUSH list a b: (integer) 2\n",
                        "1) \"a\"\n",
                        "2) \"b\"\n",
                        " db0:keys=1,");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CONFIG GET *pass*",
                "CONFIG GET masterauth",
                "ACL LIST",
                "ACL GETUSER default"
            })
    void replies_have_no_password_and_no_hash_of_one(String command) {
        var result =
                ScenarioFixture.run(
                        SINGLE
                                + "world.redis-conf { requirepass = hunter2, masterauth = hunter2 }, faults = [{ at = 1s, send = 7000, command = \""
                                + command
                                + "\" }]");

        assertThat(String.join("\n", TimelineText.of(result).format()))
                .contains("(redacted)")
                .doesNotContain("hunter2")
                .doesNotContainPattern("[0-9a-f]{64}");
    }

    @Test
    void loop_takes_one_line() {
        var result =
                ScenarioFixture.run(
                        SINGLE.replace("2s", "9s")
                                + "faults = [{ at = 1s, pause = 7000, for = 1s }, { at = 4s, pause = 7000, for = 1s }, { at = 7s, pause = 7000, for = 1s }]");

        assertThat(TimelineText.of(result).lines())
                .map(line -> StateText.of(line, true))
                .containsExactly("7000 paused for 1.0 s (3 times until 7.0 s)");
    }

    @ParameterizedTest
    @CsvSource({"kept, partial-sync, full-sync", "lost, full-sync, partial-sync"})
    void steps_can_wait_for_the_kind_of_a_sync(String disk, String right, String wrong) {
        String steps =
                """
                world { standalone = yes, redis-conf.save = "3600 1" }
                steps = [{ restart = 7001, disk = %s }, { expect = %s, node = 7001, within = 9s }]
                """;

        assertThat(
                        ScenarioFixture.failedInvariants(
                                ScenarioFixture.run(steps.formatted(disk, right))))
                .isEmpty();
        assertThat(
                        ScenarioFixture.failedInvariants(
                                ScenarioFixture.run(steps.formatted(disk, wrong))))
                .contains("steps");
    }

    @Test
    void slot_stays_open_if_node_names_its_former_owner() {
        var result =
                ScenarioFixture.run(
                        """
                        lasts = 3s
                        faults = [
                          { at = 1s, send = 7001, command = "CLUSTER SETSLOT 5 IMPORTING id-of:7000" }
                          { at = 2s, send = 7001, command = "CLUSTER SETSLOT 5 NODE id-of:7000" }
                        ]
                        """);

        assertThat(MetricId.TIME_WITH_OPEN_SLOT.read(result.metrics()).high()).isInfinite();
    }

    @Test
    void fault_after_the_last_message_leaves_the_missed_messages_open() {
        var result =
                ScenarioFixture.run(
                        """
                        workloads = [{ kind = pubsub, rate = 20, until = 1s }, { kind = counters, rate = 20 }]
                        lasts = 3s, faults = [{ at = 2s, pause = 7003, for = 100ms }]
                        """);

        assertThat(MetricId.MISSED_MESSAGES.read(result.metrics()).high()).isInfinite();
    }

    @Test
    void nodes_that_crash_and_start_in_turn_keep_their_order() {
        var result =
                ScenarioFixture.run(
                        "world.standalone = yes, lasts = 3s, faults = [{ at = 1s, crash = 7001, for = 300ms }, { at = 1500ms, crash = 7000, for = 1100ms }]");

        assertThat(TimelineText.of(result).lines())
                .map(line -> StateText.of(line, true))
                .noneMatch(line -> line.startsWith("7000-7001"));
    }

    @Test
    void steps_wait_for_slots_and_stalls() {
        String scenario =
                """
                world { masters = 3, replicas = 0, redis-conf.enable-debug-command = yes }
                steps = [
                  { send = 7001, command = "CLUSTER SETSLOT 3300 IMPORTING id-of:7000" }
                  { expect = takes-slot, node = 7001, with { slots = 3300, source = 7000 } }
                  { send = 7000, command = "CLUSTER SETSLOT 3300 MIGRATING id-of:7001" }
                  { expect = gives-slot, node = 7000, with { target = 7001 } }
                  { send = 7001, command = "CLUSTER SETSLOT 3300 NODE id-of:7001" }
                  { expect = assigns-slot, node = 7001, with { owner = 7001 } }
                  { expect = sees-owner, node = 7002, with { slots = 3300, owner = %s } }
                  { send = 7000, command = "CLUSTER SETSLOT 3300 STABLE" }
                  { expect = closes-slot, node = 7000 }
                  { send = 7002, command = "DEBUG SLEEP 1", client = sleeper, pending = yes }
                  { expect = stalls, node = 7002, with { cause = command } }
                  { expect = reply, client = sleeper, within = 3s }
                ]
                """;
        assertThat(screenOf(scenario.formatted(7001))).startsWith("PASSED");
        assertThat(screenOf(scenario.formatted(7000))).startsWith("STEP FAILED");
    }

    @Test
    void event_log_has_the_opinions_of_sentinels_and_names_their_leader() {
        var log =
                ScenarioFixture.run(
                                "world.sentinels.count = 3, lasts = 9s, faults = [{ at = 1s, crash = 7000 }]")
                        .eventLog();
        assertThat(new EventLogFormatter(log).of(log.entries(), entry -> !Excerpt.isNoise(entry)))
                .containsSubsequence("finds 7000 down", "(SDOWN)", "(ODOWN)", "votes for 263");
    }

    @Test
    void loop_does_not_hide_the_state_in_which_it_ends() {
        assertThat(
                        screenOf(
                                """
                                world { standalone = yes, redis-conf.appendonly = yes }, lasts = 30s
                                faults = [{ at = 1s, crash = 7000, for = 2s }, { at = 6s, crash = 7000, for = 2s },
                                  { at = 11s, crash = 7000, for = 2s }, { at = 16s, crash = 7000 }]
                                """))
                .containsSubsequence(
                        "7000 crashed (3 times",
                        "16.0 s  7000 crashed\n",
                        "had no link to 7000 until the end");
    }

    @Test
    void headline_names_a_master_that_became_a_replica() {
        assertThat(
                        screenOf(
                                """
                                world { masters = 3, replicas = 0, nodes.7002.slots = 0-9 }, lasts = 12s
                                faults = [{ at = 1s, reshard = 7001, slots = 0-9 }]
                                """))
                .startsWith("7002 followed 7001");
    }

    @Test
    void missed_failover_names_its_master_beside_a_failover_of_another() {
        assertThat(
                        screenOf(
                                "lasts = 20s, workloads = [{ kind = counters, rate = 10 }], faults = [{ at = 1s, crash = 7000 }, { at = 2s, crash = 7001, for = 8s }]"))
                .contains(
                        "7003 replaced 7000",
                        "No replica takes over from 7001: 2 of 3 masters were down");
    }

    @Test
    void endless_outage_is_not_blamed_on_a_master_that_has_returned() {
        assertThat(
                        screenOf(
                                "lasts = 50s, workloads = [{ kind = counters, rate = 10 }], faults = [{ at = 1s, crash = 7000, for = 40s }, { at = 2s, crash = 7001 }]"))
                .contains("No replica takes over from 7001: the data of 7004 is too old");
    }

    @Test
    void short_timeline_keeps_the_first_promotion_among_many_faults() {
        String commands =
                IntStream.of(1, 2, 3, 4, 14, 15, 16, 17)
                        .mapToObj(second ->
                                "{ at = %ss, send = 7001, command = \"ECHO %s\" }"
                                        .formatted(second, second))
                        .collect(Collectors.joining(", "));
        var result =
                ScenarioFixture.run(
                        "lasts = 19s, faults = [{ at = 5s, crash = 7000 }, " + commands + "]");

        assertThat(String.join("\n", TimelineText.of(result).shortened(5, _ -> 1).format()))
                .contains("7000 crashed", "7003 replaced 7000");
    }

    @Test
    void outage_and_all_clear_of_a_headline_are_not_repeated() {
        String screen =
                screenOf(
                        "world.node-timeout = 1s, lasts = 9s, workloads = [{ kind = counters, rate = 10 }], faults = [{ at = 2s, crash = 7000 }]");

        assertThat(screen)
                .contains("The longest outage is", "During the outage, the shard of slot 0")
                .containsOnlyOnce("was lost")
                .doesNotContain("refuses writes for");
    }

    @Test
    void outage_has_one_length_and_a_loss_is_stated_once() {
        String screen =
                screenOf(
                        "lasts = 9s, workloads = [{ kind = counters, rate = 100 }], faults = [{ at = 2s, crash = 7000, for = 1s }]");

        assertThat(screen)
                .containsOnlyOnce("writes were lost")
                .containsOnlyOnce("refuses writes for")
                .doesNotContainPattern("clients got .* for \\d")
                .doesNotContain("caught up");
    }

    @Test
    void restarted_sentinel_is_no_master() {
        assertThat(
                        screenOf(
                                "world.sentinels.count = 3, lasts = 6s, faults = [{ at = 1s, restart = 26379 }]"))
                .doesNotContain("as a master");
    }

    @Test
    void slot_closes_when_its_master_becomes_a_replica() {
        var result =
                ScenarioFixture.run(
                        """
                        faults = [{ at = 1s, send = 7000, command = "CLUSTER SETSLOT 1 MIGRATING id-of:7001" }
                          { at = 3s, failover = 7003 }]
                        lasts = 9s, world.version = redis-7.2.11
                        """);
        assertThat(metric(MetricId.TIME_WITH_OPEN_SLOT, result)).isBetween(1900.0, 2500.0);
    }

    @Test
    void slow_command_stands_where_it_was_sent() {
        assertThat(
                        screenOf(
                                SINGLE.replace("2s", "9s")
                                        + "faults = [{ at = 1s, send = 7000, command = FLUSHALL, takes = 5s }]"))
                .contains("1.0 s  7000 answered FLUSHALL after 5.0 s: OK");
    }

    @Test
    void request_for_a_partial_sync_is_no_wait_for_a_snapshot() {
        RunResult result =
                ScenarioFixture.run(
                        """
                        lasts = 3s, world { standalone = yes, replicas = 1 }
                        faults = [{ at = 1s, send = 7000, command = "CLIENT KILL TYPE replica" }]
                        """);

        assertThat(result.service().changes())
                .extracting(change -> change.kind().keyword())
                .containsExactlyInAnyOrder("action", "link-down", "partially-synced");
    }
}
