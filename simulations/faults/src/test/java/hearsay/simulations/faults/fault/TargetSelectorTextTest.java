package hearsay.simulations.faults.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.faults.fault.TargetSelector.ReplicaOf.Rank;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Target selectors as text")
class TargetSelectorTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7001",
                "master",
                "master and its replicas",
                "master of slot 0",
                "best replica of slot 16383",
                "worst replica of slot 7",
                "any replica of slot 7",
                "replicas of slot 7",
                "any master",
                "any 2 masters",
                "any 3 nodes",
                "any replica",
                "all",
                "all masters",
                "all replicas",
                "minority of the masters",
                "majority of the masters and its replicas",
                "it",
                "the winner",
                "machine 2",
                "zone b",
                "any machine",
                "any 2 machines",
                "any 2 zones",
                "machine of master of slot 0",
                "zone of the winner",
                "zone a to zone b",
                "7000, 7003 to 7001",
                "master of slot 0, it"
            })
    void formatting_a_parsed_value_returns_the_same_text(String text) {
        assertEquals(text, TargetSelectorText.of(TargetSelectorText.parse(text)));
    }

    @Test
    void to_and_from_parse_to_the_same_link() {
        assertEquals(
                TargetSelectorText.parse("zone a to zone b"),
                TargetSelectorText.parse("zone a from zone b"));
    }

    @Test
    void parses_key_as_its_hash_slot() {
        assertEquals(
                new TargetSelector.MasterOf(12182), TargetSelectorText.parse("master of key foo"));
        assertEquals(
                new TargetSelector.ReplicaOf(12182, Rank.ANY),
                TargetSelectorText.parse("replica of key foo"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "somebody",
                "master of slot x",
                "any 0 masters",
                "master of slot 16384",
                "7000x"
            })
    void rejects_invalid_target(String text) {
        assertThrows(IllegalArgumentException.class, () -> TargetSelectorText.parse(text));
    }

    @Test
    void error_for_invalid_target_lists_valid_forms() {
        var e =
                assertThrows(
                        IllegalArgumentException.class, () -> TargetSelectorText.parse("the boss"));
        assertTrue(
                String.valueOf(e.getMessage())
                        .contains("'the boss' is not a target; expected a port"));
    }
}
