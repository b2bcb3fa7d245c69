package hearsay.simulations.simulator.output.report;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.experiment.rerun.AdviceFixture;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.history.KeyLifetime;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Checks that a summary starts with the worst outcome and never reports success after it.
@ComputeOnly
class FailureReportingIT {

    @Test
    void reports_unrecovered_shard_first_with_cause() {
        RunResult result =
                run(
                        """
                        world { masters = 3, replicas = 1, node-timeout = 2s }
                        workloads = [{ kind = counters, rate = 20 }]
                        faults = [{ at = 3s, crash = 7000 }, { at = 4s, restart = 7000, disk = lost }]
                        lasts = 15s
                        """);

        assertThat(AnswerText.of(result, false).toString())
                .containsSubsequence(
                        "an outage lasts until the end", "The shard of slot 0 has not recovered")
                .contains("7000 restarted without its nodes.conf", "acknowledged writes were lost")
                .doesNotContain("Nothing that was acknowledged was lost");
        assertThat(result.metrics())
                .anyMatch(metric -> metric.name().equals("outage") && metric.value() > 10_000);
    }

    @Test
    void reports_full_sync_loop_first_with_buffer_limit() {
        RunResult result =
                run(
                        """
                        world { masters = 1, replicas = 1, redis-conf {
                          client-output-buffer-limit = "replica 20kb 0 0", repl-backlog-size = 16kb, repl-diskless-sync-delay = 0
                        } }
                        workloads = [{ kind = registers, rate = 200, value-size = 1000, keys = 500 }]
                        faults = [{ at = 1s, bandwidth = 7001, bytes = 50k }]
                        lasts = 8s
                        """);

        assertThat(AnswerText.of(result, false).toString())
                .containsSubsequence(
                        "into a full-sync loop",
                        "Replica 7001 is in a full-sync loop",
                        "invariants held");
        assertThat(AdviceFixture.advice(result)).contains("client-output-buffer-limit");
    }

    @Test
    void reports_lock_violation_and_owner_of_expired_key() {
        RunResult result = SeedRuns.recorded(ScenarioCatalogue.scenario("lock"), 1);

        assertThat(AnswerText.of(result, false).toString())
                .startsWith("SERIOUS HARM: Two workers held the lock");
        List<KeyLifetime> expiredKeys =
                result.history().workerRecords().keyLifetimes().stream()
                        .filter(KeyLifetime::hasExpired)
                        .toList();
        String pausedWorker =
                result.eventLog().entries().stream()
                        .filter(entry -> entry.is(WorldEvent.WORKER_PAUSES))
                        .findFirst()
                        .orElseThrow()
                        .source();
        assertThat(expiredKeys).extracting(KeyLifetime::owner).containsExactly(pausedWorker);
        assertThat(new RunData(result, "").json())
                .contains(
                        "key stock", "owner: " + pausedWorker + ", expires after a TTL of 10.0 s");
        assertThat(result.hash())
                .isEqualTo(SeedRuns.of(ScenarioCatalogue.scenario("lock"), 1).hash());
    }

    private static RunResult run(String text) {
        return SeedRuns.of(
                QuickScenario.read("about = test\n" + text, "test.conf", new TreeMap<>()), 1);
    }
}
