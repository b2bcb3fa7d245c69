package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The start of a scenario")
class ScenarioStartTest {

    @Test
    void sentinel_scenario_waits_for_the_first_sync() {
        var scenario =
                QuickScenario.read(
                        """
                        about = "The master crashes right after the start."
                        world { masters = 1, replicas = 2, sentinels { count = 3, failover-timeout = 3s } }
                        workloads = [{ kind = counters, until = 900ms }]
                        faults = [{ at = 1s, crash = master of slot 0 }]
                        lasts = 6s
                        """,
                        "early-crash.conf",
                        new TreeMap<>());

        var metrics = SeedRuns.of(scenario, 1).metrics();

        assertThat(MetricId.ACKNOWLEDGED_WRITES.require(metrics)).isPositive();
        assertThat(MetricId.LOST_WRITES.require(metrics)).isZero();
        assertThat(MetricId.FAILOVERS.require(metrics)).isEqualTo(1);
    }

    @Test
    void restart_after_a_sentinel_failover_is_not_blamed_for_lost_writes() {
        var result =
                ScenarioFixture.run(
                        """
                        world { masters = 1, replicas = 1, sentinels { count = 3, failover-timeout = 3s } }
                        workloads = [{ kind = counters, until = 1s }]
                        faults = [
                          { at = 500ms, hold = 7000 to 7001, for = 5s }
                          { at = 1s, power-cut = 7000, for = 6s }
                        ]
                        lasts = 8s
                        """);

        assertThat(ScenarioFixture.answer(result))
                .contains("acknowledged writes were lost")
                .doesNotContain("restarted empty");
    }
}
