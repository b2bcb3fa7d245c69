package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.answer.Alarm;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ComputeOnly
class KubernetesScenarioIT {

    private static List<Class<?>> kinds(RunResult result) {
        return RunSummary.of(result).alarms().stream().<Class<?>>map(Alarm::getClass).toList();
    }

    @Test
    void a_rolling_update_with_handovers_loses_nothing() {
        var result =
                ScenarioFixture.run(
                        """
                        world { data = 100mb, kubernetes { readiness { check = synced, period = 1s }, pre-stop = failover, start-delay = 1s } }
                        workloads = [{ kind = counters, rate = 10, clients = 2 }]
                        lasts = 70s, settles = 2s
                        faults = [{ at = 1s, rolling-update = all }]
                        """);
        assertThat(
                        result.eventLog().entries().stream()
                                .filter(entry -> entry.is(PlatformEvents.POD_DELETED))
                                .map(EventLogEntry::source))
                .containsExactly("7005", "7004", "7003", "7002", "7001", "7000");
        assertThat(ScenarioFixture.metric(MetricId.ROLLING_UPDATE, result)).isPositive();
        assertThat(ScenarioFixture.metric(MetricId.MOST_PODS_UNAVAILABLE, result)).isEqualTo(1);
        assertThat(ScenarioFixture.metric(MetricId.LOST_WRITES, result)).isZero();
        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
        assertThat(kinds(result)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3s, true", "10s, false"})
    void a_save_that_outlasts_the_grace_period_leaves_the_old_snapshot(
            String grace, boolean isKilled) {
        var result =
                ScenarioFixture.run(
                        """
                        world {
                          masters = 1, replicas = 0, redis-conf { save = "3600 1" }
                          data { size = 500mb, snapshot = 100mb, load = 1gb }
                          kubernetes { grace-period = %s, start-delay = 1s, address = kept }
                        }
                        workloads = [{ kind = counters, rate = 20, clients = 2, until = 2s }]
                        lasts = 15s, settles = 2s
                        faults = [{ at = 3s, delete-pod = 7000 }]
                        """
                                .formatted(grace));
        assertThat(ScenarioFixture.metric(MetricId.LOST_WRITES, result) > 0).isEqualTo(isKilled);
        assertThat(ScenarioFixture.answer(result).contains("while saving, which takes 5.0 s"))
                .isEqualTo(isKilled);
        assertThat(ScenarioFixture.metric(MetricId.EMPTIED_SHARDS, result)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"no, true", "yes, false"})
    void a_probe_that_accepts_loading_still_kills_a_replica_that_frees_its_data(
            String lazy, boolean kills) {
        var result =
                ScenarioFixture.run(
                        """
                        world {
                          masters = 1, node-timeout = 60s
                          redis-conf { appendonly = yes, repl-diskless-sync-delay = 0, replica-lazy-flush = %s }
                          data { size = 1gb, snapshot = 1gb, transfer = 1gb, load = 1gb, free = 100mb }
                          kubernetes.liveness { check = ping-or-loading, period = 1s }
                        }
                        lasts = 10s, settles = 0s
                        faults = [{ at = 1s, crash = 7000 }]
                        """
                                .formatted(lazy));
        assertThat(ScenarioFixture.metric(MetricId.PROBE_KILLS, result) > 0).isEqualTo(kills);
        assertThat(ScenarioFixture.answer(result).contains("replica-lazy-flush yes"))
                .isEqualTo(kills);
    }

    @Test
    void a_budget_that_allows_nothing_blocks_the_drain() {
        var result =
                ScenarioFixture.run(
                        """
                        world.kubernetes.budget.max-unavailable = 0
                        lasts = 12s, settles = 0s
                        faults = [{ at = 1s, drain = machine 1 }]
                        """);
        assertThat(ScenarioFixture.metric(MetricId.REFUSED_EVICTIONS, result)).isEqualTo(5);
        assertThat(MetricId.DRAIN.find(result.metrics())).isEmpty();
        assertThat(ScenarioFixture.answer(result)).contains("the disruption budget protects 7000");
    }

    @Test
    void a_drain_lasts_until_its_own_pods_are_ready_again() {
        var result =
                ScenarioFixture.run(
                        """
                        world.kubernetes { start-delay = 3s, pod-management = parallel }
                        lasts = 20s, settles = 0s
                        faults = [
                          { at = 1s, pause = 7003 }, { at = 1s, drain = 7003 }, { at = 2s, drain = 7004 }
                        ]
                        world.kubernetes.grace-period = 10s
                        """);
        // The paused pod uses up its grace period, so the second drain ends first.
        assertThat(ScenarioFixture.metric(MetricId.DRAIN, result)).isBetween(13_000.0, 13_500.0);
    }

    @Test
    void budgets_for_each_shard_let_a_majority_of_the_masters_go() {
        var result =
                ScenarioFixture.run(
                        """
                        world.kubernetes.budget { max-unavailable = 1, scope = shard }
                        lasts = 3s, settles = 0s
                        faults = [{ at = 1s, drain = all masters, parallel = 3 }]
                        """);
        assertThat(kinds(result)).contains(Alarm.MajorityEvicted.class);
    }

    @Test
    void probes_are_local_and_faults_follow_a_pod_to_its_new_address() {
        var result =
                ScenarioFixture.run(
                        """
                        world.kubernetes { start-delay = 1s, liveness { period = 1s, initial-delay = 1s } }
                        lasts = 20s, settles = 5s
                        faults = [{ at = 1s, delete-pod = 7003 }, { at = 10s, hold = 7003, for = 8s }]
                        """);
        assertThat(ScenarioFixture.metric(MetricId.PROBE_KILLS, result)).isZero();
        assertThat(result.eventLog().entries())
                .anyMatch(entry -> entry.isFrom("7003") && entry.is(EventNames.SUSPECTS));
        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }

    @Test
    void a_container_stays_down_while_its_machine_is() {
        var result =
                ScenarioFixture.run(
                        """
                        world { masters = 1, kubernetes {} }
                        lasts = 10s, settles = 0s
                        faults = [{ at = 1s, power-cut = 7001, for = 5s }]
                        """);
        var times =
                result.eventLog().entries().stream()
                        .filter(entry ->
                                entry.is(WorldEvent.POWER_CUT) || entry.is(WorldEvent.START))
                        .map(EventLogEntry::nanos)
                        .toList();
        assertThat(times).containsExactly(times.getFirst(), times.getFirst() + 5_000_000_000L);
    }

    @ParameterizedTest
    @CsvSource({"7000, true", "7001, false"})
    void a_stale_name_explains_only_an_outage_of_its_own_shard(int port, boolean isBlamed) {
        var result =
                ScenarioFixture.run(
                        """
                        world {
                          masters = 2, replicas = 1, sentinels { count = 3, down-after = 60s }
                          kubernetes { announce = hostname, publish-not-ready = yes, start-delay = 1s }
                          redis-conf { appendonly = yes }, dns.ttl = 20s
                        }
                        workloads = [{ kind = counters, rate = 5, clients = 1 }]
                        lasts = 20s, settles = 0s
                        faults = [{ at = 1s, delete-pod = %s }, { at = 4s, pause = 7000, for = 14s }]
                        """
                                .formatted(port));
        assertThat(result.eventLog().entries())
                .anyMatch(entry -> entry.is(PlatformEvents.STALE_NAME));
        assertThat(kinds(result).contains(Alarm.StaleName.class)).isEqualTo(isBlamed);
    }

    @ParameterizedTest
    @CsvSource({
        "10mb, is in a full-sync loop",
        "1gb, was in a full-sync loop until a sync succeeded"
    })
    void a_sync_loop_ends_with_a_sync_that_succeeds(String limit, String words) {
        var result =
                ScenarioFixture.run(
                        """
                        world {
                          masters = 1, data { size = 200mb, writes = 5mb, snapshot = 200mb, load = 100mb }
                          redis-conf { client-output-buffer-limit = "replica 10mb 0 0", repl-diskless-sync-delay = 0 }
                        }
                        lasts = 40s, settles = 0s
                        faults = [
                          { at = 1s, crash = 7001, for = 1s }
                          { at = 25s, send = 7000, command = "CONFIG SET client-output-buffer-limit 'replica %s 0 0'" }
                        ]
                        """
                                .formatted(limit));
        assertThat(ScenarioFixture.answer(result)).contains("Replica 7001 " + words);
    }

    @ParameterizedTest
    @CsvSource({"none, true", "meet, false"})
    void a_reused_address_hides_a_cluster_node_until_it_meets_the_others(
            String postStart, boolean isHidden) {
        var result =
                ScenarioFixture.run(
                        """
                        world {
                          redis-conf { appendonly = yes }, dns.ttl = 10s
                          kubernetes { pod-management = parallel, post-start = %s, start-delay = 1s }
                        }
                        workloads = [{ kind = counters, rate = 5, clients = 2 }]
                        lasts = 30s, settles = 0s
                        faults = [
                          { at = 1s, delete-pod = "7000, 7002, 7003, 7004, 7005" }
                          { at = 1100ms, delete-pod = 7001, address = of 7000 }
                        ]
                        """
                                .formatted(postStart));
        assertThat(ScenarioFixture.answer(result).contains("7001 got the former address of 7000"))
                .isEqualTo(isHidden);
        if (isHidden) assertThat(kinds(result)).doesNotContain(Alarm.StaleName.class);
    }

    @Test
    void a_fix_is_the_scenario_with_other_parameters() {
        var fix = ScenarioCatalogue.scenario("k8s-empty-volume").fix().orElseThrow();
        assertThat(fix.scenario().world().platform().kubernetes().orElseThrow().keepsVolume())
                .isTrue();
        assertThat(ScenarioCatalogue.scenario("k8s-empty-volume", fix.settings()).fix()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    faults = [{ at = 1s, drain = all }]                     | drain needs Kubernetes
                    world.data = lots                                       | data: 'lots' is not a number
                    world.data = 5000gb                                     | from 0 to 1024gb
                    world.data { size = 1gb, load = 0 }                     | a rate must be at least 1kb
                    world.dns.ttl = 5s                                      | nothing has a name
                    world { kubernetes {}, nat = yes }                      | kubernetes cannot be combined
                    world.kubernetes.liveness.check = pong                  | unknown word 'pong'
                    world.kubernetes.liveness.period = 0s                   | period must be at least 1s
                    world.kubernetes.liveness.successes = 2                 | must be 1, as in Kubernetes
                    world.kubernetes.pre-stop = save                        | unknown hook 'save'
                    world.kubernetes.budget {}                              | either max-unavailable or min-available
                    world { sentinels.count = 3, kubernetes.post-start = meet } | meet needs a cluster
                    world.kubernetes {}, faults = [{ at = 1s, delete-pod = 7000, address = of 9 }] | the nodes are 7000 to 7005
                    fix { about = x, set { size = 1 } }                     | 'size' is not declared as a parameter
                    fix { about = x }                                       | a fix must change a parameter
                    """)
    void bad_input_names_its_cause(String text, String message) {
        assertThatThrownBy(() -> ScenarioFixture.parse(text))
                .isInstanceOfSatisfying(
                        InvalidScenarioException.class,
                        e -> assertThat(e.text()).contains(message));
    }
}
