package hearsay.simulations.simulator.experiment.rerun;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.tiers.ComputeOnly;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ComputeOnly
class OwnFixIT {

    /// A drain never finishes if the budget allows no eviction.
    @ParameterizedTest
    @CsvSource({
        "0, 1, avoids this failure.",
        "0, 00, still fails.",
        "1, 0, 'fails, unlike the first.'",
        "1, 2, was made for comparison."
    })
    void a_fix_is_claimed_only_if_a_failure_is_gone(String before, String after, String effect) {
        var scenario =
                QuickScenario.read(
                        """
                        about = test, parameters.pods = "%s", lasts = 4s, settles = 0s
                        world { masters = 1, kubernetes { start-delay = 0s, budget.max-unavailable = ${pods} } }
                        faults = [{ at = 0s, drain = 7001 }]
                        invariants { views-converge = off }
                        fix { about = a budget, set.pods = "%s" }
                        """
                                .formatted(before, after),
                        "test.conf",
                        new TreeMap<>());
        assertThat(AdviceFixture.advice(SeedRuns.of(scenario, 1)))
                .contains("A second run with a budget (--set pods=" + after + ") " + effect);
    }
}
