package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests Sentinel failover for each server version. Sentinels emulate the same version as the nodes
/// that they monitor.
class SentinelVersionFailoverTest {

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.2.11", "redis-8.4", "valkey-8.0", "valkey-9.1"})
    void sentinels_of_each_version_replace_a_crashed_master(String version) {
        var text =
                """
                about = "x"
                world { version = %s, masters = 1, replicas = 2, sentinels { count = 3 } }
                lasts = 40s
                workloads = [{ kind = counters, rate = 10 }]
                faults = [{ at = 20s, crash = 7000 }]
                """
                        .formatted(version);
        var run =
                RunSummary.of(SeedRuns.of(QuickScenario.read(text, "it.conf", new TreeMap<>()), 1));
        assertThat(run.failoverMillis()).isPresent();
        assertThat(run.verdict().violated()).isEmpty();
    }
}
