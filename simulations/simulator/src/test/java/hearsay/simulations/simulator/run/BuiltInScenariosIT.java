package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.output.report.AnswerText;
import hearsay.tiers.ComputeOnly;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs every built-in scenario with its first seed.
@ComputeOnly
class BuiltInScenariosIT {

    /// The scenarios that violate an invariant or a limit on purpose.
    private static final Set<String> VIOLATING_SCENARIOS =
            Set.of(
                    "atomic-migration-race",
                    "choose-down-after",
                    "choose-min-replicas",
                    "fork-failover",
                    "full-sync-loop",
                    "k8s-address-reuse",
                    "k8s-empty-volume",
                    "k8s-new-addresses",
                    "museum/disputed-slot",
                    "naive-stock",
                    // This one meets redis#10977, in which a replica follows a replica for good.
                    "slot-epoch-collision");

    @ParameterizedTest(name = "{0}")
    @MethodSource("hearsay.simulations.simulator.run.BuiltInRun#names")
    void scenario_keeps_its_exit_code_and_fits_on_one_screen(String name) {
        var run = BuiltInRun.of(name);

        assertThat(run.exitCode())
                .as(run.screen())
                .isEqualTo(VIOLATING_SCENARIOS.contains(name) ? 1 : 0);
        ScenarioFixture.assertFitsOnOneScreen(run.screen());
    }

    @Test
    void failover_among_100_nodes_fits_on_one_screen() {
        var result =
                ScenarioFixture.run(
                        "world { masters = 50, heartbeats = fast }, lasts = 8s, settles = 5s, faults = [{ at = 1s, crash = 7000 }]");

        String screen = ScenarioFixture.screenOf(AnswerText.of(result, false), result);

        ScenarioFixture.assertFitsOnOneScreen(screen);
        assertThat(screen).contains("7001-7099 ", "7050 replaced 7000 as master");
    }
}
