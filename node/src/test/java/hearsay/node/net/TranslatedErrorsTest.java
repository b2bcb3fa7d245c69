package hearsay.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class TranslatedErrorsTest {

    @Test
    void refused_connection_is_recognized_in_a_german_locale() {
        assertThat(describe("Verbindungsaufbau abgelehnt")).isEqualTo("Connection refused");
        assertThat(
                        describe(
                                "finishConnect(..) failed with error(-111): Verbindungsaufbau abgelehnt"))
                .isEqualTo("Connection refused");
    }

    @Test
    void other_failures_to_connect_are_no_refusal() {
        assertThat(describe("Connection timed out")).isEqualTo("Connection timed out");
        assertThat(describe("connect(..) failed with error(-13): Keine Berechtigung"))
                .isEqualTo("Keine Berechtigung");
        assertThat(NetworkErrors.of(new ConnectTimeoutException("late"))).isEqualTo("late");
    }

    private static String describe(String message) {
        return NetworkErrors.of(new ConnectException(message));
    }
}
