package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlyEndTest {
    private static RunResult run(String faults, String healthyTime) {
        String text =
                """
                about = test, lasts = 30s, settles = 5s, ends-when-healthy = %s
                world { node-timeout = 1s, redis-conf.repl-diskless-sync-delay = 0 }
                workloads = [{ kind = counters, rate = 20, clients = 2 }]
                faults = [%s]
                """
                        .formatted(healthyTime, faults);
        return SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1);
    }

    @Test
    void run_ends_after_the_recovery_with_the_same_outage() {
        String crash = "{ at = 1s, crash = 7000, for = 6s }";
        RunResult early = run(crash, "1s");
        RunResult whole = run(crash, "off");

        assertThat(early.history().size()).isLessThan(whole.history().size() / 2);
        assertThat(MetricId.OUTAGE.require(early.metrics()))
                .isPositive()
                .isEqualTo(MetricId.OUTAGE.require(whole.metrics()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at = 29s, pause = 7000, for = 500ms }",
                "{ on = elected, pause = 7000, for = 1s }",
                "{ at = 1s, crash = 7000 }",
                "{ at = 1s, restart = 7003, disk = lost }",
                "{ at = 1s, rolling-restart = all, gap = 20s }"
            })
    void run_continues_while_a_fault_or_its_effect_remains(String fault) {
        assertThat(run(fault, "1s").hash()).isEqualTo(run(fault, "off").hash());
    }
}
