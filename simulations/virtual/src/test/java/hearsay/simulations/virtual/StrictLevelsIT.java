package hearsay.simulations.virtual;

import static hearsay.simulations.virtual.Launch.assertPasses;
import static hearsay.simulations.virtual.Launch.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import example.shop.Warned;
import hearsay.simulations.junit.Experiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Strict mode passes what it passed in 6e5424234, and the level `all` fails on every warning.
class StrictLevelsIT {
    private static final Map<String, String> STRICT = Map.of("hearsay.strict", "true");
    private static final Map<String, String> ALL = Map.of("hearsay.strict", "all");

    @ParameterizedTest
    @CsvSource({
        "idle_connection, missed-fault",
        "other_shards, other-shard",
        "restart_before_first_use, missed-fault",
        "count_beside_script, script-count",
        "replaced_node, replaced-node"
    })
    void later_warning_fails_only_the_level_all(String test, String warning) {
        assertPasses(Warned.class, test, STRICT);
        assertThat(failureOf(Warned.class, test, ALL)).hasMessageContaining(warning);
    }

    @Test
    void accepted_warning_fails_no_level() {
        assertPasses(Warned.class, "accepted", ALL);
    }

    @Test
    @EnabledForJreRange(minVersion = 25, maxVersion = 25)
    void levels_apply_in_virtual_time() {
        assertPasses(Warned.class, "simulated", STRICT);
        assertThat(failureOf(Warned.class, "simulated", ALL))
                .hasMessageContainingAll("script-count", "unfinished-thread");
        assertPasses(Warned.class, "simulated_and_accepted", ALL);
    }

    @Test
    void levels_apply_to_a_sweep(@TempDir Path directory) throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("a.conf"),
                        "about = test, lasts = 1s, world { standalone = yes, redis-conf.tcp-keepalive = 5 }, workloads = [{ kind = sets }]");
        var experiment = Experiment.of(file).seeds(1).sweep("maxclients", "500", "600");

        experiment.run().assertPassed();
        assertThatThrownBy(experiment.strict().run()::assertPassed)
                .hasMessageContaining("Warning (ignored-directive)");
        experiment.acceptDoubt("ignored-directive").run().assertPassed();
    }
}
