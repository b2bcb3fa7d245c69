package hearsay.simulations.simulator.judge.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.shard.LossCause;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.Races;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.tiers.ComputeOnly;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that the metrics of clients and failovers describe the service, whatever the clients do.
@ComputeOnly
class ServiceMetricsIT {

    private static final String DEFAULTS =
            """
            about = test, lasts = 15s, settles = 1s
            world { node-timeout = 1s, redis-conf.repl-diskless-sync-delay = 0 }
            workloads = [{ kind = counters, rate = 20, clients = 2 }]
            """;

    @Test
    void write_whose_wait_failed_does_not_end_an_outage() {
        String text =
                """
                world.standalone = yes, lasts = 6s, faults = [{ at = 1s, pause = 7001, for = 4s }]
                workloads = [{ kind = counters, rate = 40, clients = 2, wait.replicas = 1, timeout = 500ms, retry.reconnect = yes }]
                """;
        assertThat(read(MetricId.OUTAGE, text).low()).isBetween(3000.0, 4500.0);
    }

    @Test
    void request_that_waits_behind_a_partition_until_the_final_healing_has_failed() {
        String text =
                """
                lasts = 6s, faults = [{ at = 1s, isolate = 7000, clients = both-sides }]
                workloads = [{ kind = sets, rate = 40, clients = 4, timeout = 500ms, retry { backoff = 100ms, attempts = %s } }]
                """;

        assertThat(read(MetricId.AVAILABILITY, text.formatted(12)).value())
                .isCloseTo(read(MetricId.AVAILABILITY, text.formatted(5)).value(), within(5.0))
                .isLessThan(60);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults = [{ at = 1s, isolate = 7000 from 7003 }, { at = 9s, crash = 7000 }]",
                "world { masters = 1, sentinels { count = 3, down-after = 1s } }, faults = [{ at = 1s, isolate = 7000 from 26379 }, { at = 9s, crash = 7000 }]"
            })
    void failover_does_not_begin_at_a_cut_that_no_majority_can_notice(String text) {
        assertThat(read(MetricId.FAILOVER, text).value()).isBetween(1000.0, 4000.0);
    }

    @Test
    void failover_to_the_isolated_side_of_an_endless_partition_is_needed() {
        RunResult result = run("world.zones = a b, faults = [{ at = 1s, isolate = zone a }]");

        assertThat(result.shards().failovers()).isNotEmpty().noneMatch(each -> each.isNeedless());
    }

    @Test
    void outage_behind_a_dns_cache_does_not_depend_on_when_the_clients_started() {
        String text =
                """
                world { managed { down-after = 2s, endpoint = dns }, dns { ttl = 1s, client-ttl = 8s } }
                lasts = 20s, faults = [{ at = 6s, crash = master }]
                """;

        // Reads can keep both clients busy, so that no write sees the start of the outage.
        for (long seed = 1; seed <= 5; seed++)
            assertThat(MetricId.OUTAGE.read(run(text, seed).metrics()).high())
                    .isBetween(7500.0, 9500.0);
    }

    @Test
    void write_before_a_promotion_is_not_the_first_write_after_it() {
        Scenario scenario =
                scenario(
                        """
                        world { masters = 1, sentinels { count = 3, down-after = 2s, failover-timeout = 6s } }
                        world.capacity { commands = 200, durations.dbsize = 3s }, lasts = 16s
                        workloads = [{ kind = sets, rate = 40, clients = 2, keys = 6, arrivals = independent }]
                        faults = [{ at = 1s, send = master, command = DBSIZE }, { at = 4500ms, pause = master, for = 5s }]
                        """);
        // The master answers writes between its stall and its pause.
        RunResult result =
                Races.find(scenario, run -> MetricId.FAILOVER.read(run.metrics()).seen() > 3000);

        assertThat(MetricId.TIME_TO_FIRST_WRITE.read(result.metrics()).seen())
                .isGreaterThan(MetricId.FAILOVER.read(result.metrics()).seen());
    }

    @Test
    void moment_without_a_success_does_not_split_an_outage() {
        Reading outage =
                read(
                        MetricId.OUTAGE,
                        """
                        lasts = 6s, world { standalone = yes, replicas = 0 }
                        workloads = [{ kind = counters, rate = 20, timeout = 200ms, arrivals = independent }]
                        faults = [{ at = 1s, power-cut = 7000, for = 1500ms }, { at = 2510ms, power-cut = 7000, for = 1500ms }]
                        """);
        assertThat(outage.low()).isGreaterThan(3000);
    }

    @Test
    void restarted_master_of_a_managed_service_is_out_until_the_address_moves() {
        String text =
                """
                world.managed.down-after = 2s, faults = [{ at = 2s, crash = 7000, for = 200ms }]
                workloads = [{ kind = sets, rate = 20, until = 1s }]
                """;

        assertThat(read(MetricId.OUTAGE, text).low()).isCloseTo(2000, within(200.0));
    }

    @Test
    void requests_that_a_random_delay_holds_until_the_final_healing_have_failed() {
        String text =
                """
                world.standalone = yes, faults = [{ at = 10s, delay-command = 7000, by = 20s, probability = 0.5 }]
                workloads = [{ kind = sets, rate = 100, clients = 1, timeout = 1s, retry { attempts = 9, reconnect = yes } }]
                """;

        assertThat(read(MetricId.AVAILABILITY, text).high()).isLessThan(75);
    }

    @ParameterizedTest
    @ValueSource(strings = {"isolate = 7000, clients = with-others", "pause = 7000"})
    void reply_of_a_replaced_master_after_the_final_healing_is_a_failure(String fault) {
        String text =
                """
                world { masters = 1, sentinels { count = 3, down-after = 1s } }
                lasts = %dms, faults = [{ at = 5s, %s }]
                workloads = [{ kind = sets, reads = 1, rate = 40, timeout = 500ms, retry { attempts = 20, backoff = 100ms } }]
                """;
        // Just after the failover, no outage explains the requests that still wait.
        int lasts = 5200 + (int) read(MetricId.FAILOVER, text.formatted(10_000, fault)).value();

        assertThat(read(MetricId.AVAILABILITY, text.formatted(lasts, fault)).high())
                .isCloseTo(100.0 * 5000 / lasts, within(5.0));
    }

    @Test
    void retry_that_succeeds_after_the_final_healing_has_failed() {
        String text =
                """
                world.standalone = yes, faults = [{ at = 10s, crash = 7000 }]
                workloads = [{ kind = sets, rate = 20, timeout = 1s, retry { attempts = 30, backoff = 200ms } }]
                """;

        assertThat(read(MetricId.AVAILABILITY, text).high()).isCloseTo(67, within(3.0));
    }

    @Test
    void client_fault_that_has_ended_is_not_the_start_of_a_failover() {
        String text =
                """
                faults = [{ at = 1s, loss = 7000, probability = 100%, for = 8s }, { at = 2s, delay-reply = 7000, by = 1ms, for = 100ms }]
                """;
        var shards = run(text).shards();

        assertThat(shards.failovers().getFirst().failedNanos())
                .hasValue(shards.startNanos() + 1_000_000_000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    NOREPLICAS    | world.redis-conf.min-replicas-to-write = 1, faults = [{ at = 2s, crash = 7001, for = 3s }]
                    OOM           | faults = [{ at = 2s, send = 7000, command = CONFIG SET maxmemory 1 }, { at = 5s, send = 7000, command = CONFIG SET maxmemory 0 }]
                    WRITES_PAUSED | faults = [{ at = 2s, send = 7000, command = CLIENT PAUSE 3000 WRITE }]
                    UNREACHABLE   | faults = [{ at = 2s, silence = all, for = 3s }]
                    UNREACHABLE   | faults = [{ at = 2s, hold = 7000, for = 3s }]
                    STALLED       | faults = [{ at = 2s, send = 7000, command = DBSIZE, takes = 3s }]
                    """)
    void outage_needs_no_request(LossCause cause, String text) {
        RunResult run =
                run(
                        text
                                + ", world.standalone = yes, workloads = [{ kind = counters, rate = 5, from = 10s }]");

        assertThat(MetricId.OUTAGE.read(run.metrics()).low()).isBetween(2900.0, 4500.0);
        assertThat(run.shards().vacancies()).anyMatch(vacancy -> vacancy.cause() == cause);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    3000 | 3010 | error-reply = all, error = ERR planted, command = INCR, for = 3s
                    0    | 100  | reset-connection = all, times = 1, for = 3s
                    3000 | 3100 | slow-disk = 7000, sync = 3s, for = 1s
                    200  | 500  | slow-disk = 7000, sync = 200ms, for = 6s
                    """)
    void outage_of_a_selective_fault_or_a_slow_disk_is_no_range(
            double low, double high, String fault) {
        String text =
                "world { standalone = yes, redis-conf { appendonly = yes, appendfsync = always } }, workloads = [{ kind = counters, reads = 0, rate = 8 }], faults = [{ at = 2s, %s }]";
        Reading outage = read(MetricId.OUTAGE, text.formatted(fault));
        assertThat(outage.isExact()).as("%s", outage).isTrue();
        assertThat(outage.value()).isBetween(low, high);
    }

    @Test
    void old_master_that_serves_until_its_successor_is_announced_ends_the_outage() {
        String text =
                """
                world { managed { down-after = 2s, endpoint = dns }, dns { ttl = 1s, delay = 100ms } }
                faults = [{ at = 2s, crash = 7000, for = 1s }]
                """;
        RunResult run = run(text);
        assertThat(run.shards().failovers().getFirst().durationNanos().orElseThrow())
                .isGreaterThan(1_500_000_000L);
        assertThat(
                        run.service()
                                .ranges()
                                .getFirst()
                                .downtime()
                                .atLeast(500_000_000)
                                .getFirst()
                                .nanos())
                .isLessThan(1_400_000_000L);
    }

    @Test
    void outage_follows_slots_to_an_added_shard() {
        RunResult run =
                run(
                        """
                        world.redis-conf { min-replicas-to-write = 1, cluster-allow-replica-migration = no }
                        world.nodes { 7006 {}, 7007 { replica-of = 7006 } }
                        faults = [{ at = 1s, reshard = 7006, slots = 100-120 }, { at = 5s, crash = 7007, for = 5s }]
                        """);

        // The master notices both the crash and the return of its replica a little later.
        assertThat(MetricId.OUTAGE.read(run.metrics()).low()).isCloseTo(5000, within(100.0));
        assertThat(MetricId.OTHER_SHARDS_OUTAGE.read(run.metrics()).high()).isLessThan(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"silence = all", "silence = all, command = INCR"})
    void outage_that_only_the_end_heals_has_no_upper_bound(String fault) {
        String text = "world.standalone = yes, faults = [{ at = 12s, %s }]".formatted(fault);

        assertThat(read(MetricId.OUTAGE, text).high()).isInfinite();
    }

    @Test
    void standalone_clients_cannot_reach_a_successor() {
        String text =
                "world.standalone = yes, faults = [{ at = 5s, send = 7000, command = FAILOVER }], workloads = [{ kind = counters, until = 2s }]";

        assertThat(read(MetricId.OUTAGE, text).isNever()).isTrue();
    }

    @Test
    void polls_and_waits_are_no_requests() {
        RunResult run =
                run(
                        """
                        world.standalone = yes, faults = [{ at = 5s, send = 7000, command = CONFIG SET maxmemory 1 }]
                        workloads = [{ kind = streams, rate = 20, clients = 2, keys = 3, wait.replicas = 1 }]
                        """);

        assertThat(MetricId.OUTAGE.read(run.metrics()).isNever()).isTrue();
        assertThat(MetricId.OPERATIONS.require(run.metrics())).isCloseTo(300, within(15.0));
        assertThat(MetricId.AVAILABILITY.require(run.metrics())).isCloseTo(33, within(3.0));
        assertThat(run.service().ranges().getFirst().errors()).containsOnlyKeys("OOM");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void full_coverage_shows_in_the_errors_of_other_shards(boolean isRequired) {
        RunResult run =
                run(
                        "faults = [{ at = 1s, crash = master of slot 0 and its replicas }], world.redis-conf.cluster-require-full-coverage = "
                                + (isRequired ? "yes" : "no"));

        assertThat(run.service().ranges().getLast().errors().containsKey("CLUSTERDOWN"))
                .isEqualTo(isRequired);
        assertThat(MetricId.OTHER_SHARDS_OUTAGE.read(run.metrics()).isNever())
                .isEqualTo(isRequired);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 | faults = [{ at = 1s, pause = 7000 }]
                    0 | faults = [{ at = 1s, isolate = 7000 }]
                    1 | faults = [{ at = 1s, pause = 7000 }, { at = 6s, heal = all }]
                    1 | world.managed.down-after = 2s, faults = [{ at = 1s, pause = 7000, for = 6s }]
                    0 | world.managed.down-after = 2s, faults = [{ at = 1s, failover = 7000 }]
                    1 | world.data = 400mb, faults = [{ at = 1s, send = 7000, command = SAVE }]
                    0 | world.data = 400mb, faults = [{ at = 1s, send = 7000, command = SHUTDOWN SAVE }]
                    """)
    void failover_is_needless_if_the_master_would_have_returned(int count, String text) {
        RunResult run = run(text);

        assertThat(MetricId.FAILOVERS.require(run.metrics())).isOne();
        assertThat(MetricId.NEEDLESS_FAILOVERS.require(run.metrics())).isEqualTo(count);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults = [{ at = 1s, restart = 7000, disk = lost }]",
                "faults = [{ at = 1s, restart = 7000, disk = lost }, { at = 2s, send = 7001, command = \"CLUSTER MEET host-of:7000 7000\" }]",
                "world.kubernetes { start-delay = 1s, pod-management = parallel }, faults = [{ at = 1s, delete-pod = all }]",
                "world { masters = 1, replicas = 0, sentinels.count = 3, kubernetes.start-delay = 1s }, faults = [{ at = 1s, delete-pod = 7000 }]",
                "world.replicas = 0, faults = [{ at = 1s, isolate = 7000 }]",
                "world.replicas = 0, faults = [{ at = 1s, hold = 7000 }]",
                "world.replicas = 0, faults = [{ at = 1s, pause = 7000, for = 4s }, { at = 4s, crash = 7000, for = 3s }]"
            })
    void master_that_stays_away_in_any_way_has_needed_a_failover(String text) {
        RunResult run = run(text);

        assertThat(run.shards().failovers()).isEmpty();
        assertThat(MetricId.FAILOVER.read(run.metrics()).isNever()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults = [{ at = 14s, restart = 7000 }]",
                "faults = [{ at = 1s, silence = 7000 }]",
                "faults = [{ at = 1s, restart = 7003, disk = lost }]",
                "faults = [{ at = 1s, restart = 7000 }, { at = 2s, send = 7000, command = CONFIG SET maxmemory 1 }]"
            })
    void master_that_its_peers_reach_has_needed_no_failover(String text) {
        assertThat(read(MetricId.FAILOVER, text).needed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash = 7000", "power-cut = 7000, for = 300ms"})
    void managed_failover_begins_with_the_exit_and_not_with_an_earlier_pause(String fault) {
        RunResult run =
                run(
                        "world.managed.down-after = 2s, faults = [{ at = 1s, pause = 7000, for = 1s }, { at = 6s, %s }]"
                                .formatted(fault));

        assertThat(MetricId.FAILOVER.require(run.metrics())).isLessThan(3000);
        assertThat(MetricId.NEEDLESS_FAILOVERS.require(run.metrics())).isZero();
    }

    @Test
    void failover_of_a_master_that_has_lost_its_identity_is_needed() {
        RunResult run =
                run(
                        "world.version = valkey-9.0, faults = [{ at = 1s, restart = 7000, disk = lost }]");

        assertThat(run.shards().failovers()).isNotEmpty().noneMatch(each -> each.isNeedless());
    }

    @Test
    void requests_behind_waits_that_time_out_have_failed() {
        String text =
                "world.standalone = yes, workloads = [{ kind = counters, clients = 2, wait.replicas = 1 }], faults = [{ at = 1s, crash = 7001 }]";

        assertThat(read(MetricId.AVAILABILITY, text).high()).isLessThan(20);
    }

    @Test
    void quick_errors_do_not_improve_the_median_latency() {
        String text =
                """
                world.standalone = yes, workloads = [{ kind = counters, rate = 20, arrivals = independent }]
                faults = [{ at = 1s, error-reply = all, error = ERR planted, for = 5s }, { at = 7s, delay = 7000, latency = 200ms, for = 5s }]
                """;
        assertThat(read(MetricId.MEDIAN_LATENCY, text).high()).isBetween(200.0, 1000.0);
    }

    @Test
    void master_at_an_address_that_the_sentinels_do_not_know_is_not_serving() {
        String text =
                """
                world { masters = 1, sentinels { count = 3, down-after = 2s }, kubernetes.start-delay = 1s }
                faults = [{ at = 1s, delete-pod = 7000 }], workloads = [{ kind = counters, rate = 5, from = 10s }]
                """;
        assertThat(read(MetricId.OUTAGE, text).low()).isBetween(2000.0, 5000.0);
    }

    @ParameterizedTest
    @CsvSource({
        "appendonly = no, 0, 100",
        "appendonly = yes, 2000, 2100",
        "save = 1 1, 7000, 9000",
        "'appendonly = yes, appendfsync = always', Infinity, Infinity"
    })
    void full_disk_that_no_write_tests_may_be_an_outage(
            String directives, double low, double high) {
        String text =
                "world { standalone = yes, redis-conf { %s } }, workloads = [{ kind = pubsub, rate = 5 }], faults = [{ at = 2s, full-disk = 7000, for = 2s }]";
        assertThat(read(MetricId.OUTAGE, text.formatted(directives)).high()).isBetween(low, high);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failed-sync = 7000",
                "slow-reply = all, bytes = 1, for = 3s",
                "refuse-connections = all, for = 3s",
                "delay-command = all, by = 3s, times = 1, for = 1s",
                "drop-reply = all, command = INCR, skip = 1, for = 3s",
                "delay = 7000, latency = 2s, for = 3s",
                "slow-disk = 7000, sync = 3s, for = 3s",
                "delay-reply = all, by = 3s, for = 3s",
                "drop-reply = all, command = \"@write\", for = 3s"
            })
    void fault_after_the_last_write_may_be_an_outage(String fault) {
        String text =
                "world { standalone = yes, redis-conf { appendonly = yes, appendfsync = always } }, workloads = [{ kind = counters, until = 1s }], faults = [{ at = 2s, %s }]";
        Reading outage = read(MetricId.OUTAGE, text.formatted(fault));
        assertThat(outage.low()).isLessThan(100);
        assertThat(outage.high()).isGreaterThanOrEqualTo(3000);
    }

    @Test
    void fault_that_is_used_up_hides_no_outage() {
        String text =
                """
                world.standalone = yes, lasts = 4s, faults = [{ at = 2s, reset-connection = all, times = 1 }]
                workloads = [{ kind = counters, until = 1s }, { kind = sets, reads = 1, rate = 5 }]
                """;
        assertThat(read(MetricId.OUTAGE, text).high()).isLessThan(100);
    }

    @Test
    void successor_that_is_never_announced_causes_no_outage() {
        String text =
                """
                world.managed { down-after = 2s, endpoint = dns }
                faults = [{ at = 1s, crash = 7000, for = 1s }, { at = 1500ms, crash = 7001, for = 8s }]
                """;
        assertThat(read(MetricId.OUTAGE, text).high()).isBetween(1000.0, 2000.0);
    }

    private static Reading read(MetricId metric, String text) {
        return metric.read(run(text).metrics());
    }

    private static RunResult run(String text) {
        return run(text, 1);
    }

    private static RunResult run(String text, long seed) {
        return SeedRuns.of(scenario(text), seed);
    }

    private static Scenario scenario(String text) {
        var merged =
                ConfigFactory.parseString(text).withFallback(ConfigFactory.parseString(DEFAULTS));
        String rendered = merged.root().render(ConfigRenderOptions.concise());
        return QuickScenario.read(rendered, "test.conf", new TreeMap<>());
    }
}
