package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("CLUSTER FAILOVER under writes")
@Randomized
@ComputeOnly
class ManualFailoverInVirtualTimeIT {

    private static final int SEED_COUNT = Integer.getInteger("hearsay.seeds", 1);

    @Test
    @DisplayName("41: loses no acknowledged write, and delays clients by less than a second")
    void manual_failover_loses_no_acknowledged_writes() {
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            var result = runWithoutViolations(ScenarioCatalogue.scenario("manual-failover"), seed);
            assertThat(metric(result, "failovers")).as("seed %d", seed).isEqualTo(5);
            assertThat(metric(result, "lost acknowledged writes")).as("seed %d", seed).isZero();
            assertThat(metric(result, "outage")).as("seed %d", seed).isLessThan(1_000);
        }
    }

    @Test
    @DisplayName(
            "41: loses no write on a slow, lossy network, whether or not the failover succeeds")
    void manual_failover_loses_no_writes_on_lossy_network() {
        var scenario =
                """
                about = "An operator moves masters about while messages get lost."
                world {
                  replicas = 2
                  network { latency = 1ms..40ms, loss = 5%, duplication = 2%, reordering = 5% }
                }
                workloads = [{ kind = counters, rate = 500 }]
                faults = [
                  { every = 7s, from = 10s, until = 55s, failover = any replica of slot 0, kind = normal }
                  { every = 7s, from = 13s, until = 55s, failover = any replica of slot 9000, kind = normal }
                ]
                """;
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            var result = runWithoutViolations(parseScenario(scenario), seed);
            assertThat(metric(result, "failovers")).as("seed %d", seed).isGreaterThan(5);
            assertThat(metric(result, "lost acknowledged writes")).as("seed %d", seed).isZero();
        }
    }

    @Test
    @DisplayName("41: a replica that crashes midway leaves its master's clients paused for 5 s")
    void manual_failover_times_out_when_replica_crashes() {
        var scenario =
                """
                about = "A replica is told to take over, and dies while its master waits for it."
                workloads = [{ kind = counters, rate = 500 }]
                faults = [
                  { at = 10s, failover = best replica of slot 0, kind = normal }
                  { on = hands-over, crash = replicas of slot 0, for = 20s }
                ]
                """;
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            var result = runWithoutViolations(parseScenario(scenario), seed);
            assertThat(metric(result, "failovers")).as("seed %d", seed).isZero();
            assertThat(metric(result, "lost acknowledged writes")).as("seed %d", seed).isZero();
            assertThat(metric(result, "outage")).as("seed %d", seed).isBetween(4_900.0, 5_600.0);
        }
    }

    @Test
    @DisplayName("41: FORCE works without the master but needs votes, and TAKEOVER needs none")
    void force_needs_votes_and_takeover_needs_none() {
        for (var kind : new String[] {"force", "takeover"}) {
            var scenario =
                    """
                    about = "An operator does not wait for the master."
                    workloads = [{ kind = counters, rate = 500 }]
                    faults = [
                      { every = 10s, from = 10s, until = 45s, failover = best replica of slot 0, kind = %s }
                    ]
                    """
                            .formatted(kind);
            for (int seed = 1; seed <= SEED_COUNT; seed++) {
                var result = runWithoutViolations(parseScenario(scenario), seed);
                var eventType = kind.equals("force") ? "elected" : "takeover";
                assertThat(result.eventLog().entries())
                        .as("%s, seed %d", kind, seed)
                        .filteredOn(entry -> entry.type().equals(eventType))
                        .hasSize(4);
                assertThat(metric(result, "outage")).isLessThan(1_500);
            }
        }
    }

    @Test
    @DisplayName(
            "37, 41: a node that won an election 7 s ago waits until 4 node timeouts have passed,"
                    + " unless elections are separate")
    void recent_election_winner_waits_unless_elections_are_separate() {
        var settings = new TreeMap<String, String>();
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            var sharedElections =
                    runWithoutViolations(ScenarioCatalogue.scenario("repeated-failover"), seed);
            assertThat(metric(sharedElections, "failovers")).as("seed %d", seed).isEqualTo(3);
            assertThat(metric(sharedElections, "outage"))
                    .as("seed %d", seed)
                    .isBetween(4_000.0, 5_000.0);
            settings.put("rules", "separate-elections");
            var separateElections =
                    runWithoutViolations(
                            ScenarioCatalogue.scenario("repeated-failover", settings), seed);
            assertThat(metric(separateElections, "failovers")).as("seed %d", seed).isEqualTo(3);
            assertThat(metric(separateElections, "outage")).as("seed %d", seed).isLessThan(1_000);
        }
    }

    private static Scenario parseScenario(String text) {
        return QuickScenario.read(text, "here", new TreeMap<>());
    }

    private static double metric(RunResult result, String name) {
        return result.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(Metric::value)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is none of " + result.metrics()));
    }

    private static RunResult runWithoutViolations(Scenario scenario, long seed) {
        var result = SeedRuns.of(scenario, seed);
        for (InvariantResult verdict : result.verdicts()) {
            assertThat(verdict)
                    .as("%s, seed %d", scenario.name(), seed)
                    .isNotInstanceOf(InvariantResult.Violated.class);
        }
        return result;
    }
}
