package hearsay.simulations.launcher.deployment.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.tiers.ComputeOnly;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A quadratic parser would need hours for these inputs, so the generous timeout is enough to
/// detect one.
@ComputeOnly
class LongInputIT {

    @ParameterizedTest
    @Timeout(60)
    @ValueSource(
            strings = {
                "a",
                "1",
                "1.",
                "0 ",
                "a_",
                "\"",
                "[",
                "{\"k\":\"v\"},",
                "slots ",
                "slots 0 1 nodes id x ",
                "name x ip ",
                "M: a b:1 slots:1 ",
                "0-16383 ",
                "0-1\n",
                "> ",
                "-\n",
                "a@b ",
                "sentinel ",
                "10.0.0.1:1 ",
                "“"
            })
    void parses_long_repetitive_input_in_linear_time(String unit) {
        String text = InputFixtures.NODES + unit.repeat(400_000 / unit.length());

        assertThat(InputFixtures.read(text).deployments()).hasSize(1);
    }

    @Test
    void rejects_more_nodes_than_the_limit() {
        String text =
                IntStream.rangeClosed(0, 2000)
                        .mapToObj(i -> "%040d h%d:1 master - 0 0 0 connected\n".formatted(i, i))
                        .collect(Collectors.joining());

        assertThatThrownBy(() -> InputFixtures.read(text))
                .hasMessageContaining("more than 2000 nodes");
    }
}
