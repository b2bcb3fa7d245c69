package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Data on disk after a power cut")
@Randomized
@ComputeOnly
class PersistenceScenariosIT {

    private static final int SEED_COUNT = Integer.getInteger("hearsay.seeds", 4);

    /// The outcome of a run.
    private record Outcome(List<String> violatedInvariants, List<Metric> metrics) {}

    /// Cache of run outcomes, shared by tests that check different properties of the same run.
    private static final Map<String, Outcome> OUTCOME_CACHE = new TreeMap<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restart-all",
                "rdb-crash",
                "aof-always-crash",
                "aof-everysec-crash",
                "aof-rewrite-crash",
                "torn-aof",
                "slow-fsync",
                "full-disk-while-saving",
                "failed-sync",
                "unreadable-file",
                "resync-crash"
            })
    void persistence_scenarios_violate_no_invariant(String name) {
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            assertThat(outcome(name, Map.of(), seed).violatedInvariants())
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart-all", "aof-always-crash", "aof-rewrite-crash"})
    void appendfsync_always_loses_no_acknowledged_writes(String name) {
        assertThat(countLostWrites(name, Map.of())).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rdb-crash", "aof-everysec-crash", "torn-aof", "slow-fsync"})
    void weaker_persistence_loses_recent_writes(String name) {
        assertThat(countLostWrites(name, Map.of())).isPositive();
    }

    /// Covers every way in which a snapshot can be transferred from a master to its replica.
    @ParameterizedTest
    @CsvSource({"yes, disabled", "yes, swapdb", "no, disabled"})
    void invariants_hold_when_power_fails_during_full_sync(String from, String to) {
        var scenario =
                ScenarioCatalogue.scenario(
                        "resync-crash",
                        new TreeMap<>(Map.of("from", from, "to", to, "aof", "yes")));
        int cutsWhileReceiving = 0;
        int cutsWhileLoading = 0;
        // The load is short, so few seeds hit it.
        for (int seed = 1; seed <= SEED_COUNT || (cutsWhileLoading == 0 && seed <= 30); seed++) {
            var result = SeedRuns.recorded(scenario, seed);
            assertThat(violatedInvariants(result)).as("seed %d", seed).isEmpty();
            var lastSyncLine = "";
            for (var entry : result.eventLog().entries()) {
                if (entry.text().startsWith("MASTER <-> REPLICA sync")) lastSyncLine = entry.text();
                if (!entry.is(WorldEvent.POWER_CUT)) continue;
                if (lastSyncLine.endsWith("started") || lastSyncLine.contains("receiving"))
                    cutsWhileReceiving++;
                if (lastSyncLine.contains("Loading DB")) cutsWhileLoading++;
                lastSyncLine = "";
            }
        }
        assertThat(cutsWhileReceiving).isPositive();
        assertThat(cutsWhileLoading).isPositive();
    }

    /// The end of one file must be synced before anything is written to the next.
    @Test
    void power_cut_during_rewrite_leaves_no_gap_between_files() {
        var scenario =
                ScenarioCatalogue.scenario(
                        "aof-rewrite-crash", new TreeMap<>(Map.of("sync", "everysec")));
        for (int seed = 1; seed <= 3 * SEED_COUNT; seed++) {
            assertThat(violatedInvariants(SeedRuns.of(scenario, seed)))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void manifest_stays_intact_after_power_cut_on_xfs() {
        var scenario =
                ScenarioCatalogue.scenario(
                        "aof-rewrite-crash", new TreeMap<>(Map.of("files", "xfs")));
        for (int seed = 1; seed <= 3 * SEED_COUNT; seed++) {
            assertThat(violatedInvariants(SeedRuns.of(scenario, seed)))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    /// The operating system reports a failed fsync only once, and later ones succeed; an AOF
    /// rewrite restores the lost data.
    @Test
    void aof_loads_after_failed_fsync() {
        var text =
                """
                about = "An fsync of the append-only file fails, and later the power."
                world { masters = 1, replicas = 0, redis-conf { appendonly = yes } }
                lasts = 10s
                settles = 3s
                workloads = [{ kind = lists, clients = 4, rate = 200, keys = 8, reads = 0 }]
                faults = [
                  { between = [1s, 2s], failed-sync = any master }
                  { between = [6s, 9s], power-cut = any master, for = 100ms }
                ]
                """;
        var scenario = QuickScenario.read(text, "failed-sync-of-an-aof", new TreeMap<>());
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            assertThat(violatedInvariants(SeedRuns.of(scenario, seed)))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void appendfsync_no_loses_more_than_everysec() {
        var settings = Map.of("sync", "no", "rate", "100");
        assertThat(countLostWrites("restart-all", settings))
                .isGreaterThan(
                        countLostWrites("restart-all", Map.of("sync", "everysec", "rate", "100")));
    }

    /// Returns the number of lost acknowledged writes, summed over all seeds.
    private static double countLostWrites(String name, Map<String, String> settings) {
        double total = 0;
        for (int seed = 1; seed <= SEED_COUNT; seed++)
            total += metric(outcome(name, settings, seed).metrics(), "lost acknowledged writes");
        return total;
    }

    private static Outcome outcome(String name, Map<String, String> settings, int seed) {
        var sorted = new TreeMap<>(settings);
        return OUTCOME_CACHE.computeIfAbsent(
                name + sorted + seed,
                _ -> {
                    var result = SeedRuns.of(ScenarioCatalogue.scenario(name, sorted), seed);
                    return new Outcome(violatedInvariants(result), result.metrics());
                });
    }

    @Test
    void loss_of_the_aof_loses_writes_and_breaks_no_promise_of_fsync() {
        var scenario =
                """
                about = "The append-only file is gone when its node comes back."
                world { replicas = 0, redis-conf { appendonly = yes, appendfsync = always } }
                lasts = 30s
                workloads = [{ kind = sets, rate = 100 }]
                faults = [
                  { at = 10s, lose-file = master of slot 0, file = appendonlydir/appendonly.aof.manifest }
                  { at = 11s, crash = master of slot 0, for = 1s }
                ]
                """;
        var result = SeedRuns.of(QuickScenario.read(scenario, "lost.conf", new TreeMap<>()), 1);
        assertThat(violatedInvariants(result)).isEmpty();
        assertThat(MetricId.LOST_WRITES.require(result.metrics())).isPositive();
    }

    @Test
    void initial_files_keep_the_identity_of_a_node_and_nothing_that_it_has_learned() {
        var text =
                """
                about = "A promoted replica is restored from an old backup."
                lasts = 5s
                faults = [
                  { at = 1s, failover = 7003 }
                  { at = 3s, restart = 7003, disk = initial }
                ]
                """;
        Scenario scenario = QuickScenario.read(text, "old.conf", new TreeMap<>());

        var entries = SeedRuns.of(scenario, 1).eventLog().entries();

        assertThat(ScenarioFormatter.of(scenario)).contains("restart = 7003, disk = initial");
        assertThat(
                        entries.stream()
                                .filter(entry -> entry.isFrom("7003"))
                                .map(entry -> entry.text()))
                .containsSubsequence(
                        "is a master",
                        "the initial files are restored, and all else is lost",
                        "starts as a replica");
    }

    /// Returns the names of the violated invariants.
    private static List<String> violatedInvariants(RunResult result) {
        return result.verdicts().stream()
                .filter(InvariantResult.Violated.class::isInstance)
                .map(verdict -> verdict.invariant().name())
                .toList();
    }

    private static double metric(List<Metric> metrics, String name) {
        return metrics.stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(Metric::value)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is none of " + metrics));
    }
}
