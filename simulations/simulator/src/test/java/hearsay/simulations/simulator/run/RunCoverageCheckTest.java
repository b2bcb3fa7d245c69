package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.syntax.FaultFormatter;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A run covers its scenario")
class RunCoverageCheckTest {

    @TempDir private Path tempDir = Path.of("");

    @Test
    void reports_untriggered_fault_and_unserved_workload() throws Exception {
        Scenario scenario =
                scenario(
                        """
                        lasts = 3s
                        workloads = [
                          { kind = counters, rate = 50 }
                          { kind = sets, rate = 0.01, clients = 1, from = 2s }
                        ]
                        faults = [
                          { at = 1s, pause = 7000, for = 100ms }
                          { on = votes, crash = the winner, for = 1s }
                        ]
                        """);

        assertThat(SeedRuns.of(scenario, 1).coverageGaps())
                .containsExactly(
                        "The fault 'on = votes, crash = the winner' hit no node. If that is expected, add optional = yes.",
                        "No client of the workload sets was ever served.");
    }

    @Test
    void untriggered_random_fault_is_a_gap_only_without_other_faults() throws Exception {
        String randomFault = "{ between = [100ms, 101ms], mean = 1h, crash = any node, for = 1s }";
        Scenario withFixedFault =
                scenario(
                        "lasts = 1s, settles = 1s, faults = [{ at = 0s, pause = 7000, for = 1ms }, "
                                + randomFault
                                + "]");
        Scenario randomOnly = scenario("lasts = 1s, settles = 1s, faults = [" + randomFault + "]");

        assertThat(SeedRuns.of(withFixedFault, 1).coverageGaps()).isEmpty();
        assertThat(SeedRuns.of(randomOnly, 1).coverageGaps()).hasSize(1);
    }

    @Test
    void changing_first_port_shifts_fault_targets() throws Exception {
        Scenario scenario =
                scenario(
                        """
                        faults = [
                          { at = 1s, crash = "7000, master of slot 0", for = 1s }
                          { at = 5s, random = [{ weight = 1, pause = 7003 and its replicas, for = [1s, 2s] }] }
                        ]
                        """);

        Scenario shifted = scenario.withFirstPort(27_200);

        assertThat(shifted.world().firstPort()).isEqualTo(27_200);
        assertThat(TargetSelectorText.of(shifted.faults().getFirst().target()))
                .isEqualTo("27200, master of slot 0");
        assertThat(FaultFormatter.of(shifted.faults().getLast()))
                .contains("pause = 27203 and its replicas");
    }

    private Scenario scenario(String text) throws Exception {
        Path file = Files.writeString(tempDir.resolve("scenario.conf"), "about = test\n" + text);
        return ScenarioCatalogue.find(file.toString(), new TreeMap<>());
    }
}
