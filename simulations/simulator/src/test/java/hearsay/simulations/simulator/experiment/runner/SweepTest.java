package hearsay.simulations.simulator.experiment.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepTest {

    private static List<Variant> variants(String text, String axis, String fixed) {
        Map<String, String> settings =
                fixed == null ? Map.of() : Map.of(fixed.split("=")[0], fixed.split("=")[1]);
        return new Sweep(List.of(Sweep.Axis.parse(axis)), settings)
                .variants(
                        point ->
                                QuickScenario.read(
                                        "about = test, parameters.t = 2s\n" + text,
                                        "test.conf",
                                        point),
                        SeedRange.of(1, 1),
                        false);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    t=1s,5s                         |                 | seed = 1
                    t=5s                            |                 | seed = 1
                    t=1s,5s                         | node-timeout=2s | world.node-timeout = ${t}
                    t=5s                            | node-timeout=2s | world.node-timeout = ${t}
                    t=1s,5s                         | node-timeout=2s | world.node-timeout = ${t}, lasts = ${t}
                    cluster-node-timeout=1000,5000  | node-timeout=2s | seed = 1
                    node-timeout=1s,5s              |                 | world { masters = 1, sentinels { count = 3, down-after = 2s } }
                    node-timeout=1s,5s              |                 | faults = [{ at = 2s, crash = 7000 }, { at = 0s, send = all, command = "CONFIG SET cluster-node-timeout 1000" }]
                    tls-replication=no,yes          |                 | seed = 1
                    """)
    void value_that_does_not_reach_the_run_is_refused(String axis, String fixed, String text) {
        assertThatThrownBy(() -> variants(text, axis, fixed))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageStartingWith("--sweep")
                .hasMessageContaining("overrid");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    t=1s,5s            | appendonly=yes | world.node-timeout = ${t}
                    t=2s               |                | world.node-timeout = ${t}
                    t=1s,5s            |                | settles = ${t}
                    node-timeout=1s,5s | t=3s           | world.node-timeout = ${t}
                    appendonly=no,yes  |                | seed = 1
                    t=1s,5s            |                | world { masters = 1, sentinels { count = 3, down-after = ${t} } }, faults = [{ at = 1s, send = 26379, command = "SENTINEL SET mymaster quorum 1" }]
                    min-replicas-to-write=0,1 |         | world.redis-conf.min-slaves-to-write = 0
                    """)
    void value_that_reaches_the_run_is_accepted(String axis, String fixed, String text) {
        assertThat(variants(text, axis, fixed)).hasSameSizeAs(axis.split(","));
    }

    @Test
    void value_that_a_later_command_replaces_is_refused() {
        String text = "faults = [{ at = 1s, send = 7000, command = CONFIG SET appendonly no }]";

        assertThatThrownBy(() -> variants(text, "appendonly=no,yes", null))
                .hasMessageContaining("sets appendonly, which would replace the swept value");
    }
}
