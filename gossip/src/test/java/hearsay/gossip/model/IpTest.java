package hearsay.gossip.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IpTest {

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "10.0.100.1", "255.255.255.255"})
    void keeps_an_ipv4_address(String text) {
        assertThat(Ip.normalise(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1.2.3",
                "1.2.3.",
                "1..2.3",
                "1.2.3.4.5",
                "1.2.3.256",
                "1.02.3.4",
                "1.2.3.a"
            })
    void rejects_a_malformed_ipv4_address(String text) {
        assertThat(Ip.normalise(text)).isNull();
    }
}
