package hearsay.simulations.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.answer.OutcomeReport;
import hearsay.simulations.scenario.ScenarioFile;
import hearsay.simulations.scenario.ScenarioRun;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An answer reports when the simulated nodes did not behave like the real server.
class ImprovementsTest {

    private static final String SETSLOT = "CLUSTER SETSLOT 0 MIGRATING id-of:7001";

    @Test
    void reports_improvement_that_took_effect() {
        assertThat(runAndReport("redis-7.2", SETSLOT))
                .anyMatch(sentence ->
                        sentence.contains(
                                "The improvement setslot-reaches-replicas of redis-7.2 took effect;"
                                        + " run redis-7.2.11"));
    }

    @Test
    void omits_improvement_that_had_no_effect() {
        assertThat(runAndReport("redis-7.2", "PING"))
                .noneMatch(line -> line.contains("improvement"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.2.11", "valkey-9.0"})
    void exact_versions_report_no_improvements(String version) {
        assertThat(runAndReport(version, SETSLOT)).noneMatch(line -> line.contains("improvement"));
    }

    @Test
    void a_scenario_can_select_fast_heartbeats_and_its_answer_reports_it() {
        assertThat(runAndReport("redis-7.2, heartbeats = fast", "PING"))
                .contains(HeartbeatMode.FAST_NOTICE);
        assertThat(runAndReport("redis-7.2", "PING")).doesNotContain(HeartbeatMode.FAST_NOTICE);
    }

    /// Runs the command and returns the report. The replica crashes afterwards, to check that the
    /// report does not depend on running processes.
    private static List<String> runAndReport(String version, String command) {
        var text =
                """
                about = "x"
                world { version = %s }
                faults = [
                  { at = 8s, send = 7000, command = "%s" }
                  { at = 9s, crash = 7003 }
                ]
                """
                        .formatted(version, command);
        return OutcomeReport.of(
                ScenarioRun.of(ScenarioFile.read(text, "it.conf", new TreeMap<>()), 1));
    }
}
