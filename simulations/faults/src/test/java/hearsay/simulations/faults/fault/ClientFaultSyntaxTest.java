package hearsay.simulations.faults.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.node.fault.ClientFaultRule;
import java.util.LinkedHashMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientFaultSyntaxTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reset-connection command=SET,CLIENT|LIST,@write,JSON.SET key=a* skip=2 times=1",
                "error-reply error=LOADING client=w library=jedis user=app probability=0.25",
                "delay-command by=1500ms",
                "silence",
                "drop-reply then=keep-open",
                "cut-reply bytes=3",
                "delay-reply by=3s",
                "slow-reply bytes=100",
                "refuse-connections address=10.*"
            })
    void formats_what_it_parses(String text) {
        assertThat(ClientFaultSyntax.format(parse(text))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "lose-reply; fault: expected one of reset-connection",
                "drop-reply command=INRC; command: expected a command such as",
                "drop-reply command=@wirte; command: expected",
                "drop-reply command=; command: expected",
                "drop-reply key=; key: expected",
                "drop-reply by=1s; by: not an option of drop-reply",
                "drop-reply times=0; times: expected a whole number from 1, but was '0'",
                "drop-reply probability=0; probability: expected more than 0",
                "drop-reply probability=2; probability: expected",
                "drop-reply then=later; then: expected close or keep-open",
                "delay-reply; by: expected a duration such as 500ms or 3s, but it is missing",
                "delay-reply by=2h; by: expected more than 0s and at most 1h",
                "slow-reply; bytes: expected",
                "error-reply error=-; error: expected one line",
                "refuse-connections key=a; key: not an option of refuse-connections"
            })
    void error_names_the_field(String text, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse(text))
                .withMessageStartingWith(message);
    }

    private static ClientFaultRule parse(String text) {
        var words = text.split(" ", -1);
        var options = new LinkedHashMap<String, String>();
        for (int i = 1; i < words.length; i++) {
            var option = words[i].split("=", 2);
            options.put(option[0], option[1]);
        }
        return ClientFaultSyntax.parse(words[0], options);
    }
}
