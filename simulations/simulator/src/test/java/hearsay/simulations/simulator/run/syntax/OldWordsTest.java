package hearsay.simulations.simulator.run.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldWordsTest {

    private static final String CONVERSATION =
            "workloads = [{ kind = conversation, with { %s = \"> PING\" } }]\n";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    troubles = [{ at = 3s, crash = 7000 }] | expected 'faults'
                    laws { linearizable = off } | expected 'invariants'
                    faults = [{ at = 1s, tell = 7000, command = PING }] | expected 'send'
                    faults = [{ at = 1s, isolate = 7000, clients = with-aimed }] | expected 'with-targets'
                    faults = [{ at = 1s, crash = "master-of:slot:0" }] | 'master of slot N'
                    faults = [{ at = 1s, crash = all-masters }] | 'all [masters
                    faults = [{ at = 1s, crash = "host:b" }] | zone NAME'
                    workloads = [{ kind = conversation, with { say = "> PING" } }] | commands: expected
                    """)
    void old_word_in_a_written_file_gets_an_error_with_the_new_one(String line, String hint) {
        assertThatThrownBy(() -> read(line))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(hint);
    }

    @Test
    void conversation_of_format_2_keeps_its_commands() {
        assertThat(ScenarioFormatter.of(read("format = 2\n" + CONVERSATION.formatted("say"))))
                .isEqualTo(
                        ScenarioFormatter.of(
                                read("format = 3\n" + CONVERSATION.formatted("commands"))));
    }

    @Test
    void claim_file_keeps_its_meaning() {
        String text =
                """
                %1$s = [
                  { at = 1s, %2$s = 7000, command = PING }
                  { at = 2s, random = [{ %2$s = 7001, command = PING }] }
                  { at = 3s, isolate = 7002, clients = %3$s }
                ]
                %4$s { linearizable = off }
                """;
        String old = text.formatted("troubles", "tell", "with-aimed", "laws");
        String current = text.formatted("faults", "send", "with-targets", "invariants");

        assertThat(ScenarioFormatter.of(readClaim(old + CONVERSATION.formatted("say"))))
                .isEqualTo(
                        ScenarioFormatter.of(read(current + CONVERSATION.formatted("commands"))));
    }

    @Test
    void old_section_of_a_claim_overrides_an_included_scenario() {
        String faults = " = [{ at = 3s, crash = 7000 }]";

        Scenario claim =
                readClaim("include classpath(\"stories/kill-master.conf\")\ntroubles" + faults);

        assertThat(claim.faults()).isEqualTo(read("faults" + faults).faults());
        assertThat(claim.workloads()).isNotEmpty();
    }

    @Test
    void claim_with_both_names_is_refused() {
        assertThatThrownBy(() -> readClaim("faults = []\ntroubles = [{ at = 3s, crash = 7000 }]"))
                .hasMessageContaining("3: unknown word 'troubles'");
    }

    private static Scenario read(String text) {
        return ScenarioFile.read("about = words\n" + text, "C99.conf", new TreeMap<>());
    }

    private static Scenario readClaim(String text) {
        return ScenarioFile.readPartOf("C99.conf", "about = words\n" + text, new TreeMap<>());
    }
}
