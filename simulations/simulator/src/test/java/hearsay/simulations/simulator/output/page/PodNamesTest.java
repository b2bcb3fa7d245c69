package hearsay.simulations.simulator.output.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodNamesTest {

    private final PodNames pods = new PodNames(Map.of("7000", "redis-0", "26379", "sentinel-0"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "7000 is killed | redis-0 is killed",
                "26379 suspects 7000: no PONG | sentinel-0 suspects redis-0: no PONG",
                "It waits for 7000, 7001 and 26379. | It waits for redis-0, 7001 and sentinel-0."
            })
    void replaces_ports_that_name_nodes(String text, String expected) {
        assertThat(pods.replacePorts(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.1:7000",
                "slot 7000",
                "slots 0-7000",
                "slots 7000-7100",
                "offset 7000",
                "7000 ms",
                "7000.5",
                "17000",
                "--set victim=7000"
            })
    void keeps_other_numbers(String text) {
        assertThat(pods.replacePorts(text)).isEqualTo(text);
    }
}
