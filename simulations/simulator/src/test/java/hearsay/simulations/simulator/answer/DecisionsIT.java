package hearsay.simulations.simulator.answer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.serverlog.ServerEvent;
import hearsay.simulations.simulator.experiment.runner.Candidate;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Sweep;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.report.SweepReport;
import hearsay.simulations.simulator.run.OperationResult;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that no limit is met without evidence, and none is missed without harm.
@ComputeOnly
class DecisionsIT {

    private static final String DEFAULTS =
            """
            about = test, lasts = 20s, settles = 5s
            world { node-timeout = 1s, redis-conf.repl-diskless-sync-delay = 0 }
            workloads = [{ kind = counters, rate = 30, clients = 2, arrivals = independent }]
            """;

    private static Scenario scenario(String text, SortedMap<String, String> settings) {
        var merged =
                ConfigFactory.parseString(text).withFallback(ConfigFactory.parseString(DEFAULTS));
        return QuickScenario.read(
                merged.root().render(ConfigRenderOptions.concise()), "test.conf", settings);
    }

    private static RunResult run(String text) {
        return SeedRuns.of(scenario(text, new TreeMap<>()), 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    VIOLATED  | LIMIT EXCEEDED | worst outage < 1s | faults = [{ at = 1s, rolling-restart = all, gap = 8s }]
                    UNDECIDED | upgrade was stopped | worst outage < 1s | world { version = redis-7.4, redis-conf.appendonly = yes }, faults = [{ at = 1s, rolling-restart = all, version = valkey-9.1, gap = 1s }]
                    UNDECIDED | had to skip | worst outage < 1s | faults = [{ at = 1s, crash = 7003, for = 9s }, { at = 2s, rolling-restart = 7003 }]
                    VIOLATED  | LIMIT EXCEEDED | worst outage < 1s | lasts = 40s, world { masters = 2, sentinels.count = 3 }, faults = [{ at = 1s, isolate = 7001, clients = with-others, for = 5s }, { at = 9s, isolate = 7002, for = 200ms }]
                    PASSED    | Limit met | worst outage < 1s | faults = [{ at = 19900ms, reshard = 7001, slots = 0-500 }]
                    UNDECIDED | drain was unfinished | worst outage < 1s | world.kubernetes.budget.max-unavailable = 0, faults = [{ at = 1s, drain = 7001 }]
                    PASSED    | Limit met | worst outage < 1s | settles = 30s, world.kubernetes.start-delay = 5s, faults = [{ at = 17s, drain = 7003 }]
                    PASSED    | Limit met | worst outage < 1s | world.kubernetes {}, faults = [{ at = 1s, drain = 7003 }]
                    PASSED    | Limit met | worst outage < 1s | lasts = 1h, ends-when-healthy = 1s, faults = [{ at = 1s, rolling-restart = all, failover-first = yes, gap = 0s }]
                    PASSED    | Limit met | max failovers = 1 | lasts = 1h, ends-when-healthy = 1s, world { masters = 1, replicas = 2, sentinels { count = 3, down-after = 5s } }, faults = [{ at = 1s, rolling-restart = all, failover-first = yes }]
                    PASSED    | Limit met | worst failover < 9s | faults = [{ at = 1s, delay = 7000, latency = 2s, for = 8s }]
                    UNDECIDED | no run needed a failover | worst failover < 9s | faults = [{ at = 1s, crash = 7003 }]
                    VIOLATED  | replicas of 7003 were down | worst failover < 9s | faults = [{ at = 1s, crash = 7000 }, { at = 8s, crash = 7003 }]
                    UNDECIDED | operations failed | worst p99 latency < 1h | world.redis-conf.appendonly = yes, faults = [{ at = 1s, crash = all masters, for = 15s }]
                    VIOLATED  | LIMIT EXCEEDED | worst outage < 1500ms | workloads = [{ kind = counters, rate = 0.5, clients = 1 }], faults = [{ at = 3s, crash = 7000 }]
                    VIOLATED  | too old | worst outage < 1h | lasts = 35s, world { node-timeout = 500ms, redis-conf { appendonly = yes, repl-ping-replica-period = 1 } }, faults = [{ at = 1s, crash = 7002 }, { at = 1100ms, crash = 7001, for = 10s }]
                    """)
    void limit_has_the_outcome_that_its_evidence_allows(
            Outcome outcome, String words, String limit, String text) {
        RunResult run = run(text + "\nlimits = [\"" + limit + "\"]");
        String answer = String.join("\n", OutcomeReport.of(run));

        assertThat(Verdict.of(run).outcome()).as(answer).isEqualTo(outcome);
        assertThat(answer).contains(words);
        assertThat(RunSummary.of(run).verdict().outcome())
                .as("without limits: " + answer)
                .isEqualTo(Outcome.PASSED);
    }

    @Test
    void election_belongs_to_its_own_shard() {
        var failovers =
                run("world.masters = 5, faults = [{ at = 1s, crash = \"7000, 7005\" }, { at = 9s, crash = 7001 }]")
                        .shards()
                        .failovers();

        assertThat(failovers)
                .singleElement()
                .satisfies(failover -> {
                    assertThat(failover.master()).isEqualTo("7001");
                    assertThat(failover.durationNanos().orElseThrow()).isLessThan(4_000_000_000L);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void upgrade_of_large_shards_never_has_two_nodes_down(String failsOver) {
        RunResult run =
                SeedRuns.of(
                        ScenarioCatalogue.scenario(
                                "choose-upgrade",
                                new TreeMap<>(Map.of("data", "20gb", "failover-first", failsOver))),
                        1);

        Set<String> away = new TreeSet<>();
        int stopCount = 0;
        for (EventLogEntry entry : run.eventLog().entries()) {
            if (entry.text().equals("got SIGTERM")) {
                assertThat(away).isEmpty();
                away.add(entry.source());
                stopCount++;
            }
            if (entry.serverEvent() == ServerEvent.FULL_SYNC_LOADED
                    || entry.serverEvent() == ServerEvent.PARTIAL_SYNC_ACCEPTED)
                away.remove(entry.source());
        }
        assertThat(stopCount).isEqualTo(6);
        assertThat(run.operations()).singleElement().matches(OperationResult::isCompleted);
        // Without a handover, the restart of a master misses the goal for the outage.
        assertThat(Verdict.of(run).outcome())
                .isEqualTo(failsOver.equals("yes") ? Outcome.PASSED : Outcome.VIOLATED);
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2, 32mb", "redis-7.2, 90mb", "valkey-9.1, 90mb"})
    void replica_that_is_dropped_during_the_transfer_or_the_load_has_not_synced(
            String version, String buffer) {
        var settings = Map.of("version", version, "buffer", buffer, "data", "1gb", "lasts", "100s");
        RunResult run =
                SeedRuns.of(
                        ScenarioCatalogue.scenario("choose-memory", new TreeMap<>(settings)), 1);

        assertThat(run.metrics())
                .filteredOn(metric -> metric.id().equals(MetricId.UNFINISHED_FULL_SYNCS))
                .singleElement()
                .matches(metric -> metric.value() >= 2);
        assertThat(Verdict.of(run).exitCode()).isEqualTo(1);
    }

    @Test
    void setting_must_meet_its_limit_in_each_zone() throws Exception {
        String text =
                "lasts = 8s, faults = [{ at = 1s, crash = each zone }], limits = [\"worst outage < 5s\"]";
        var variants =
                new Sweep(List.of(Sweep.Axis.parse("world.zones=2,3")), Map.of())
                        .variants(settings -> scenario(text, settings), SeedRange.of(1, 1), false);

        Results results = new Experiment(variants).asChoice().run();

        assertThat(results.variants())
                .extracting(each -> each.verdict().outcome() == Outcome.PASSED)
                .containsExactly(false, true, true, true, true);
        assertThat(results.approved())
                .extracting(Candidate::label)
                .containsExactly("world.zones=3");
        assertThatThrownBy(() -> run("world.zones = 3, " + text))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("3 cases");
    }

    @Test
    void machine_without_masters_does_not_leave_a_failover_limit_undecided() throws Exception {
        String text =
                "lasts = 6s, world.machines = 6, faults = [{ at = 1s, crash = each machine }], limits = [\"worst failover < 5s\"]";
        var variants =
                new Sweep(List.of(), Map.of())
                        .variants(settings -> scenario(text, settings), SeedRange.of(1, 1), false);

        Results results = new Experiment(variants).asChoice().run();

        assertThat(new SweepReport(results, (_, _) -> "", "").summary())
                .contains("All limits are met in every case.", "met: not needed");
    }
}
