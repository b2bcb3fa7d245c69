package hearsay.simulations.simulator.run;

import static hearsay.simulations.simulator.run.ScenarioFixture.failedInvariants;
import static hearsay.simulations.simulator.run.ScenarioFixture.metric;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reproduces public reports that need a slow command. Each file in `reports` cites its source.
class ReportedSlowCommandsTest {

    @Test
    void slow_commands_in_one_round_add_up_to_a_failover() throws IOException {
        assertThat(metric(MetricId.FAILOVERS, run("redis-12787", Map.of()))).isEqualTo(2);
        assertThat(metric(MetricId.FAILOVERS, run("redis-12787", Map.of("down-after", "30s"))))
                .isZero();
        assertThat(metric(MetricId.FAILOVERS, run("redis-12787", Map.of("keys", "250ms"))))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.2", "valkey-9.1"})
    void a_master_that_is_demoted_during_a_script_keeps_its_writes(String version)
            throws IOException {
        var run = run("valkey-2157", Map.of("version", version));

        assertThat(metric(MetricId.FAILOVERS, run)).isOne();
        assertThat(failedInvariants(run)).containsExactly("replicas-equal-master");
    }

    @Test
    void a_script_below_the_threshold_only_delays_the_failover() throws IOException {
        var run = run("valkey-2157", Map.of("threshold", "5000"));

        assertThat(metric(MetricId.FAILOVERS, run)).isOne();
        assertThat(failedInvariants(run)).isEmpty();
    }

    private static RunResult run(String report, Map<String, String> parameters) throws IOException {
        String name = report + ".conf";
        try (var in = ReportedSlowCommandsTest.class.getResourceAsStream("reports/" + name)) {
            String text =
                    new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            return SeedRuns.of(QuickScenario.read(text, name, new TreeMap<>(parameters)), 1);
        }
    }
}
