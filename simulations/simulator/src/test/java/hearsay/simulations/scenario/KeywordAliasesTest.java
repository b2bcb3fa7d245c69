package hearsay.simulations.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeywordAliasesTest {

    private static final String CRASH_FAULT = " = [{ at = 3s, crash = 7000 }]\n";
    private static final String LINEARIZABLE_OFF = " { linearizable = off }\n";

    @Test
    void legacy_section_names_parse_to_same_scenario() {
        Scenario current = read("faults" + CRASH_FAULT + "invariants" + LINEARIZABLE_OFF);
        assertThat(current.faults()).hasSize(1);
        assertThat(ScenarioFormatter.of(current)).contains("linearizable = off");
        assertThat(ScenarioFormatter.of(read("troubles" + CRASH_FAULT + "laws" + LINEARIZABLE_OFF)))
                .isEqualTo(ScenarioFormatter.of(current));
    }

    @Test
    void accepts_the_verbs_of_the_command_line() {
        String faults =
                "faults = [{ at = 3s, %s = 7000 }, { at = 4s, %s = 7001, clients = both-sides }]";
        assertThat(read(faults.formatted("kill", "partition")).faults())
                .hasSize(2)
                .isEqualTo(read(faults.formatted("crash", "isolate")).faults());
    }

    @Test
    void rejects_alias_and_current_name_together() {
        assertThatThrownBy(() -> read("faults" + CRASH_FAULT + "troubles" + CRASH_FAULT))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("3: 'troubles' is another name for 'faults'");
    }

    @Test
    void alias_overrides_section_of_included_scenario() {
        Scenario scenario =
                read("include classpath(\"stories/kill-master.conf\")\ntroubles" + CRASH_FAULT);
        assertThat(scenario.faults()).isEqualTo(read("faults" + CRASH_FAULT).faults());
    }

    private static Scenario read(String sections) {
        return ScenarioFile.read("about = aliases\n" + sections, "aliases.conf", new TreeMap<>());
    }

    @Test
    void legacy_fault_keywords_parse_to_same_faults() {
        String faults =
                """
                faults = [
                  { at = 1s, %1$s = 7000, command = PING }
                  { at = 2s, random = [{ %1$s = 7001, command = PING }] }
                  { at = 3s, isolate = %3$s, clients = %2$s } # not = host:b
                ]
                """;
        var current = read(faults.formatted("send", "with-targets", "master of slot 0"));
        var legacy = read(faults.formatted("tell", "with-aimed", "master-of:slot:0"));

        assertThat(legacy.faults()).hasSize(3).isEqualTo(current.faults());
        assertThat(ScenarioFormatter.of(legacy)).contains("send = 7000", "clients = with-targets");
    }
}
