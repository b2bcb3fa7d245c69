package hearsay.client.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.routing.HashSlot;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Names of keys")
class KeyNamesTest {

    @ParameterizedTest
    @ValueSource(strings = {"shoe", "stock:{shoe}", "{shoe}", "{shoe}:red}"})
    void beside_each_other_are_in_one_slot(String key) {
        assertThat(HashSlot.of(KeyNames.beside(key, ":sold"))).isEqualTo(HashSlot.of(key));
    }
}
