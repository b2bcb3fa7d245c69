package hearsay.simulations.virtual;

import static hearsay.simulations.virtual.Launch.assertPasses;
import static hearsay.simulations.virtual.Launch.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import example.shop.Doubted;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A test that has tested nothing fails, and a warning fails it only in strict mode.
class TestVerdictsIT {
    private static final Map<String, String> STRICT = Map.of("hearsay.strict", "true");

    @ParameterizedTest
    @CsvSource({
        "idle_connection, acceptDoubt(\"missed-fault\")",
        "other_shards, acceptDoubt(\"other-shard\")",
        "restart_before_first_use, acceptDoubt(\"missed-fault\")",
        "replaced_node, where()"
    })
    void doubt_fails_by_default_and_names_the_call(String test, String call) {
        assertThat(failureOf(Doubted.class, test)).hasMessageContaining(call);
    }

    @Test
    void warning_fails_only_in_strict_mode() {
        assertPasses(Doubted.class, "count_beside_script", Map.of());
        assertThat(failureOf(Doubted.class, "count_beside_script", STRICT))
                .hasMessageContaining("script-count");
    }

    @Test
    void accepted_doubt_passes_strict_mode() {
        assertPasses(Doubted.class, "accepted", STRICT);
    }

    @Test
    void shared_nodes_need_an_application_in_one_test_of_their_class() {
        var summary = Launch.runAll(Doubted.Shared.class);
        assertThat(summary.getFailures()).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
        assertThat(failureOf(Doubted.Shared.class, "leaves_the_nodes_alone"))
                .hasMessageContaining("no-application");
    }

    @Test
    @EnabledForJreRange(minVersion = 25, maxVersion = 25)
    void same_rules_apply_in_virtual_time() {
        assertThat(failureOf(Doubted.class, "simulated_idle_application"))
                .hasMessageContaining("missed-fault");
        assertPasses(Doubted.class, "simulated_protocol", STRICT);
        assertPasses(Doubted.class, "simulated", Map.of());
        assertThat(failureOf(Doubted.class, "simulated", STRICT))
                .hasMessageContainingAll("script-count", "unfinished-thread");
        assertPasses(Doubted.class, "simulated_and_accepted", STRICT);
    }
}
