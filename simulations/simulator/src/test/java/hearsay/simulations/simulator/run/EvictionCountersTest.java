package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.history.Evictions;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvictionCountersTest {

    @ParameterizedTest
    @CsvSource({"10mb, false", "0, true"})
    void a_real_server_with_a_limit_may_evict_between_its_last_sample_and_its_exit(
            String maxmemory, boolean isExact) {
        var evictions = new Evictions();
        var scenario =
                ScenarioFixture.parse(
                        "world.redis-conf { maxmemory = %s, maxmemory-policy = allkeys-lru }"
                                .formatted(maxmemory));
        var counters = new EvictionCounters(scenario, evictions);

        counters.onSample(7000, Map.of("evicted_keys", "0"), 1);
        assertThat(evictions.reading().isExact()).isTrue();
        counters.onSample(7000, Map.of(), 2);

        assertThat(evictions.reading().isExact()).isEqualTo(isExact);
    }
}
