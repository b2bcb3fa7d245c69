package hearsay.simulations.simulator.answer;

import static hearsay.simulations.simulator.experiment.rerun.AdviceFixture.advice;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The causes that an answer states")
class CausesTest {

    @Test
    void refusal_is_named_by_its_error() {
        assertThat(
                        answer(
                                "masters = 1, redis-conf.min-replicas-to-write = 1",
                                "{ at = 1s, crash = 7001, for = 1s }"))
                .contains("because its master answers NOREPLICAS", "got NOREPLICAS");
    }

    @Test
    void injected_oom_error_is_not_blamed_on_maxmemory() {
        assertThat(
                        answer(
                                "masters = 1",
                                "{ at = 1s, error-reply = 7000, error = OOM command not allowed, for = 1s }"))
                .contains("got OOM")
                .doesNotContain("maxmemory");
    }

    @Test
    void no_timeout_is_a_remedy_for_clients_that_stay_with_a_paused_master() {
        assertThat(advice(run("", "{ at = 1s, pause = 7000 }")))
                .contains("What helps: --set workloads.connection.refresh=5s")
                .doesNotContain("timeout=");
    }

    @Test
    void election_in_another_shard_explains_no_missed_failover() {
        assertThat(answer("masters = 5", "{ at = 1s, crash = \"7000, 7005, 7001\" }"))
                .contains("the replicas of 7000 were down too.", "Otherwise, a replica takes over");
    }

    @Test
    void outage_without_an_end_is_told_although_an_earlier_one_was_longer() {
        assertThat(
                        answer(
                                "masters = 1, replicas = 0",
                                "{ at = 1s, pause = 7000, for = 3s }, { at = 6s, crash = 7000 }"))
                .contains("has not recovered: it still refuses writes after 2.0 s");
    }

    @Test
    void later_failovers_are_counted() {
        assertThat(answer("", "{ at = 1s, failover = 7003 }, { at = 3s, crash = 7001 }"))
                .contains("The run has 2 failovers, and the longest takes ");
    }

    private static String answer(String world, String faults) {
        return String.join("\n", OutcomeReport.of(run(world, faults)));
    }

    private static RunResult run(String world, String faults) {
        String text =
                """
                about = test, lasts = 8s, settles = 3s, world { node-timeout = 1s, %s }, faults = [%s]
                workloads = [{ kind = sets, reads = 0, rate = 20, retry.attempts = 1 }]
                """
                        .formatted(world, faults);
        return SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1);
    }
}
