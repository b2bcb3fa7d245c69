package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import example.shop.OnRealServer;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
class RealServerIT {

    @BeforeAll
    static void requireTools() {
        Stream.of("cc", "redis-server").forEach(ExternalTools::require);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster_fails_over", "sentinels_fail_over", "lost_writes_are_counted"})
    void the_kit_works_with_a_real_server(String test) {
        Launch.assertPasses(OnRealServer.class, test, Map.of());
    }

    @Test
    void a_failure_repeats_with_the_same_hash() {
        assertThat(Launch.failureOf(OnRealServer.class, "fails_by_a_repeated_command"))
                .hasMessageContainingAll(
                        "[orders]", "INCR orders", "A second run failed with the same event log");
    }

    @Test
    void a_crash_of_the_server_fails_a_test_that_does_not_notice_it() {
        assertThat(Launch.failureOf(OnRealServer.class, "fails_by_a_crash_of_the_server"))
                .hasMessageContaining("7000: the process crashed");
    }
}
