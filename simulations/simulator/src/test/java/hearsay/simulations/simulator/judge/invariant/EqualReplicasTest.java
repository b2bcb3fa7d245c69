package hearsay.simulations.simulator.judge.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EqualReplicasTest {

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void a_run_waits_until_tcp_has_retransmitted_the_replication_stream(long seed) {
        var text =
                """
                about = "A replica is cut off until its master's retransmissions are seconds apart."
                lasts = 10700ms, settles = 30s
                world { node-timeout = 1s, redis-conf { cluster-require-full-coverage = no } }
                workloads = [{ kind = counters, rate = 20, keys = 20 }]
                invariants { members-agree = on }
                faults = [{ at = 4s, isolate = 7004, for = 6700ms }]
                """;
        var scenario =
                QuickScenario.read(text, "lag.conf", new TreeMap<>())
                        .with(List.of("members-agree", "replicas-equal-master"));

        assertThat(SeedRuns.of(scenario, seed).verdicts())
                .hasSize(2)
                .noneMatch(InvariantResult::isFailure);
    }

    @Test
    void write_in_flight_at_the_end_is_undecided_and_not_a_violation() {
        var text =
                """
                about = "Workers are still queuing for a lock when the run ends."
                lasts = 40s, settles = 1s
                world { network { latency = 10ms } }
                workloads = [{ kind = naive-lock, clients = 5, with { by = incr } }]
                faults = [{ on = worker-begins, after = 15ms, pause-worker = it }]
                """;
        var scenario =
                QuickScenario.read(text, "busy.conf", new TreeMap<>())
                        .with(List.of("replicas-equal-master"));

        assertThat(SeedRuns.of(scenario, 2).verdicts())
                .singleElement()
                .isInstanceOfSatisfying(
                        InvariantResult.Unknown.class,
                        verdict -> assertThat(verdict.reason()).contains("still on its way"));
    }
}
