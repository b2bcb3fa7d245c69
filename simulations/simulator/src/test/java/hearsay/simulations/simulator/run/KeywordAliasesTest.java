package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeywordAliasesTest {

    @Test
    void accepts_the_verbs_of_the_command_line() {
        String faults = "{ at = 3s, %s = 7000 }, { at = 4s, %s = 7001, clients = both-sides }";
        assertThat(read(faults.formatted("kill", "partition")).faults())
                .hasSize(2)
                .isEqualTo(read(faults.formatted("crash", "isolate")).faults());
    }

    @Test
    void rejects_alias_and_keyword_together() {
        assertThatThrownBy(() -> read("{ at = 3s, kill = 7000, crash = 7001 }"))
                .hasMessageContaining("2: 'kill' is another name for 'crash'");
    }

    private static Scenario read(String faults) {
        return QuickScenario.read(
                "about = aliases\nfaults = [" + faults + "]", "aliases.conf", new TreeMap<>());
    }
}
