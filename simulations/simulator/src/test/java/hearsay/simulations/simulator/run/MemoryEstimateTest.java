package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryEstimateTest {

    private static final long GIGABYTE = 1L << 30;

    private static Scenario of(int masters) {
        return QuickScenario.read(
                "about = \"x\"\nworld { masters = %s, replicas = 1 }\n".formatted(masters),
                "large.conf",
                new TreeMap<>());
    }

    @Test
    void rejects_oversized_world_and_suggests_maximum_size() {
        assertThatThrownBy(() -> new MemoryEstimate(4 * GIGABYTE).maxWorlds(of(1000)))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessage(
                        "large: 2000 nodes need about 6.1 GB, and this JVM has 4.0 GB; expected at most"
                                + " 1604 nodes, or more memory: HEARSAY_JAVA_OPTS=-Xmx7g");
        assertThat(new MemoryEstimate(8 * GIGABYTE).maxWorlds(of(1000))).isEqualTo(1);
    }

    @Test
    void limits_parallel_worlds_by_available_memory() {
        assertThat(new MemoryEstimate(GIGABYTE).maxWorlds(of(50))).isBetween(10, 30);
        assertThat(new MemoryEstimate(GIGABYTE).maxWorlds(of(3))).isGreaterThan(100);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    kind = counters                   |                                                 | true
                    kind = registers, reads = 0       |                                                 | true
                    kind = counters, keys = 10000000  |                                                 | false
                    kind = counters, clients = 900000 |                                                 | false
                    kind = lists                      |                                                 | false
                    kind = lists                      | faults = [{ at = 9s, crash = all, for = 9s }]   | false
                    kind = lists                      | faults = [{ at = 9s, crash = all }]             | true
                    kind = lists                      | world.redis-conf.maxmemory = 10mb               | true
                    """)
    void hour_at_1000_requests_a_second_is_refused_only_if_it_must_outgrow_512_mb(
            String workload, @Nullable String rest, boolean isAdmitted) {
        String text = "about = x, lasts = 1h, workloads = [{ rate = 1000, %s }]\n%s";
        Scenario scenario =
                QuickScenario.read(
                        text.formatted(workload, rest == null ? "" : rest),
                        "a.conf",
                        new TreeMap<>());
        // The JVM does not count one of its survivor spaces.
        var estimate = new MemoryEstimate(455 << 20);

        if (isAdmitted) assertThat(estimate.maxWorlds(scenario)).isEqualTo(1);
        else assertThatThrownBy(() -> estimate.maxWorlds(scenario)).hasMessageContaining("-Xmx");
    }
}
