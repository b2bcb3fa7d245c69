package hearsay.simulations.virtual;

import static hearsay.simulations.virtual.Launch.assertPasses;
import static hearsay.simulations.virtual.Launch.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import example.shop.Slow;
import hearsay.tiers.ComputeOnly;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
class TimeoutsIT {

    private static final String PREFIX = "junit.jupiter.execution.timeout.";

    @Test
    void a_method_is_interrupted_when_its_virtual_time_is_over() {
        assertThat(failureOf(Slow.class, "hanging"))
                .hasMessageContainingAll("after 4.000 s", "hanging() timed out after 1000 ms")
                .hasStackTraceContaining("Slow.hanging");
        assertPasses(Slow.class, "in_time", Map.of());
    }

    @Test
    void a_pause_of_the_process_counts() {
        assertThat(failureOf(Slow.class, "paused"))
                .hasMessageContainingAll("seed 1 failed", "paused() timed out");
    }

    @Test
    void real_time_does_not_count() {
        assertPasses(Slow.class, "slow_in_real_time", Map.of());
    }

    @Test
    void the_timeout_of_a_class_applies_to_tests_without_their_own() {
        assertThat(failureOf(Slow.WithClassTimeout.class, "inherited"))
                .hasMessageContaining("inherited() timed out after 1500 ms");
        assertPasses(Slow.WithClassTimeout.class, "overridden", Map.of());
    }

    @Test
    void a_lifecycle_method_has_its_own_timeout() {
        assertThat(failureOf(Slow.WithSlowTearDown.class, "quick"))
                .hasMessageContaining("tearDown() timed out after 1000 ms");
    }

    @ParameterizedTest
    @CsvSource({
        "default, 2, plain, setUp() timed out after 2000 ms",
        "default, 4 S, plain, plain() timed out after 4000 ms",
        "lifecycle.method.default, 2s, plain, setUp() timed out",
        "beforeall.method.default, 2500 ms, plain, setUp() timed out after 2500 ms",
        "testable.method.default, 2s, repeated, repeated() timed out",
        "test.method.default, 2s, plain, plain() timed out",
        "testtemplate.method.default, 2s, repeated, repeated() timed out",
        "test.method.default, soon, plain, must be a duration"
    })
    void default_timeouts_apply(String name, String value, String test, String message) {
        assertThat(failureOf(Slow.class, test, Map.of(PREFIX + name, value)))
                .hasMessageContaining(message);
    }

    @Test
    void timeouts_can_be_disabled() {
        assertPasses(Slow.WithClassTimeout.class, "inherited", Map.of(PREFIX + "mode", "disabled"));
    }
}
