package hearsay.simulations.simulator.run.syntax;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The scenario catalogue")
class ScenarioCatalogueTest {

    static List<String> names() {
        return ScenarioCatalogue.names();
    }

    @ParameterizedTest
    @MethodSource("names")
    void every_scenario_parses(String name) {
        Scenario scenario = ScenarioCatalogue.scenario(name);

        assertEquals(name, scenario.name());
        assertFalse(scenario.description().isBlank());
        assertFalse(
                scenario.workloads().isEmpty()
                        && scenario.programs().isEmpty()
                        && scenario.world().sentinelPlan().isNone());
    }

    @ParameterizedTest
    @MethodSource("names")
    void every_scenario_round_trips_through_text(String name) {
        Scenario scenario = ScenarioCatalogue.scenario(name);

        Scenario reparsed =
                QuickScenario.read(ScenarioFormatter.of(scenario), name + ".conf", new TreeMap<>());

        assertEquals(scenario.world(), reparsed.world());
        assertEquals(scenario.workloads(), reparsed.workloads());
        assertEquals(scenario.faults(), reparsed.faults());
        assertEquals(scenario.invariants(), reparsed.invariants());
        assertEquals(scenario.duration(), reparsed.duration());
        assertEquals(scenario.settleTime(), reparsed.settleTime());
    }

    @Test
    void kill_master_kills_the_master_of_slot_0() {
        Scenario scenario = ScenarioCatalogue.scenario("kill-master");

        assertEquals(
                List.of(
                        new ScheduledFault(
                                new When.At(Duration.ofSeconds(10)),
                                new Fault.Crash(),
                                new TargetSelector.MasterOf(0),
                                Optional.of(Duration.ofSeconds(30)))),
                scenario.faults());
    }

    @Test
    void error_in_a_composed_value_names_only_the_users_option() {
        assertThatThrownBy(() ->
                        ScenarioCatalogue.scenario(
                                "choose-memory", new TreeMap<>(Map.of("buffer", "lots"))))
                .hasMessageStartingWith("--set buffer: ");
    }

    @Test
    void settings_override_parameters() {
        var settings = new TreeMap<String, String>();
        settings.put("timeout", "5s");
        settings.put("masters", "5");

        Scenario scenario = ScenarioCatalogue.scenario("kill-master", settings);

        assertEquals(Duration.ofSeconds(5), scenario.world().nodeTimeout());
        assertEquals(5, scenario.world().masters());
        assertEquals("5s", scenario.parameters().get("timeout"));
    }

    @Test
    void suggests_closest_name_for_misspelled_scenario() {
        var e =
                assertThrows(
                        InvalidScenarioException.class,
                        () -> ScenarioCatalogue.find("kill-mastr", new TreeMap<>()));

        assertTrue(
                e.text()
                        .startsWith(
                                "kill-mastr: there is neither a scenario nor a file of that name; expected 'kill-master', or one of aof-always-crash, aof-everysec-crash, aof-rewrite-crash, atomic-migration"),
                e.text());
    }
}
