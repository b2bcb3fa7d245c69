package hearsay.simulations.simulator.output.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.run.QuickScenario;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page of a run shows where its nodes run")
class LocationNamesTest {

    @Test
    void formats_configured_zones_and_machines() {
        assertThat(names("masters = 2, replicas = 0, zones = a b"))
                .isEqualTo(Map.of("7000", "zone a", "7001", "zone b"));
        assertThat(names("masters = 2, replicas = 0, machines = 2"))
                .isEqualTo(Map.of("7000", "machine 1", "7001", "machine 2"));
        assertThat(names("zones = a b, nodes { 7003 { machine = db1, zone = b } }"))
                .containsEntry("7003", "zone b, machine db1");
    }

    @Test
    void returns_no_names_without_zones_or_machines() {
        assertThat(names("masters = 3")).isEmpty();
    }

    private static Map<String, String> names(String world) {
        String scenario = "about = x\nworld { " + world + " }\n";
        return LocationNames.of(
                QuickScenario.read(scenario, "scenario.conf", new TreeMap<>()).world());
    }
}
